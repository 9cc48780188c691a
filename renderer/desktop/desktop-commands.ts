import { type CommandHandlers, useCommandHandlers } from '../commands/command-registry.ts'
import { runEditorAction } from '../commands/editor-actions.ts'
import { openFindBar } from '../find/FindBar.tsx'
import { isDesktopApp } from '../platform.ts'
import { getRpcClient, showError } from '../store/rpc-client-and-notices.ts'

const zoom = (direction: 'in' | 'out' | 'reset') => () =>
  void getRpcClient().zoomWindow({ direction }).catch(showError)
const open = (location: 'data-folder' | 'log') => () =>
  void getRpcClient().openLocation({ location }).catch(showError)

const handlers: CommandHandlers = {
  'find-in-page': () => runEditorAction('find') || openFindBar(),
  'go-back': () => history.back(),
  'go-forward': () => history.forward(),
  'zoom-in': zoom('in'),
  'zoom-out': zoom('out'),
  'zoom-reset': zoom('reset'),
  'open-data-folder': open('data-folder'),
  'open-log': open('log'),
}

/** Registers the commands that exist only in the desktop app. */
export function useDesktopCommands(): void {
  useCommandHandlers(isDesktopApp ? handlers : {})
}
