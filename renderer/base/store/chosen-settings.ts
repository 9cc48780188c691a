/** Remembers the knob values and seeds that the user has chosen since a lesson last set its own. */

const knobValues = new Set<string>()
const seeds = new Set<number>()

const getKey = (id: string, value: number | string): string => JSON.stringify([id, value])

export function recordChosenKnobValue(id: string, value: number | string): void {
  knobValues.add(getKey(id, value))
}

export function recordChosenSeed(seed: number): void {
  seeds.add(seed)
}

export const isChosenKnobValue = (id: string, value: number | string): boolean =>
  knobValues.has(getKey(id, value))

export const isChosenSeed = (seed: number): boolean => seeds.has(seed)

/** Must be called when a lesson or a newly opened lab replaces the settings. */
export function forgetChosenSettings(): void {
  knobValues.clear()
  seeds.clear()
}
