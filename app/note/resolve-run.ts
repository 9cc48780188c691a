/** Which run of a lab a note means. */
import { instead, listed } from '../lab/suggestions.ts'
import type { LabDescription } from '../protocol/lab-description.ts'
import type { RunName } from './link-syntax.ts'

/** A run of a lab's shipped code, as its author meant it. */
export interface MeantRun {
  readonly scenario: string
  readonly variant: string
  readonly seed: number
  /** Besides the scenario's. */
  readonly knobs: Readonly<Record<string, number | string>>
}
type Known = Pick<LabDescription, 'scenarios' | 'variants' | 'knobs'>

/** The run of that name, or a sentence about what the lab does not have. */
export function meantRun(name: RunName, lab: Known): MeantRun | string {
  const ids = lab.scenarios.map(({ id }) => id)
  const id = name.scenario ?? ids[0] ?? ''
  const scenario = lab.scenarios.find((one) => one.id === id)
  if (scenario === undefined) return `There is no scenario "${id}": ${instead(id, ids)}`
  const variant = name.variant ?? scenario.variant
  if (!lab.variants.includes(variant)) {
    return `There is no variant "${variant}": ${instead(variant, lab.variants)}`
  }
  const knobs: Record<string, number | string> = {}
  for (const [knob, text] of Object.entries(name.knobs)) {
    const value = knobValue(knob, text, lab)
    if (typeof value === 'object') return value.problem
    knobs[knob] = value
  }
  return { scenario: id, variant, seed: name.seed ?? scenario.seed, knobs }
}

function knobValue(
  id: string,
  text: string,
  { knobs }: Known,
): number | string | { problem: string } {
  const knob = knobs.find((one) => one.id === id)
  if (knob === undefined) {
    const ids = knobs.map((one) => one.id)
    return { problem: `There is no knob "${id}": ${instead(id, ids)}` }
  }
  if (knob.options === null) {
    const value = Number(text)
    return Number.isNaN(value) ? { problem: `${id} is a number, not "${text}".` } : value
  }
  if (knob.options.includes(text)) return text
  return { problem: `${id} is one of ${listed(knob.options)}, not "${text}".` }
}

/** `outage, pattern, seed 1`: for sentences. */
export function runInWords({ scenario, variant, seed, knobs }: MeantRun): string {
  const set = Object.entries(knobs).map(([knob, value]) => `${knob} ${value}`)
  return [scenario, variant, ...set, `seed ${seed}`].join(', ')
}
