import { useEffect } from 'react'
import { findNextStep } from '../../../app/study/study-progress.ts'
import { languageStore } from '../../base/i18n/languages.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { usePreference } from '../../base/store/preferences.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { useStore } from '../../create-store.ts'
import { NextExercise } from '../../panes/lesson/NextExercise.tsx'
import { formatReviewUrlHash } from './review-url.ts'
import { useStudyPaths } from './study-path-list.ts'
import { WorkedThroughSwitch } from './WorkedThroughSwitch.tsx'
import { markLabWorkedThrough, useWorkedThroughLabs } from './worked-through.ts'
import './study-paths.css'

/** The open lab's own first runs have finished by then. */
const prepareAfterMs = 3_000

/** Lets the first figure of the next lab appear quickly. */
function usePreparedLab(lab: string | undefined): void {
  useEffect(() => {
    if (lab === undefined) return
    const prepare = () =>
      getRpcClient()
        .prepareLab({ lab })
        .catch(() => {})
    const timer = setTimeout(prepare, prepareAfterMs)
    return () => clearTimeout(timer)
  }, [lab])
}

/** Ends a lesson with an exercise, the failure search, and the next lab of the study path. */
export function LessonEnd({ lab }: { lab: string }) {
  const language = useStore(languageStore, (state) => state.language)
  const chosenId = usePreference('course')
  // A custom lab belongs to no study path.
  const isCustom = useStore(labStore, ({ contents }) => contents?.summary.own === true)
  const path = useStudyPaths()?.find(({ id }) => id === chosenId && !isCustom)
  const workedThrough = useWorkedThroughLabs()
  const next = path && findNextStep(path.steps, workedThrough, lab)
  usePreparedLab(next?.lab?.id)
  const done = path?.labs.filter(({ id }) => workedThrough.has(id)).length ?? 0
  const isDone = workedThrough.has(lab)
  return (
    <section className="lesson-end" lang={language} aria-label={t('paths.nextSteps')}>
      <NextExercise />
      <p className="failure-search">
        {t('paths.failureSearch')}{' '}
        <button type="button" onClick={() => windowViewStore.set({ dialog: 'search' })}>
          {t('search.title')}
        </button>
      </p>
      <WorkedThroughSwitch />
      {path && (
        <p>
          <b>{path.title}:</b> {t('paths.progress', { done, count: path.labs.length })}
        </p>
      )}
      <p className="path-actions">
        {next && (
          <a
            className="btn primary"
            href={formatLabUrlHash({ lab: next.id })}
            onClick={() => isDone || markLabWorkedThrough(lab, true)}
          >
            {isDone
              ? t('paths.continueWith', { title: next.title })
              : t('paths.finishAndContinue', { title: next.title })}
          </a>
        )}
        {path && !next ? (
          <a className="btn" href={formatReviewUrlHash({ path: path.id })}>
            {t('paths.reviewPath')}
          </a>
        ) : (
          <a className="btn" href={formatReviewUrlHash({ labs: [lab] })}>
            {t('paths.reviewLab')}
          </a>
        )}
        {!path && !isCustom && (
          <a className="btn" href="#/">
            {t('paths.choose')}
          </a>
        )}
      </p>
    </section>
  )
}
