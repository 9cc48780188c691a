import { useEffect, useId, useRef } from 'react'
import { countDaysUntil, getStudyDayEnd } from '../../../app/progress/study/spaced-repetition.ts'
import {
  isStepDone,
  maxDailyMinutes,
  planDay,
  sumRemainingMinutes,
} from '../../../app/progress/study/study-plan.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { ProgressMark } from '../study/ProgressMark.tsx'
import { formatReviewUrlHash } from '../study/review-url.ts'
import { formatStatus, formatStudyTime, formatSubjectTitle } from '../study/subject-labels.ts'
import type { PathStep } from '../study/subjects.ts'
import { useDueCards } from '../study/use-due-cards.ts'

interface PlanProps {
  readonly steps: readonly PathStep[]
}

const readDate = ({ validity, value }: HTMLInputElement): string | null =>
  (validity.valid && value) || null

/** Takes the date of an interview, and then lists today's steps. */
export function InterviewPlan(props: PlanProps) {
  // This also renders the plan again when a new day begins.
  useDueCards()
  const date = usePreference('interviewDate')
  const days = countDaysUntil(date, Date.now())
  const isAhead = days !== null && days >= 0
  const input = useRef<HTMLInputElement>(null)
  const id = useId()
  // The field is uncontrolled, because an unfinished date has no value.
  useEffect(() => {
    if (readDate(input.current!) !== date) input.current!.value = date ?? ''
  }, [date])
  const clear = (): void => {
    updatePreferences({ interviewDate: null })
    input.current!.focus()
  }
  return (
    <section className="interview-plan" aria-labelledby="today-title">
      <header className="section-heading">
        <h2 id="today-title" className="grow">
          {t(isAhead ? 'today.title' : 'today.invitation')}
        </h2>
        <small role="status">
          {days !== null && (isAhead ? t('today.daysLeft', { days }) : t('today.passed'))}
        </small>
      </header>
      <div className="page-note row">
        <label className="grow" htmlFor={id}>
          {t('today.date')}
        </label>
        {date !== null && (
          <IconButton icon="cross" size={12} label={t('today.clear')} onClick={clear} />
        )}
        <input
          ref={input}
          id={id}
          type="date"
          className="field"
          min="2000-01-01"
          max="2999-12-31"
          defaultValue={date ?? ''}
          onChange={({ target }) => updatePreferences({ interviewDate: readDate(target) })}
        />
      </div>
      {isAhead && <Today {...props} days={days} />}
    </section>
  )
}

/** Returns the keys of the steps that were done when today's plan was first shown. */
function useStepsDoneEarlier(steps: readonly PathStep[]): readonly string[] {
  const saved = usePreference('studyDay')
  const endMs = getStudyDayEnd(Date.now())
  const isCurrent = saved?.endMs === endMs
  const doneEarlier = isCurrent ? saved.doneEarlier : steps.filter(isStepDone).map(({ key }) => key)
  useEffect(() => {
    if (!isCurrent) updatePreferences({ studyDay: { endMs, doneEarlier } })
  })
  return doneEarlier
}

function Today({ steps, days }: PlanProps & { days: number }) {
  const today = planDay(steps, useStepsDoneEarlier(steps), days)
  const minutes = sumRemainingMinutes(today.steps)
  return (
    <>
      {!today.fits && <p>{t('today.tooShort', { time: formatStudyTime(maxDailyMinutes) })}</p>}
      <ul>
        {today.steps.map((step) => (
          <li key={step.key}>
            <a className="row" href={step.href}>
              <ProgressMark subject={step} />
              <span className="grow">{formatSubjectTitle(step)}</span>
              <small>
                {isStepDone(step)
                  ? formatStatus(step)
                  : formatStudyTime(sumRemainingMinutes([step]))}
              </small>
            </a>
          </li>
        ))}
      </ul>
      {today.steps.length > 0 && (
        <p>
          {minutes > 0 ? t('today.remaining', { time: formatStudyTime(minutes) }) : t('today.done')}
        </p>
      )}
      {(days <= 1 || today.steps.length === 0) && (
        <p>
          <a href={formatReviewUrlHash()}>{t('today.readSheet')}</a>
        </p>
      )}
    </>
  )
}
