/**
 * Presents the contents of a replay as a lab, if this computer lacks the lab that produced the run.
 * Such a lab is never listed or stored, and it exists until the app closes.
 */
import { createHash } from 'node:crypto'
import { assembleEmbeddedLab, hasEmbeddedLab } from '../../app/analysis/replay/embedded-lab.ts'
import type { RecordedDescription } from '../../app/analysis/replay/recording.ts'
import type { Replay } from '../../app/analysis/replay/replay-format.ts'
import type { LabDescription } from '../../app/model/protocol/lab-description.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { blankNote, type LoadedLab, type ReplayOrigin } from './lab-folders.ts'

export class ReplayLabs {
  readonly #labs = new Map<string, LoadedLab>()

  find(id: string): LoadedLab | undefined {
    return this.#labs.get(id)
  }

  /** The replay's code must already be recorded for consent. See `LabFiles.original`. */
  provide(
    replay: Replay,
    recorded: RecordedDescription,
    original?: LabFiles['original'],
  ): LoadedLab {
    const { lab, variant, scenario } = replay
    const files = assembleEmbeddedLab(replay)
    const identity = JSON.stringify([lab, variant, scenario, files, recorded])
    const id = `replay-${createHash('sha256').update(identity).digest('hex').slice(0, 16)}`
    const description = expandDescription(id, replay, recorded)
    const provided = {
      id,
      files: { id, files, ...(original && { original }) },
      note: { ...blankNote, title: recorded.title, summary: '', chapter: 'Replays' },
      cards: [],
      faults: [],
      own: false,
      replay: { lab, variant, description, canRun: hasEmbeddedLab(replay) },
    }
    this.#labs.set(id, provided)
    return provided
  }
}

function expandDescription(
  id: string,
  { variant, scenario, seed, outcome }: Replay,
  recorded: RecordedDescription,
): LabDescription {
  return {
    id,
    variants: [variant],
    services: recorded.services,
    scenarios: [{ ...recorded.scenario, id: scenario, variant, seed }],
    knobs: recorded.knobs,
    checks: (outcome?.checks ?? []).map(({ name, kind }) => ({ name, kind })),
    charts: [],
    views: [],
    exercises: [],
  }
}

/**
 * Returns the description of a replay's lab. `evaluated` is null until its code is approved. The
 * scenarios of `lab.ts` can name variants that the replay does not contain.
 */
export function describeReplayLab(
  { variant, description: recorded }: ReplayOrigin,
  evaluated: LabDescription | null,
): LabDescription {
  if (evaluated === null) return recorded
  const scenarios = evaluated.scenarios.map((scenario) => ({ ...scenario, variant }))
  return { ...evaluated, variants: [variant], scenarios }
}
