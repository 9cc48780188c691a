import { useEffect, useRef } from 'react'
import { demoLab } from '../../../app/note/opening-runs.ts'
import { Icon } from '../../base/controls/Icon.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore, isInProgress } from '../../base/store/catalogue.ts'
import { getLabTitle, listChaptersWithLabs } from '../../base/store/chapters.ts'
import { suggestNextLab } from '../../base/store/course-outline.ts'
import { type SavedReadingPosition, usePreference } from '../../base/store/preferences.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { LabThumbnail } from '../../panes/figure/LabThumbnail.tsx'
import { resumeLessonAt } from '../../panes/lesson/reading-position.ts'
import { NewLabButton } from '../../workspace/custom-labs/CustomLabButtons.tsx'
import { RecentRunList } from '../../workspace/run-history/PastRuns.tsx'
import { ChallengeList } from '../catalog/ChallengeList.tsx'
import { ChapterList } from '../catalog/ChapterList.tsx'
import { LabGrid } from '../catalog/LabGrid.tsx'
import { DueCardsSummary } from '../study/DueCardsSummary.tsx'
import { formatReadingUrlHash } from './reading-url.ts'
import './home.css'

// The code that renders a run is half of the bundle, so it loads lazily and the text appears first.
const DemoFigure = createLazyComponent(async () => (await import('./DemoFigure.tsx')).DemoFigure)
const StudyPaths = createLazyComponent(
  async () => (await import('../study/StudyPaths.tsx')).StudyPaths,
)

/**
 * The home page. It shows an introduction on first launch, and afterward the last lab and the
 * catalogue.
 */
export function HomePage() {
  const lastLab = usePreference('lastLab')
  if (lastLab === null) return <FirstLaunch />
  return (
    <div className="front">
      <section className="front-text scroll">
        <ContinueReading lab={lastLab} />
        <DueCardsSummary />
        <RecentRunList />
      </section>
      <section className="front-labs scroll">
        <div className="front-paths">
          <StudyPaths />
        </div>
        <Labs />
      </section>
    </div>
  )
}

/** Shows the figure of a lab and invites the user to predict how its run continues. */
function FirstLaunch() {
  return (
    <div className="front">
      <section className="front-text scroll">
        <h1>{t('front.demoQuestion')}</h1>
        <p>{t('front.demoDescription')}</p>
        <PrimaryLink href={formatLabUrlHash({ lab: demoLab })}>
          {t('front.startPrediction')}
        </PrimaryLink>
        <p className="front-about">{t('front.introduction')}</p>
        <div className="front-paths">
          <StudyPaths />
        </div>
        <Chapters />
      </section>
      <section className="front-stage" aria-label={t('front.demoLabel')}>
        <DemoFigure lab={demoLab} />
      </section>
    </div>
  )
}

function ContinueReading({ lab }: { lab: string }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const last = usePreference('lastPlace')
  const summary = catalogue?.labs.find(({ id }) => id === lab)
  const position = last?.lab === lab ? last : null
  const isDone = summary?.progress === 'passed'
  // A study path makes its own suggestion.
  const hasPath = usePreference('course') !== null
  const next = catalogue && !hasPath && suggestNextLab(catalogue, lab)
  return (
    <>
      <p className="eyebrow">{isDone ? t('front.lastCompleted') : t('front.lastRead')}</p>
      <h1>{getLabTitle(catalogue, lab)}</h1>
      {summary && !summary.own && <LabThumbnail lab={summary} />}
      {position?.words ? (
        <blockquote className="last-place">{position.words}</blockquote>
      ) : (
        summary && <p>{summary.summary}</p>
      )}
      <PrimaryLink
        href={formatReadingUrlHash(lab, position?.address)}
        onClick={() => position && resumeLessonAt(lab, position.moment)}
      >
        {t('front.continueReading')}
      </PrimaryLink>
      {position && <span className="last-moment num">{formatPosition(position)}</span>}
      {next && (
        <p className="next-lab">
          {isDone ? t('front.next') : t('front.orStart')}:{' '}
          <a href={formatLabUrlHash({ lab: next.id })} title={next.summary}>
            {next.title}
          </a>
        </p>
      )}
    </>
  )
}

/** Formats a position such as `Moment 3 of 14 · 0.937 s`, omitting unknown parts. */
function formatPosition({ moment, moments, instant }: SavedReadingPosition): string {
  const at = moments && t('note.stepLabel', { at: moment + 1, count: moments })
  return [at, instant].filter(Boolean).join(' · ')
}

/** The primary link. It takes the focus, so that Enter follows it. */
function PrimaryLink(props: { href: string; onClick?: () => void; children: string }) {
  const { href, onClick, children } = props
  const link = useRef<HTMLAnchorElement>(null)
  useEffect(() => link.current?.focus(), [])
  return (
    <a
      ref={link}
      className="begin"
      href={href}
      onClick={onClick}
      aria-label={children}
      data-keys="↵"
    >
      <Icon name="play" />
      {children}
    </a>
  )
}

/** The overview of the chapters on first launch. */
function Chapters() {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const chapters = catalogue ? listChaptersWithLabs(catalogue) : []
  const count = chapters.reduce((sum, { labs }) => sum + labs.length, 0)
  return (
    <>
      <header>
        <h2>
          {count > 0
            ? t('front.labsInChapters', { count, chapters: chapters.length })
            : t('front.labs')}
        </h2>
        <NewLabButton />
      </header>
      <ChapterList />
      <ChallengeList />
    </>
  )
}

function Labs() {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const labs = catalogue ? listChaptersWithLabs(catalogue).flatMap((chapter) => chapter.labs) : []
  const done = labs.filter(({ progress }) => progress === 'passed').length
  const begun = labs.filter(({ progress }) => isInProgress(progress)).length
  const progressLabels = [
    done > 0 && t('front.done', { done }),
    begun > 0 && t('front.inProgress', { begun }),
  ].filter(Boolean)
  return (
    <>
      <header>
        <h2>{labs.length > 0 ? t('front.labCount', { count: labs.length }) : t('front.labs')}</h2>
        <span className="dim">{progressLabels.join(', ')}</span>
        <NewLabButton />
      </header>
      <LabGrid />
      <ChallengeList />
    </>
  )
}
