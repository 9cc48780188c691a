/** Decides which lab repeats a replay, and which lab shows its recording. */
import { hasEmbeddedFiles, hasEmbeddedLab } from '../../app/analysis/replay/embedded-lab.ts'
import type { RecordedDescription } from '../../app/analysis/replay/recording.ts'
import {
  labHasChanged,
  type Replay,
  replayToRunSpec,
} from '../../app/analysis/replay/replay-format.ts'
import { decodeReplayRows } from '../../app/analysis/replay/rows-codec.ts'
import type { ReplayPlacement, ReplayTarget } from '../../app/contract/replays.ts'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { selectSystemDescription } from '../../app/model/protocol/lab-description.ts'
import { findExercise } from '../../app/simulation/judging/exercise/exercise-task.ts'
import type { LoadedLab } from './lab-folders.ts'
import type { LabRepository } from './lab-repository.ts'

/** The replay's code must already be recorded for consent. */
export async function placeReplay(
  catalogue: LabRepository,
  replay: Replay,
): Promise<ReplayPlacement> {
  const local = await catalogue.lab(catalogue.challenges.own.provideLab(replay))
  const labChanged = local !== null && labHasChanged(replay, { ...local.files, id: replay.lab })
  const needsEmbeddedLab =
    hasEmbeddedLab(replay) && !(local?.own && hasEmbeddedFiles(local.files, replay))
  if (needsEmbeddedLab) {
    const embedded = await provideEmbeddedLab(catalogue, replay, local)
    return { labChanged, view: embedded, run: embedded }
  }
  const run = await planInLocalLab(catalogue, replay, local)
  if (typeof run === 'string')
    return { labChanged, view: await provideEmbeddedLab(catalogue, replay, local), cannotRun: run }
  // The recorded events and histories refer to lines that a changed lab no longer has.
  const refersToLines = replay.rows.length > 0 || replay.outcome !== undefined
  const isCodeLost = labChanged && refersToLines && !local?.challenge && !hasEmbeddedLab(replay)
  const view = isCodeLost ? await provideEmbeddedLab(catalogue, replay, local) : run
  return { labChanged, view, run }
}

/** Returns a message if the lab lacks something that the replay needs. */
async function planInLocalLab(
  catalogue: LabRepository,
  replay: Replay,
  lab: LoadedLab | null,
): Promise<ReplayTarget | string> {
  if (lab === null) return `There is no lab “${replay.lab}”, and the file does not contain it.`
  const { code, variant, exercise, scenario } = replay
  const target = { lab: lab.id, code, exercise }
  // A design declares its own services and zones, which determine its files and scenarios.
  if (lab.challenge) return target
  const spec = replayToRunSpec(replay, lab.files)
  if (typeof spec === 'string') return spec
  const { description } = await catalogue.description(lab)
  if (description === null) return target
  const { scenarios, knobs } = selectSystemDescription(description, variant)
  if (!scenarios.some(({ id }) => id === scenario))
    return `The lab no longer has the scenario “${scenario}”.`
  const knob = Object.keys(replay.knobs).find(
    (name) => !knobs.some(({ id, alias }) => id === name || alias === name),
  )
  if (knob !== undefined) return `The lab no longer has the parameter “${knob}”.`
  // An exercise only adds a check, so the run is the same without it.
  const found = findExercise(description.exercises, exercise ?? undefined)
  return { ...target, exercise: found?.id ?? null }
}

async function provideEmbeddedLab(
  catalogue: LabRepository,
  replay: Replay,
  local: LoadedLab | null,
): Promise<ReplayTarget> {
  const description = replay.description ?? (await inferDescription(catalogue, replay, local))
  const original = catalogue.findLabWithViews(replay.files?.['views.ts'])?.files.files
  const { id, files } = catalogue.replays.provide(replay, description, original)
  const included = resolveVariantFiles(files.files, replay.variant) ?? {}
  const edits = Object.entries(replay.code).filter(([name, text]) => included[name] !== text)
  return { lab: id, code: Object.fromEntries(edits), exercise: null }
}

/** A file from before 0.10.0 has only IDs. Their titles come from the current lab, if it exists. */
async function inferDescription(
  catalogue: LabRepository,
  replay: Replay,
  local: LoadedLab | null,
): Promise<RecordedDescription> {
  const decoded = await decodeReplayRows(replay.rows)
  const trace = typeof decoded === 'string' ? null : decoded
  const services = (trace?.lanes ?? []).filter(({ kind, service }) => kind === 'service' && service)
  const current = local && catalogue.getCachedDescription(local)
  const { scenarios = [] } = current ? selectSystemDescription(current, replay.variant) : {}
  return {
    title: local?.note.title ?? replay.lab,
    services: [...new Set(services.map(({ service }) => service))],
    scenario: {
      title: scenarios.find(({ id }) => id === replay.scenario)?.title ?? replay.scenario,
      about: '',
      endMs: trace === null ? 0 : trace.time(trace.count) / 1000,
      knobs: {},
    },
    knobs: Object.entries(replay.knobs).map(([id, value]) => ({
      id,
      about: '',
      unit: '',
      min: null,
      max: null,
      step: null,
      options: typeof value === 'string' ? [value] : null,
      default: value,
    })),
  }
}
