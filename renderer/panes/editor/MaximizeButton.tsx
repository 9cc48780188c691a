import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'

/** Maximizes the editor or restores the layout. With `restoreOnly`, it offers only the latter. */
export function MaximizeButton({ restoreOnly = false }: { restoreOnly?: boolean }) {
  const isMaximized = useStore(panesStore, (state) => state.isCodeMaximized)
  if (restoreOnly && !isMaximized) return null
  return (
    <IconButton
      icon={isMaximized ? 'restore' : 'maximize'}
      label={isMaximized ? t('editor.restoreLayout') : t('editor.maximize')}
      keys={formatShortcut('maximize-code')}
      onClick={() => runCommand('maximize-code')}
    />
  )
}
