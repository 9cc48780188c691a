import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { useStore } from '../../create-store.ts'
import { startWalkThrough } from './live-store.ts'

const settings = import.meta.glob<{ steps?: unknown }>('../../../patterns/*/live.json', {
  eager: true,
  import: 'default',
})

/** Links a lesson or a note to the live walk-through of its lab, if the lab has one. */
export function WalkThroughButton() {
  const lab = useStore(labStore, ({ contents }) => contents?.summary.id)
  if (settings[`../../../patterns/${lab}/live.json`]?.steps === undefined) return null
  return (
    <Button
      weight="quiet"
      icon="play"
      tooltip={t('live.goAbout')}
      onClick={() => void startWalkThrough().catch(showError)}
    >
      {t('live.try')}
    </Button>
  )
}
