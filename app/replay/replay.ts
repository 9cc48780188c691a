/**
 * A run that can be handed on: everything it is made of besides its lab, and what it was known by.
 * As text it is JSON (`.orrery`), small enough to be sent by mail and clear enough to be read.
 */
import { servicesOf, variantsOf } from '../lab/lab-files.ts'
import { instead, listed } from '../lab/suggestions.ts'
import type { LabFiles, RunResult, RunSpec } from '../protocol/run.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import { shippedDigest } from './lab-digest.ts'

/** The version written, and the only one read. */
export const replayFormat = 1
/**
 * Which simulation makes the runs: counted up when a corrected one makes another run of the same
 * schedule, which `reasons.ts` then explains. Files of the first do not name it.
 */
export const simulationVersion = 3
/** The longest file that is read or written, in characters. */
export const replayCharacters = 3_000_000
/** A run of more events than this is kept without its rows. */
export const replayRows = 50_000

/** What a replay file says. */
export interface Replay {
  /** {@link simulationVersion} of the Orrery that made the run. */
  readonly simulation: number
  readonly lab: string
  readonly variant: string
  readonly scenario: string
  readonly seed: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly faults: readonly Fault[]
  readonly withoutScenarioFaults: boolean
  /** Exercise that was judged as well. */
  readonly exercise: string | null
  /** Edited service files over the variant's: file → text. */
  readonly code: Readonly<Record<string, string>>
  /** {@link shippedDigest} of the lab the run was made with. */
  readonly shipped: string
  readonly fingerprint: string
  readonly events: number
  /** What the fingerprint had come to after each 1,024 rows; see `Done.batches`. */
  readonly batches: readonly string[]
  /** The recorded rows, as `packedRows` makes them; empty where they were left out. */
  readonly rows: readonly string[]
}

/** What a finished run is known by. */
export type Known = Pick<RunResult, 'fingerprint' | 'events'> & {
  readonly error?: RunResult['error']
  readonly batches?: readonly string[] | undefined
}

/** A run as a replay, without its rows; or why it can't be repeated, as a sentence. */
export function replayOf(spec: RunSpec, known: Known): Replay | string {
  const { lab, variant, scenario, seed, knobs, faults = [], withoutScenarioFaults = false } = spec
  if (spec.host === 'threads') {
    return 'A run on threads is another one each time: only a simulated run can be replayed.'
  }
  const { fingerprint, events, error = null, batches = [] } = known
  if (fingerprint === '' || error?.code === 'stopped') {
    const why = error === null ? '' : ` It ended so: ${error.message}`
    return `Only a run that came to its end can be replayed.${why}`
  }
  const shipped = servicesOf(lab.files, variant) ?? {}
  const edited = Object.entries(spec.code ?? {}).filter(([file, text]) => shipped[file] !== text)
  const code = Object.fromEntries(edited.sort(([a], [b]) => (a < b ? -1 : 1)))
  return {
    simulation: simulationVersion,
    lab: lab.id,
    ...{ variant, scenario, seed, knobs, faults, withoutScenarioFaults },
    exercise: spec.exercise ?? null,
    code,
    shipped: shippedDigest(lab, variant, code),
    ...{ fingerprint, events, batches },
    rows: [],
  }
}

/** The replay as a file's text. What is as usual is left out. */
export function writeReplay(replay: Replay): string {
  const { knobs, faults, withoutScenarioFaults, exercise, code, batches, rows } = replay
  const lines = Object.entries(code).map(([file, text]) => [file, text.split('\n')])
  const present = (value: object) => Object.keys(value).length > 0
  const written = {
    orrery: replayFormat,
    ...(replay.simulation === 1 ? {} : { simulation: replay.simulation }),
    lab: replay.lab,
    variant: replay.variant,
    scenario: replay.scenario,
    seed: replay.seed,
    ...(present(knobs) ? { knobs } : {}),
    ...(present(faults) ? { faults } : {}),
    ...(withoutScenarioFaults ? { withoutScenarioFaults } : {}),
    ...(exercise === null ? {} : { exercise }),
    shipped: replay.shipped,
    fingerprint: replay.fingerprint,
    events: replay.events,
    // A line of source is a line of the file.
    ...(present(code) ? { code: Object.fromEntries(lines) } : {}),
    ...(present(batches) ? { batches } : {}),
    ...(present(rows) ? { rows } : {}),
  }
  return `${JSON.stringify(written, null, 2)}\n`
}

/** The run a replay asks for, over the lab as it is here; or what the lab lacks, as a sentence. */
export function specOf(replay: Replay, lab: LabFiles): RunSpec | string {
  const { variant, scenario, seed, knobs, faults, withoutScenarioFaults, exercise, code } = replay
  if (lab.id !== replay.lab) return `This is a run of the lab ${replay.lab}, not of ${lab.id}.`
  const services = servicesOf(lab.files, variant)
  if (services === null) {
    return `${lab.id} has no variant ${variant}: ${instead(variant, variantsOf(lab.files))}`
  }
  const unknown = Object.keys(code).find((file) => !(file in services))
  if (unknown !== undefined) {
    return `${lab.id} has no service file ${unknown}: it has ${listed(Object.keys(services))}.`
  }
  return {
    lab,
    ...{ variant, scenario, seed, knobs },
    ...(Object.keys(code).length > 0 ? { code } : {}),
    ...(faults.length > 0 ? { faults } : {}),
    ...(withoutScenarioFaults ? { withoutScenarioFaults } : {}),
    ...(exercise === null ? {} : { exercise }),
  }
}

/** Whether the lab is another than the one the replay was made with. */
export function labHasChanged({ variant, code, shipped }: Replay, lab: LabFiles): boolean {
  return shippedDigest(lab, variant, code) !== shipped
}

/** What a replay's file is called: `transactional-outbox-7-3fa2c1d0.orrery`. */
export function replayName({ lab, seed, fingerprint }: Replay): string {
  return `${lab}-${seed}-${fingerprint.slice(0, 8)}.orrery`
}
