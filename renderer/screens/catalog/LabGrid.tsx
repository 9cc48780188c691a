import type { LabProgress, LabSummary } from '../../../app/contract/api.ts'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore, isInProgress } from '../../base/store/catalogue.ts'
import { type ChapterWithLabs, listChaptersWithLabs } from '../../base/store/chapters.ts'
import { labStore } from '../../base/store/lab.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { LabThumbnail } from '../../panes/figure/LabThumbnail.tsx'
import './catalogue.css'

/** Shows all labs by chapter, with the user's progress. */
export function LabGrid({ onChoose }: { onChoose?: () => void }) {
  const { catalogue, problem } = useStore(catalogueStore, (state) => state)
  if (problem !== null) {
    return (
      <nav aria-label={t('catalogue.labs')}>
        <EmptyState>{t('catalogue.loadFailed', { problem })}</EmptyState>
      </nav>
    )
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the clicks bubble up from links
    <nav className="lab-grid" aria-label={t('catalogue.labs')} data-pane="labs" onClick={onChoose}>
      {catalogue &&
        listChaptersWithLabs(catalogue).map((chapter) => (
          <Chapter key={chapter.title} chapter={chapter} />
        ))}
    </nav>
  )
}

function Chapter({ chapter }: { chapter: ChapterWithLabs }) {
  const { title, labs, done } = chapter
  return (
    <section>
      <h3>
        {title}
        <span className="num">
          <span className="hidden-text">{t('catalogue.done')} </span>
          {done}/{labs.length}
        </span>
      </h3>
      <LabLinks labs={labs} />
    </section>
  )
}

export function LabLinks({ labs }: { labs: readonly LabSummary[] }) {
  const openLabId = useStore(labStore, (state) => state.id)
  return (
    <ul className="lab-cards">
      {labs.map((lab) => (
        <li key={lab.id}>
          <a
            href={formatLabUrlHash({ lab: lab.id })}
            title={lab.summary}
            className={lab.progress}
            {...(lab.id === openLabId ? { 'aria-current': 'page' as const } : {})}
          >
            <LabThumbnail lab={lab} />
            <LabProgressDot progress={lab.progress} />
            <span>{lab.title}</span>
            {lab.edited && <EditedMark lab={lab} />}
          </a>
        </li>
      ))}
    </ul>
  )
}

function EditedMark({ lab }: { lab: LabSummary }) {
  return (
    <span className="edited" title={t('catalogue.hasEditedFiles', { title: lab.title })}>
      <Icon name="pencil" size={12} />
      <span className="hidden-text">{t('catalogue.edited')}</span>
    </span>
  )
}

const getProgressLabels = (): Record<LabProgress, string> => ({
  new: t('catalogue.notStarted'),
  opened: t('catalogue.opened'),
  run: t('catalogue.inProgress'),
  passed: t('catalogue.passed'),
})

/** Shows progress as an empty circle, a half circle, or a full circle with a check mark. */
export function LabProgressDot({ progress }: { progress: LabProgress }) {
  const done = progress === 'passed'
  const isStarted = isInProgress(progress)
  return (
    <svg
      className="dot"
      width="12"
      height="12"
      viewBox="0 0 12 12"
      role="img"
      aria-label={getProgressLabels()[progress]}
    >
      <circle
        cx="6"
        cy="6"
        r="4"
        fill={done ? 'var(--ink3)' : 'none'}
        stroke={progress === 'new' ? 'var(--line2)' : 'var(--ink2)'}
        strokeWidth="1.3"
      />
      {isStarted && <path d="M6 2a4 4 0 0 1 0 8z" fill="var(--ink2)" />}
      {done && (
        <path d="M4 6.2 5.4 7.6 8 4.6" stroke="var(--chrome)" strokeWidth="1.3" fill="none" />
      )}
    </svg>
  )
}
