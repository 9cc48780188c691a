import { runCommand } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'

export function NewLabButton() {
  return (
    <Button icon="plus" onClick={() => runCommand('new-lab')}>
      {t('own.newLab')}
    </Button>
  )
}

/** Offers to manage the open lab if it is a custom lab, and otherwise to copy it. */
export function CustomizeLabButton() {
  const isCustom = useStore(labStore, ({ contents }) =>
    contents?.challenge ? undefined : contents?.summary.own,
  )
  if (isCustom === undefined) return null
  return (
    <Button
      weight="quiet"
      className="customize-lab"
      icon={isCustom ? 'pencil' : 'copy'}
      onClick={() => runCommand(isCustom ? 'own-lab' : 'copy-lab')}
    >
      {isCustom ? t('own.manageLab') : t('own.copyLab')}
    </Button>
  )
}
