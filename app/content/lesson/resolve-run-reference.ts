import { findKnob } from '../../model/lab/knob-names.ts'
import { formatList, suggestAlternatives } from '../../model/lab/name-suggestions.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import type { RunReference } from './link-syntax.ts'

/** A fully specified run of a lab's shipped code. */
export interface ResolvedRunReference {
  readonly scenario: string
  readonly variant: string
  readonly seed: number
  /** Overrides for the scenario's knobs. */
  readonly knobs: Readonly<Record<string, number | string>>
}
type LabRunOptions = Pick<LabDescription, 'scenarios' | 'variants' | 'knobs'>

/** Fills in the lab's defaults, or returns an error message if the reference is invalid. */
export function resolveRunReference(
  name: RunReference,
  lab: LabRunOptions,
): ResolvedRunReference | string {
  const ids = lab.scenarios.map(({ id }) => id)
  const id = name.scenario ?? ids[0] ?? ''
  const scenario = lab.scenarios.find((candidate) => candidate.id === id)
  if (scenario === undefined) return `Unknown scenario "${id}": ${suggestAlternatives(id, ids)}`
  const variant = name.variant ?? scenario.variant
  if (!lab.variants.includes(variant)) {
    return `Unknown variant "${variant}": ${suggestAlternatives(variant, lab.variants)}`
  }
  const knobs: Record<string, number | string> = {}
  for (const [knob, text] of Object.entries(name.knobs)) {
    const value = parseKnobValue(knob, text, lab)
    if (typeof value === 'object') return value.problem
    knobs[findKnob(lab.knobs, knob)!.id] = value
  }
  return { scenario: id, variant, seed: name.seed ?? scenario.seed, knobs }
}

function parseKnobValue(
  id: string,
  text: string,
  { knobs }: LabRunOptions,
): number | string | { problem: string } {
  const knob = findKnob(knobs, id)
  if (knob === undefined) {
    const ids = knobs.map((candidate) => candidate.id)
    return { problem: `Unknown parameter "${id}": ${suggestAlternatives(id, ids)}` }
  }
  if (knob.options === null) {
    const value = Number(text)
    return Number.isNaN(value) ? { problem: `${id} must be a number, not "${text}".` } : value
  }
  if (knob.options.includes(text)) return text
  return { problem: `${id} must be one of ${formatList(knob.options)}, not "${text}".` }
}

/** Formats a run for a message, such as `outage, pattern, seed 1`. */
export function formatResolvedRunReference({
  scenario,
  variant,
  seed,
  knobs,
}: ResolvedRunReference): string {
  const settings = Object.entries(knobs).map(([knob, value]) => `${knob} ${value}`)
  return [scenario, variant, ...settings, `seed ${seed}`].join(', ')
}
