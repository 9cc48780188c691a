import { useStore } from '../../create-store.ts'
import { t } from '../i18n/translate.ts'
import { connectionStore } from '../store/connection.ts'
import { EmptyState } from './EmptyState.tsx'

interface LoadingProps {
  /** The reason why loading has failed. */
  readonly problem?: string | null | undefined
}

/** Stands for data that has not arrived. An empty state would claim that there is none. */
export function LoadingText({ problem }: LoadingProps) {
  const isLost = useStore(connectionStore, ({ lost }) => lost)
  if (isLost || problem) return <p>{isLost ? t('transport.notResponding') : problem}</p>
  return (
    <div className="loading dim">
      {t('controls.loading')}
      <i className="busy-line" />
    </div>
  )
}

/** Fills a page or a pane until its data has arrived. */
export function LoadingState({ problem }: LoadingProps) {
  return (
    <EmptyState>
      <LoadingText problem={problem} />
    </EmptyState>
  )
}
