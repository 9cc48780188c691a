import type { Handlers } from '../../app/contract/dispatcher.ts'
import { createError } from '../../app/contract/errors.ts'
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

export function replayHandlers(
  { replays, history, given: pendingReplays, files: userFiles, consent }: ReplayOptions,
  labService: Desk,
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
      const { spec, known: identity } = runs.ended(run, caller)
      const replay = replayOf(spec, identity)
      if (typeof replay === 'string') throw createError('invalid', replay)
      consent.recordSavedRun(replay.code)
      const textWithRows = writeReplay({ ...replay, rows })
      // Rows are optional, so they are omitted if they would make the file too large to read.
      const text = textWithRows.length > replayCharacters ? writeReplay(replay) : textWithRows
      return { name: replayName(replay), text }
    },
    keepReplay: async ({ text }) => ({ file: await replays.keep(text) }),
    keptReplays: () => replays.list(),
    readReplay: async (source) => {
      const replay = await replays.read('at' in source ? { text: history.text(source.at) } : source)
      const { files } = await labService.lab(replay.lab)
      const spec = specOf(replay, files)
      if (typeof spec === 'string') throw createError('invalid', spec)
      await recordCode(replay)
      return { replay, labChanged: labHasChanged(replay, files) }
    },
    pastRuns: ({ lab, most: limit }) => ({ runs: history.list(lab, limit) }),
    keepPastRun: async ({ run, ...summary }, caller) => {
      const { spec, known: identity } = runs.ended(run, caller)
      const replay = replayOf(spec, identity)
      // A run that was stopped or that ran on real threads cannot be reproduced.
      if (typeof replay !== 'string') await history.keep(replay, summary)
      return {}
    },
    takeReplay: async () => {
      const file = pendingReplays.take()
      const replay = readReplay(file?.text ?? '')
      if (typeof replay !== 'string') await recordCode(replay)
      return { replay: file }
    },
    removeReplay: async ({ file }) => ({ text: await replays.remove(file) }),
  }
}
