/**
 * Describes what reaches a run from outside. Inside Orrery, each kind has its own field. Replay
 * files, other stored runs, scenarios, and `--fault` list them all under `faults`, so
 * {@link splitFaultList} and {@link joinFaultList} convert at that boundary.
 *
 * To add a kind, add a field to `InputSettings` and follow the type errors in this file. Then add
 * it to `FaultListEntry`, to `input-schemas.ts`, and, if it can contain code, to `listInputCode`.
 */
import type { Fault, FaultListEntry, LiveRecording, UserInput } from '../sdk/orrery.d.ts'

export interface InputSettings {
  /** What the user sends into the run. */
  readonly inputs?: readonly UserInput[] | undefined
  /** Turns off the loads of the scenario. */
  readonly withoutTraffic?: boolean | undefined
  /** The live run that this run repeats. */
  readonly liveRecording?: LiveRecording | undefined
}

/** Has every field, so spreading it replaces all inputs of a specification or a request. */
export interface CompleteInputSettings extends Record<keyof InputSettings, unknown> {
  readonly inputs: readonly UserInput[]
  readonly withoutTraffic: boolean
  readonly liveRecording: LiveRecording | undefined
}

export const noInputs: CompleteInputSettings = {
  inputs: [],
  withoutTraffic: false,
  liveRecording: undefined,
}

export function selectInputSettings(source: InputSettings): CompleteInputSettings {
  const { inputs = [], withoutTraffic = false, liveRecording } = source
  return { inputs, withoutTraffic, liveRecording }
}

/** Returns whether any setting differs from {@link noInputs}. */
export const hasInputSettings = (source: InputSettings): boolean =>
  joinFaultList(selectInputSettings(source)).length > 0

/**
 * A live run starts without the scenario's loads, and its recording says when they began. A run
 * with an outside program has them from the start.
 */
export const hasScenarioTraffic = ({ withoutTraffic, liveRecording }: InputSettings): boolean =>
  !withoutTraffic && (liveRecording === undefined || liveRecording.program !== undefined)

/** Whether the user added the scenario's loads while the run was live. */
export const hasAddedTraffic = ({ liveRecording }: InputSettings): boolean =>
  liveRecording?.inputs.some(({ kind }) => kind === 'traffic') ?? false

/** Reads the `faults` of a stored run, a scenario, or a command. */
export function splitFaultList(
  list: readonly FaultListEntry[] = [],
): CompleteInputSettings & { readonly faults: readonly Fault[] } {
  const faults: Fault[] = []
  const inputs: UserInput[] = []
  let withoutTraffic = false
  let liveRecording: LiveRecording | undefined
  for (const entry of list) {
    if (entry.kind === 'send') inputs.push(entry)
    else if (entry.kind === 'noTraffic') withoutTraffic = true
    else if (entry.kind === 'live') liveRecording ??= entry
    else faults.push(entry)
  }
  return { faults, inputs, withoutTraffic, liveRecording }
}

/** Returns the `faults` of a stored run. Stored hashes depend on the order. */
export function joinFaultList(
  source: InputSettings & { readonly faults?: readonly Fault[] | undefined },
): FaultListEntry[] {
  const { faults = [], inputs = [], withoutTraffic, liveRecording } = source
  const list: FaultListEntry[] = [...faults]
  if (liveRecording !== undefined) list.push(liveRecording)
  if (withoutTraffic) list.push({ kind: 'noTraffic' })
  return [...list, ...inputs]
}
