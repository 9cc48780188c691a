/** Reads the keys of a view's `captions`, such as `edge/pattern?algorithm=log`. */

import { hasInputSettings, type InputSettings } from '../../../model/protocol/input-settings.ts'
import type { LabSpec } from '../../../model/sdk/orrery.d.ts'

interface CaptionKey {
  readonly scenario: string
  readonly variant: string
  readonly knobs: ReadonlyMap<string, string>
}

export function parseCaptionKey(key: string): CaptionKey | null {
  const [, scenario, variant, query] = /^([^/?]+)\/([^/?]+)(?:\?(.+))?$/.exec(key) ?? []
  if (scenario === undefined || variant === undefined) return null
  const pairs = query?.split('&').map((pair) => pair.split('=') as [string, string]) ?? []
  return { scenario, variant, knobs: new Map(pairs) }
}

interface RunSettings extends InputSettings {
  readonly definition: { readonly spec: LabSpec }
  readonly scenario: string
  readonly seed: number
  readonly faults: readonly unknown[]
  readonly withoutScenarioFaults: boolean
  readonly hostName?: string
  readonly display?: { readonly variant: string; readonly isEdited: boolean }
}

/** Returns whether a key names exactly this run. `knobs` has the value of every parameter. */
export function isCaptionedRun(
  text: string,
  run: RunSettings,
  knobs: Readonly<Record<string, number | string>>,
): boolean {
  const key = parseCaptionKey(text)
  if (key?.scenario !== run.scenario || key.variant !== run.display?.variant) return false
  const { spec } = run.definition
  const scenario = spec.scenarios[run.scenario]!
  const hasOwnFaults = run.faults.length > 0 || run.withoutScenarioFaults
  if (run.display.isEdited || hasOwnFaults || run.hostName !== undefined) return false
  if (hasInputSettings(run)) return false
  if (run.seed !== (scenario.seed ?? 1)) return false
  return Object.entries(spec.knobs ?? {}).every(([name, knob]) => {
    const expected = key.knobs.get(name) ?? scenario.knobs?.[name] ?? knob.default
    return String(expected) === String(knobs[name])
  })
}
