import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { openReplayFile } from './open-replay.ts'
import { chooseReplayFile, downloadReplay, saveReplayToDataFolder } from './save-replay.ts'

/** Registers the commands that save the displayed run. */
export function useSaveReplayCommands(): void {
  useCommandHandlers({
    'keep-run': () => void saveReplayToDataFolder(),
    'save-run': () => void downloadReplay(),
  })
}

/** Registers the commands that open replays, which also work on the home page. */
export function useOpenReplayCommands(): void {
  useCommandHandlers({
    'open-replay': () => chooseReplayFile((file) => void openReplayFile(file)),
    'kept-replays': () => windowViewStore.set({ dialog: 'kept-replays' }),
  })
}
