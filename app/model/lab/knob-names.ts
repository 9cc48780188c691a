/**
 * A parameter with an obscure ID can have a readable alias. Users read the alias and can write
 * either name, whereas runs, stored data, and JSON output contain only the ID.
 */
import type { LabSpec } from '../sdk/orrery.d.ts'
import { knobCallPattern } from './code-changes.ts'
import type { LabFileMap } from './lab-files.ts'

export interface KnobNames {
  readonly id: string
  readonly alias?: string | undefined
}

export function listKnobNames({ knobs }: Pick<LabSpec, 'knobs'>): KnobNames[] {
  return Object.entries(knobs ?? {}).map(([id, { alias }]) => ({ id, alias }))
}

/** Finds a parameter by its ID or its alias. */
export function findKnob<Knob extends KnobNames>(
  knobs: readonly Knob[],
  name: string,
): Knob | undefined {
  return knobs.find(({ id, alias }) => id === name || alias === name)
}

/** Returns the name to display for an ID. */
export function getKnobName(knobs: readonly KnobNames[] | undefined, id: string): string {
  return findKnob(knobs ?? [], id)?.alias ?? id
}

/** Returns the values that services can read, which have an entry for each ID and each alias. */
export function addKnobAliases<Value>(
  knobs: readonly KnobNames[],
  values: Readonly<Record<string, Value>>,
): Record<string, Value> {
  const all = { ...values }
  for (const { id, alias } of knobs) if (alias !== undefined) all[alias] = values[id]!
  return all
}

/** Makes each `knob` call use the ID, so that code which differs only in these names is equal. */
export function replaceKnobAliases(knobs: readonly KnobNames[], files: LabFileMap): LabFileMap {
  const replace = (call: string, name: string): string =>
    call.replace(/\w+(?=['"]\)$)/, findKnob(knobs, name)?.id ?? name)
  return Object.fromEntries(
    Object.entries(files).map(([file, text]) => [file, text.replace(knobCallPattern, replace)]),
  )
}

export function findKnobAliasProblem(knobs: readonly KnobNames[]): string | null {
  for (const { id, alias } of knobs) {
    if (alias === undefined) continue
    if (typeof alias !== 'string' || !/^[a-z]\w*$/i.test(alias))
      return `The alias of parameter '${id}' must be a name such as 'timeoutMs', but is ${JSON.stringify(alias)}.`
    const other = knobs.find((knob) => knob.id !== id && findKnob([knob], alias))
    if (other)
      return `The alias '${alias}' of parameter '${id}' also names the parameter '${other.id}'. Choose another alias.`
  }
  return null
}
