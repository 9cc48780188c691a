/** What a window asks about replay files. */

import type { Handlers } from '../../app/contract/dispatcher.ts'
import { fail } from '../../app/contract/errors.ts'
import type { historyMethods } from '../../app/contract/history.ts'
import type { replayMethods } from '../../app/contract/replays.ts'
import { readReplay } from '../../app/replay/parse-replay.ts'
import {
  labHasChanged,
  type Replay,
  replayCharacters,
  replayName,
  replayOf,
  specOf,
  writeReplay,
} from '../../app/replay/replay.ts'
import type { Consent } from '../consent/consent.ts'
import type { Desk } from '../labs/lab-service.ts'
import type { Given } from '../pending-replays.ts'
import type { Runs } from '../run-manager.ts'
import type { Replays } from '../storage/replays.ts'
import type { History } from '../storage/run-history.ts'
import type { UserFiles } from '../storage/user-files.ts'

export interface ReplayOptions {
  readonly replays: Replays
  readonly history: History
  readonly given: Given
  readonly files: UserFiles
  readonly consent: Consent
}

/** Makes the handlers. */
export function replayHandlers(
  { replays, history, given, files: userFiles, consent }: ReplayOptions,
  desk: Desk,
  runs: Runs,
): Pick<Handlers, keyof typeof replayMethods | keyof typeof historyMethods> {
  /** Must finish before a window receives a replay. */
  const recordCode = async ({ lab, code }: Replay): Promise<void> => {
    if (Object.keys(code).length === 0) return
    const edits = await userFiles.edits(lab)
    const pending = consent.inspectWorkspace(lab, edits)
    const own = Object.entries(edits).flatMap(([file, text]) => (file in pending ? [] : [text]))
    consent.recordReplay(code, own)
  }
  return {
    replayText: ({ run, rows }, caller) => {
      const { spec, known } = runs.ended(run, caller)
      const replay = replayOf(spec, known)
      if (typeof replay === 'string') throw fail('invalid', replay)
      consent.recordSavedRun(replay.code)
      const whole = writeReplay({ ...replay, rows })
      // Rows are for convenience; a file that can't be read again is for nobody.
      const text = whole.length > replayCharacters ? writeReplay(replay) : whole
      return { name: replayName(replay), text }
    },
    keepReplay: async ({ text }) => ({ file: await replays.keep(text) }),
    keptReplays: () => replays.list(),
    readReplay: async (source) => {
      const replay = await replays.read('at' in source ? { text: history.text(source.at) } : source)
      const { files } = await desk.lab(replay.lab)
      const spec = specOf(replay, files)
      if (typeof spec === 'string') throw fail('invalid', spec)
      await recordCode(replay)
      return { replay, labChanged: labHasChanged(replay, files) }
    },
    pastRuns: ({ lab, most }) => ({ runs: history.list(lab, most) }),
    keepPastRun: async ({ run, ...told }, caller) => {
      const { spec, known } = runs.ended(run, caller)
      const replay = replayOf(spec, known)
      // One that was stopped, or measured, can't be made again.
      if (typeof replay !== 'string') await history.keep(replay, told)
      return {}
    },
    takeReplay: async () => {
      const file = given.take()
      const replay = readReplay(file?.text ?? '')
      if (typeof replay !== 'string') await recordCode(replay)
      return { replay: file }
    },
    removeReplay: async ({ file }) => ({ text: await replays.remove(file) }),
  }
}
