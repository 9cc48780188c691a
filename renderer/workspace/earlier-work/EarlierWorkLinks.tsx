import type { ReactNode } from 'react'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { showEarlierWork, useEarlierWork } from './earlier-work.ts'
import './earlier-work.css'

/** Appears in the top bar if the open lab has earlier work. */
export function EarlierWorkButton(): ReactNode {
  const lab = useStore(labStore, ({ contents }) => contents?.summary.id)
  return lab !== undefined && <LabButton lab={lab} />
}

function LabButton({ lab }: { lab: string }): ReactNode {
  const count = useEarlierWork(lab)?.length ?? 0
  if (count === 0) return null
  return (
    <Button
      weight="quiet"
      icon="clock"
      className="earlier-work-button"
      aria-label={t('earlierWork.title')}
      tooltip={t('earlierWork.tooltip')}
      onClick={() => showEarlierWork(lab)}
    >
      <span>{t('earlierWork.title')}</span>
    </Button>
  )
}

/** Appears on the home page if any lab has earlier work, including one that no longer exists. */
export function EarlierWorkSummary(): ReactNode {
  const count = new Set(useEarlierWork()?.map(({ lab }) => lab)).size
  if (count === 0) return null
  return (
    <section className="own-notes" aria-label={t('earlierWork.title')}>
      <div className="row">
        <div className="grow">
          <b>{t('earlierWork.title')}</b>
          <p>{t('earlierWork.summary', { count })}</p>
        </div>
        <Button onClick={() => showEarlierWork()}>{t('earlierWork.open')}</Button>
      </div>
    </section>
  )
}
