import { useEffect } from 'react'
import { findNextStep } from '../../../app/progress/study/study-plan.ts'
import { languageStore } from '../../base/i18n/languages.ts'
import { t } from '../../base/i18n/translate.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { useStore } from '../../create-store.ts'
import { prepareLab } from '../../workspace/run-history/prepare-run.ts'
import { LessonNextStep } from './LessonNextStep.tsx'
import { formatReviewUrlHash } from './review-url.ts'
import { useSubjects } from './subjects.ts'
import { WorkedThroughSwitch } from './WorkedThroughSwitch.tsx'

/** The open lab's own first runs have finished by then. */
const prepareAfterMs = 3_000

/** Lets the first figure of the next lab appear quickly. */
function usePreparedLab(lab: string | undefined): void {
  useEffect(() => {
    if (lab === undefined) return
    const timer = setTimeout(() => prepareLab(lab), prepareAfterMs)
    return () => clearTimeout(timer)
  }, [lab])
}

/** Ends a lesson with the next step, the failure search, and the lab's review sheet. */
export function LessonEnd({ lab }: { lab: string }) {
  const language = useStore(languageStore, (state) => state.language)
  usePreparedLab(findNextStep(useSubjects().steps, lab)?.lab?.id)
  return (
    <section className="lesson-end" lang={language} aria-label={t('paths.nextSteps')}>
      <LessonNextStep lab={lab} />
      <p className="failure-search">
        {t('paths.failureSearch')}{' '}
        <button type="button" onClick={() => windowViewStore.set({ dialog: 'search' })}>
          {t('search.title')}
        </button>
      </p>
      <WorkedThroughSwitch />
      <p>
        <a href={formatReviewUrlHash({ labs: [lab] })}>{t('paths.reviewLab')}</a>
      </p>
    </section>
  )
}
