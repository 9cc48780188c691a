/** Produces the text of a replay file that needs nothing but itself, and that Orrery can open. */

import { resolveVariantFiles } from '../../model/lab/lab-files.ts'
import { maxReplayBytes } from '../../model/protocol/input-limits.ts'
import {
  type LabDescription,
  selectSystemDescription,
} from '../../model/protocol/lab-description.ts'
import type { RunDoneReport, RunSpec } from '../../model/protocol/run-types.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { toStoryWitness } from '../story/story-input.ts'
import { tellStory } from '../story/tell-story.ts'
import { computeLabDigest } from './lab-digest.ts'
import { decodeReplayDetails } from './parse-recording.ts'
import { parseReplay } from './parse-replay.ts'
import { captureRecording, type ReplayRecording } from './recording.ts'
import { type Replay, serializeReplay } from './replay-format.ts'
import { decodeReplayRows } from './rows-codec.ts'
import { selectLoadedDefinitionFiles, selectLoadedServiceFiles } from './select-loaded-files.ts'

declare const TextEncoder: new () => { encode(text: string): Uint8Array }

/** The lab of a run that is being saved. */
export interface SavedLab {
  /** The ID under which the replay names the lab. */
  readonly id: string
  readonly title: string
  readonly description: LabDescription
  /** A design has all of its code in `Replay.code`. */
  readonly kind: 'shipped' | 'custom' | 'design'
}

/** Adds the description and the files of its lab to the replay of a run. */
export function addLab(replay: Replay, spec: RunSpec, lab: SavedLab): Replay {
  const { services, scenarios, knobs } = selectSystemDescription(lab.description, spec.variant)
  const scenario = scenarios.find(({ id }) => id === spec.scenario)
  const description = scenario && {
    title: lab.title,
    services,
    scenario: {
      title: scenario.title,
      about: scenario.about,
      endMs: scenario.endMs,
      knobs: scenario.knobs,
    },
    knobs,
  }
  const files = {
    ...(lab.kind === 'custom' && selectLoadedDefinitionFiles(spec)),
    ...(lab.kind !== 'design' && selectLoadedServiceFiles(spec, services)),
  }
  const shipped = computeLabDigest({ ...spec.lab, id: lab.id }, replay.variant, replay.code)
  return { ...replay, lab: lab.id, shipped, description, files }
}

/** Records a run of which the caller has the report and the trace. */
export function recordFinishedRun(
  { lab, variant, code = {}, history }: RunSpec,
  trace: TraceReader,
  { result, series, shapes, changes, faults = [] }: RunDoneReport,
): Promise<ReplayRecording> {
  const files = resolveVariantFiles(lab.files, variant) ?? {}
  const ownFiles = Object.keys(code).filter((file) => code[file] !== files[file])
  const readFile = (file: string) => code[file] ?? files[file]
  // Without their changes, the tables would seem to keep their initial rows.
  const tables = history ? { shapes, changes } : { shapes: [], changes: [] }
  return captureRecording({ result, trace, series, faults, ...tables }, (check) =>
    tellStory({ trace, shapes, changes, ownFiles, readFile }, toStoryWitness(check)),
  )
}

/** The parts without which a file is still a replay, the most valuable one first. */
const optionalParts = ['description', 'files', 'outcome', 'rows', 'details'] as const

export interface WrittenReplay {
  readonly text: string
  /** The replay with the parts that fit. */
  readonly replay: Replay
}

/** Omits each part that Orrery could not read. Returns an error message if that is not enough. */
export async function writeReplay(complete: Replay): Promise<WrittenReplay | string> {
  const readable = await omitUndecodableParts(complete)
  const whole = serializeIfReadable(readable)
  if (typeof whole !== 'string') return whole
  const { description: _, files: __, outcome: ___, details: ____, ...required } = readable
  let written = serializeIfReadable({ ...required, rows: [] })
  if (typeof written === 'string')
    return `Orrery could not open a replay of this run, so it saved none. ${written}`
  for (const part of optionalParts) {
    if (part === 'details' && written.replay.rows.length === 0) break
    const larger = serializeIfReadable({ ...written.replay, [part]: readable[part] })
    if (typeof larger !== 'string') written = larger
  }
  return written
}

async function omitUndecodableParts(replay: Replay): Promise<Replay> {
  if (typeof (await decodeReplayRows(replay.rows)) === 'string')
    return { ...replay, rows: [], details: undefined }
  if (typeof (await decodeReplayDetails(replay.details)) === 'string')
    return { ...replay, details: undefined }
  return replay
}

function serializeIfReadable(replay: Replay): WrittenReplay | string {
  const text = serializeReplay(replay)
  // The window sends the text to the main process as a JSON string.
  if (new TextEncoder().encode(JSON.stringify(text)).length > maxReplayBytes)
    return `It would be larger than ${maxReplayBytes / 1e6} MB. Shorten its code or its inputs.`
  const parsed = parseReplay(text)
  return typeof parsed === 'string' ? parsed : { text, replay }
}
