import { formatShortcut } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { useStore } from '../../create-store.ts'
import { sweepStore } from './sweep-store.ts'

/** Opens the sweep dialog and shows the progress of a running sweep. */
export function SweepButton() {
  const phase = useStore(sweepStore, (state) => state.phase)
  const percent = useStore(sweepStore, ({ progress }) =>
    progress === null || progress.reducing ? 0 : Math.floor((100 * progress.done) / progress.total),
  )
  return (
    <Button
      icon="hunt"
      tooltip={t('search.title')}
      keys={formatShortcut('search')}
      aria-label={t('search.title')}
      onClick={() => windowViewStore.set({ dialog: 'search' })}
    >
      {t('search.title')}
      {phase === 'searching' && <b className="num">{percent}%</b>}
    </Button>
  )
}
