/** Chooses the lab and the run that repeat a replay. Nothing here evaluates code. */
import { assembleEmbeddedLab, hasEmbeddedLab } from '../../app/analysis/replay/embedded-lab.ts'
import { type Replay, replayToRunSpec } from '../../app/analysis/replay/replay-format.ts'
import { createDesignRunSpec, prepareDesign } from '../../app/design/challenge/assemble-lab.ts'
import { getStartingDesign } from '../../app/design/challenge/challenge-library.ts'
import { DesignError } from '../../app/design/challenge/design-error.ts'
import {
  assembleStartingLab,
  challengeLabPrefix,
} from '../../app/design/challenge/design-replay.ts'
import { overlayDesign } from '../../app/design/challenge/design-workspace.ts'
import { createOwnChallenge, parseReplayModel } from '../../app/design/model/own-challenge.ts'
import { labSettingsFile } from '../../app/model/lab/lab-files.ts'
import { splitFaultList } from '../../app/model/protocol/input-settings.ts'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import { CredentialLog } from '../live/credential-log.ts'
import { readChallenges } from '../read-challenges.ts'
import { loadReplayLab } from './load-lab.ts'
import type { CliCommandContext } from './resolve-run-arguments.ts'

export interface ReplayPlan {
  /** The lab that the replay's digest refers to. */
  readonly lab: LabFiles
  readonly spec: RunSpec
  /** True if `lab` consists of the replay's own files. */
  readonly isEmbedded: boolean
  /** The texts of the shipped lab or design, or of the folder that the user has named. */
  readonly knownCode: readonly string[]
}

/** Returns a message if the replay does not fit its lab. `labArgument` is the value of `--lab`. */
export function planReplay(
  context: CliCommandContext,
  replay: Replay,
  labArgument: string | undefined,
): ReplayPlan | string {
  if (labArgument === undefined && hasEmbeddedLab(replay)) return planEmbeddedReplay(replay)
  const design = labArgument === undefined ? planDesignReplay(context, replay) : null
  if (design !== null) return design
  const lab = applyPlaceholders(replay, loadReplayLab(context, replay.lab, labArgument))
  const spec = replayToRunSpec(replay, lab)
  if (typeof spec === 'string') return spec
  return { lab, spec, isEmbedded: false, knownCode: Object.values(lab.files) }
}

/** The recording has placeholders for the secrets of `settings.json`, so its run needs them too. */
function applyPlaceholders({ files }: Replay, lab: LabFiles): LabFiles {
  if (!files?.[labSettingsFile]?.includes('placeholder-')) return lab
  return new CredentialLog({ lab }).replaceInLab({ lab }).lab
}

function planEmbeddedReplay(replay: Replay): ReplayPlan | string {
  const lab = { id: replay.lab, files: assembleEmbeddedLab(replay) }
  // The file has no exercises. An exercise only adds a check, so the run is the same without it.
  const spec = replayToRunSpec({ ...replay, exercise: null }, lab)
  return typeof spec === 'string' ? spec : { lab, spec, isEmbedded: true, knownCode: [] }
}

/** Returns null if the replay is not that of a design, or a message if its design cannot run. */
function planDesignReplay(
  { folder }: CliCommandContext,
  replay: Replay,
): ReplayPlan | string | null {
  if (!replay.lab.startsWith(challengeLabPrefix)) return null
  const model = replay.model && parseReplayModel(replay.model)
  if (typeof model === 'string') return model
  const all = readChallenges(folder)
  const designId = replay.lab.slice(challengeLabPrefix.length)
  const challenge = model
    ? createOwnChallenge(all[0]!.library, designId, model)
    : all.find(({ id }) => id === designId)
  if (challenge === undefined) return null
  const { code, scenario, seed, knobs, faults, withoutScenarioFaults } = replay
  try {
    const files = overlayDesign(getStartingDesign(challenge), code, challenge.spec)
    const design = prepareDesign(challenge, files)
    const run = createDesignRunSpec(design, scenario, seed)
    const spec = {
      ...run,
      lab: { ...run.lab, id: replay.lab },
      knobs,
      ...splitFaultList(faults),
      withoutScenarioFaults,
    }
    const knownCode = Object.values(getStartingDesign(challenge))
    return { lab: assembleStartingLab(challenge), spec, isEmbedded: false, knownCode }
  } catch (error) {
    if (error instanceof DesignError) return error.message
    throw error
  }
}
