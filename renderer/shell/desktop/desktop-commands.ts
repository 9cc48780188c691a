import { type CommandHandlers, useCommandHandlers } from '../../base/commands/command-registry.ts'
import { runEditorAction } from '../../base/commands/editor-actions.ts'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { isDesktopApp } from '../../platform.ts'
import { openFindBar } from '../find/FindBar.tsx'

const zoom = (direction: 'in' | 'out' | 'reset') => () =>
  void getRpcClient().zoomWindow({ direction }).catch(showError)
/** The notice shows the path, because Linux does not report that no program could open it. */
const open = (location: 'data-folder' | 'log') => () =>
  void getRpcClient()
    .openLocation({ location })
    .then(({ path }) => showNotice(t('app.openingLocation'), { detail: path }), showError)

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
