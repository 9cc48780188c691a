import { useEffect, useRef, useState } from 'react'
import { ChapterList } from '../catalogue/ChapterList.tsx'
import { chaptersOf, titleOf } from '../catalogue/chapters.ts'
import { LabGrid } from '../catalogue/LabGrid.tsx'
import { nextLab } from '../catalogue/outline.ts'
import { Icon } from '../controls/Icon.tsx'
import { later } from '../controls/lazy-component.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { resumeAt } from '../note/reading-position.ts'
import { LastRuns } from '../run-history/PastRuns.tsx'
import { catalogueStore } from '../store/lab.ts'
import { type LastPlace, usePreference } from '../store/preferences.ts'
import { printAddress } from '../store/url-state.ts'
import { Due } from '../study/Due.tsx'
import { PlaceSketch } from './PlaceSketch.tsx'
import './front.css'

// What draws a run is half of the window's code: the words are there before it.
const LabsByCourse = later(async () => (await import('../catalogue/Outline.tsx')).LabsByCourse)
const Shop = later(async () => (await import('./Shop.tsx')).Shop)

/** Where one begins, or goes on, with all labs beside it. */
export function FrontPage() {
  const lastLab = usePreference('lastLab')
  if (lastLab === null) return <FirstStart />
  return (
    <div className="front">
      <section className="front-text scroll">
        <GoOn lab={lastLab} />
        <Due />
        <LastRuns />
      </section>
      <section className="front-labs scroll">
        <Labs />
      </section>
    </div>
  )
}

/** A shop at work, and an invitation to find what it loses. */
function FirstStart() {
  return (
    <div className="front">
      <section className="front-text scroll">
        <h1>{t('front.oneOfTheseOrders')}</h1>
        <p>{t('front.theShopBesideThis')}</p>
        <Begin href={printAddress({ lab: 'transactional-outbox' })}>
          {t('front.findTheLostOrder')}
        </Begin>
        <p className="front-about">{t('front.orreryIsAStudy')}</p>
        <Chapters />
      </section>
      <section className="front-stage" aria-label={t('front.aShopAtWork')}>
        <Shop />
      </section>
    </div>
  )
}

function GoOn({ lab }: { lab: string }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const last = usePreference('lastPlace')
  const summary = catalogue?.labs.find(({ id }) => id === lab)
  const place = last?.lab === lab ? last : null
  const isDone = summary?.progress === 'passed'
  const next = catalogue && nextLab(catalogue, lab)
  return (
    <>
      <p className="eyebrow">{isDone ? t('front.youHaveDone') : t('front.youWereReading')}</p>
      <h1>{titleOf(catalogue, lab)}</h1>
      {place?.sketch && <PlaceSketch sketch={place.sketch} />}
      {place?.words ? (
        <blockquote className="last-place">{place.words}</blockquote>
      ) : (
        summary && <p>{summary.summary}</p>
      )}
      <Begin
        href={place?.address ?? printAddress({ lab })}
        onClick={() => place && resumeAt(lab, place.moment)}
      >
        {t('front.readOn')}
      </Begin>
      {place && <span className="last-moment num">{whereIn(place)}</span>}
      {next && (
        <p className="next-lab">
          {isDone ? t('front.next') : t('front.orBegin')}:{' '}
          <a href={printAddress({ lab: next.id })} title={next.summary}>
            {next.title}
          </a>
        </p>
      )}
    </>
  )
}

/** `Moment 3 of 14 · 0.937 s`, as far as it is known. */
function whereIn({ moment, moments, instant }: LastPlace): string {
  const at = moments && t('note.momentOf', { at: moment + 1, count: moments })
  return [at, instant].filter(Boolean).join(' · ')
}

/** The one thing to do next: it has the focus, so that Enter goes on. */
function Begin(props: { href: string; onClick?: () => void; children: string }) {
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

/** At a first start: what there is to learn, at one look; all of it for who takes a course. */
function Chapters() {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const course = usePreference('course')
  const [isByCourse, setByCourse] = useState(course !== null)
  const chapters = catalogue ? chaptersOf(catalogue) : []
  const count = chapters.reduce((sum, { labs }) => sum + labs.length, 0)
  return (
    <>
      <header>
        <h2>
          {count > 0
            ? t('front.systemsInChapters', { count, chapters: chapters.length })
            : t('front.labs')}
        </h2>
      </header>
      {!isByCourse && <ChapterList />}
      <p className="by-course">
        {t('front.takingACourse')}{' '}
        <button type="button" aria-expanded={isByCourse} onClick={() => setByCourse(!isByCourse)}>
          {t('front.followItSectionBy')}
        </button>
      </p>
      {isByCourse && <LabsByCourse />}
    </>
  )
}

function Labs() {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const labs = catalogue ? chaptersOf(catalogue).flatMap((chapter) => chapter.labs) : []
  const done = labs.filter(({ progress }) => progress === 'passed').length
  const begun = labs.filter(({ progress }) => progress === 'run' || progress === 'opened').length
  const said = [
    done > 0 && t('front.done', { done }),
    begun > 0 && t('front.begun', { begun }),
  ].filter(Boolean)
  return (
    <>
      <header>
        <h2>
          {labs.length > 0 ? t('front.systemsToBreak', { count: labs.length }) : t('front.labs')}
        </h2>
        <span className="dim">{said.join(', ')}</span>
      </header>
      <LabsByCourse meanwhile={<LabGrid />} />
    </>
  )
}
