/** What a window asks about replay files. */
import { fail } from '../app/contract/failure.ts'
import type { historyMethods } from '../app/contract/history.ts'
import type { Handlers } from '../app/contract/host.ts'
import type { replayMethods } from '../app/contract/replays.ts'
import {
  labHasChanged,
  replayCharacters,
  replayName,
  replayOf,
  specOf,
  writeReplay,
} from '../app/replay/replay.ts'
import type { Given } from './given.ts'
import type { History } from './history.ts'
import type { Lab } from './lab-folders.ts'
import type { Replays } from './replays.ts'
import type { Runs } from './runs.ts'

/** Makes the handlers; `labOf` throws `not-found`. */
export function replayHandlers(
  replays: Replays,
  history: History,
  given: Given,
  runs: Runs,
  labOf: (id: string) => Promise<Lab>,
): Pick<Handlers, keyof typeof replayMethods | keyof typeof historyMethods> {
  return {
    replayText: ({ run, rows }, caller) => {
      const { spec, known } = runs.ended(run, caller)
      const replay = replayOf(spec, known)
      if (typeof replay === 'string') throw fail('invalid', replay)
      const whole = writeReplay({ ...replay, rows })
      // Rows are for convenience; a file that can't be read again is for nobody.
      const text = whole.length > replayCharacters ? writeReplay(replay) : whole
      return { name: replayName(replay), text }
    },
    keepReplay: async ({ text }) => ({ file: await replays.keep(text) }),
    keptReplays: () => replays.list(),
    readReplay: async (source) => {
      const replay = await replays.read('at' in source ? { text: history.text(source.at) } : source)
      const { files } = await labOf(replay.lab)
      const spec = specOf(replay, files)
      if (typeof spec === 'string') throw fail('invalid', spec)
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
    takeReplay: () => ({ replay: given.take() }),
    removeReplay: async ({ file }) => ({ text: await replays.remove(file) }),
  }
}
