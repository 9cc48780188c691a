import { useActions } from '../commands/command-registry.ts'
import { viewStore } from '../store/view.ts'
import { openFile, replayTwice } from './replay-store.ts'
import { chooseReplay, keepRun, saveRun } from './save-replay.ts'

/** Registers the commands that verify, save, and open replays. */
export function useReplayActions(): void {
  useActions({
    'replay-twice': () => void replayTwice(),
    'keep-run': () => void keepRun(),
    'save-run': () => void saveRun(),
    'open-replay': () => chooseReplay((file) => void openFile(file)),
    'kept-replays': () => viewStore.set({ dialog: 'kept-replays' }),
  })
}
