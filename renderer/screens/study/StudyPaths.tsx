import { Fragment, useEffect, useId, useRef } from 'react'
import {
  findNextStep,
  getStepCompletion,
  lessonWordsPerMinute,
  minutesPerExercise,
  minutesPerInterviewLab,
  summarizeProgress,
} from '../../../app/study/study-progress.ts'
import { runCommand } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { CourseSections } from '../catalog/CourseSections.tsx'
import { LabProgressDot } from '../catalog/LabGrid.tsx'
import { formatReviewUrlHash } from './review-url.ts'
import { type PathStep, type StudyPath, useStudyPaths } from './study-path-list.ts'
import { useWorkedThroughLabs } from './worked-through.ts'
import './study-paths.css'

/** Shows the chosen study path, or the list of paths if none is chosen. */
export function StudyPaths() {
  const paths = useStudyPaths()
  const chosenId = usePreference('course')
  const section = useRef<HTMLElement>(null)
  const previousId = useRef(chosenId)
  // The button that changes the path unmounts, so the focus moves to the new heading.
  useEffect(() => {
    if (previousId.current !== chosenId) section.current?.querySelector('h2')?.focus()
    previousId.current = chosenId
  }, [chosenId])
  const chosen = paths?.find(({ id }) => id === chosenId)
  return (
    <section ref={section} className="study-paths" aria-labelledby="study-paths-title">
      {chosen ? <ChosenPath path={chosen} /> : <PathList paths={paths ?? []} />}
    </section>
  )
}

/** Rounds an estimate to five minutes, to half an hour from one hour, or to an hour from five. */
function formatStudyTime(minutes: number): string {
  if (minutes < 60) return t('paths.minutes', { minutes: Math.round(minutes / 5) * 5 })
  const step = minutes < 300 ? 0.5 : 1
  return t('paths.hours', { hours: Math.round(minutes / 60 / step) * step })
}

function describeSource({ course }: StudyPath): string {
  if (!course) return t('paths.interviewSource')
  if (course.author) return t('paths.courseBy', { author: course.author })
  return course.link?.includes('udemy.com') ? t('paths.udemyCourse') : t('paths.course')
}

const listCoreSteps = ({ groups }: StudyPath): readonly PathStep[] =>
  groups.flatMap(({ steps, isBeyondCore }) => (isBeyondCore ? [] : steps))

const formatTotalTime = (steps: readonly PathStep[]): string =>
  formatStudyTime(steps.reduce((sum, { minutes }) => sum + minutes, 0))

function PathList({ paths }: { paths: readonly StudyPath[] }) {
  const workedThrough = useWorkedThroughLabs()
  const interview = paths.find(({ course }) => !course)
  const coursePaths = paths.filter(({ course }) => course)
  return (
    <>
      <header>
        <h2 id="study-paths-title" tabIndex={-1}>
          {t('paths.title')}
        </h2>
        <a href={formatReviewUrlHash()}>{t('paths.openReview')}</a>
      </header>
      {interview && (
        <div className="path-list">
          <PathButton path={interview}>
            {t('paths.planTimes', {
              core: formatTotalTime(listCoreSteps(interview)),
              full: formatTotalTime(interview.steps),
            })}
          </PathButton>
          <details>
            <summary>
              <span className="path-name">
                <b>{t('paths.followCourse')}</b>{' '}
                <small>{t('paths.courseCount', { count: coursePaths.length })}</small>
              </span>
              <Icon name="right" size={12} />
            </summary>
            {coursePaths.map((path) => {
              const { doneLabs: done, labs: count } = summarizeProgress(path.steps, workedThrough)
              return (
                <PathButton key={path.id} path={path}>
                  {[
                    describeSource(path),
                    t('paths.size', { done, count, time: formatTotalTime(path.steps) }),
                  ].join(' · ')}
                </PathButton>
              )
            })}
          </details>
        </div>
      )}
    </>
  )
}

function PathButton({ path, children }: { path: StudyPath; children: string }) {
  return (
    <button type="button" onClick={() => updatePreferences({ course: path.id })}>
      <span className="path-name">
        <b>{path.title}</b> <small>{children}</small>
      </span>
      <Icon name="right" size={12} />
    </button>
  )
}

function ChosenPath({ path }: { path: StudyPath }) {
  const workedThrough = useWorkedThroughLabs()
  const next = findNextStep(path.steps, workedThrough)
  const isNew = next === path.steps[0] && next?.lab?.progress === 'new'
  const firstBeyondCore = path.groups.find(({ isBeyondCore }) => isBeyondCore)
  return (
    <>
      <header>
        <h2 id="study-paths-title" tabIndex={-1}>
          {path.title}
        </h2>
        <Button onClick={() => runCommand('catalogue')}>{t('paths.allLabs')}</Button>
        <Button onClick={() => updatePreferences({ course: null })}>{t('paths.change')}</Button>
      </header>
      <p className="dim">
        {path.course?.link ? (
          <a href={path.course.link} target="_blank" rel="noreferrer">
            {describeSource(path)}
          </a>
        ) : (
          describeSource(path)
        )}
      </p>
      <div className="path-plans">
        {firstBeyondCore && <Plan title={t('paths.corePlan')} steps={listCoreSteps(path)} />}
        <Plan title={path.course ? t('paths.course') : t('paths.fullPlan')} steps={path.steps} />
      </div>
      <p className="path-actions">
        {next && (
          <a className="btn primary" href={formatLabUrlHash({ lab: next.id })}>
            {t(isNew ? 'paths.startWith' : 'paths.continueWith', { title: next.title })}
          </a>
        )}
        <a className="btn" href={formatReviewUrlHash({ path: path.id })}>
          {t('paths.reviewPath')}
        </a>
      </p>
      <details className="path-sections">
        <summary>{t('paths.methodTitle')}</summary>
        <p className="dim">
          {t('paths.method')}{' '}
          {path.course
            ? t('paths.courseMethod', { words: lessonWordsPerMinute, minutes: minutesPerExercise })
            : t('paths.interviewMethod', { minutes: minutesPerInterviewLab })}
        </p>
      </details>
      {path.course && (
        <details className="path-sections">
          <summary>{t('paths.courseSections')}</summary>
          <CourseSections course={path.course} />
        </details>
      )}
      {path.groups.map((group, index) => (
        <Fragment key={index}>
          {group === firstBeyondCore && <p className="path-core-end">{t('paths.coreEnd')}</p>}
          <Group {...group} next={next} />
        </Fragment>
      ))}
    </>
  )
}

function Plan({ title, steps }: { title: string; steps: readonly PathStep[] }) {
  const progress = summarizeProgress(steps, useWorkedThroughLabs())
  const { labs, doneLabs, stages, passedStages, remainingMinutes } = progress
  const titleId = useId()
  return (
    <div>
      <b id={titleId}>{title}</b>
      <small>
        {remainingMinutes === 0
          ? t('paths.complete')
          : t('paths.remaining', { time: formatStudyTime(remainingMinutes) })}
      </small>
      <progress value={doneLabs + passedStages} max={labs + stages} aria-labelledby={titleId} />
      <small>{t('paths.planProgress', { labs, doneLabs, stages, passedStages })}</small>
    </div>
  )
}

/** Only the group with the next step starts open, so that the whole path fits on a screen. */
function Group(props: StudyPath['groups'][number] & { next: PathStep | undefined }) {
  const { title, steps, next } = props
  const workedThrough = useWorkedThroughLabs()
  const done = steps.filter((step) => getStepCompletion(step, workedThrough) === 1).length
  return (
    <details className="path-group" open={steps.some((step) => step === next)}>
      <summary>
        <Icon name="right" size={12} />
        <h3 lang="en">{title}</h3>
        <small className="num">
          {t('paths.groupSize', { done, count: steps.length, time: formatTotalTime(steps) })}
        </small>
      </summary>
      <ol>
        {steps.map((step) => (
          <Step key={step.title} step={step} isNext={step === next} />
        ))}
      </ol>
    </details>
  )
}

function Step({ step, isNext }: { step: PathStep; isNext: boolean }) {
  const { id, title, reason, minutes, lab, stages, extension } = step
  const completion = getStepCompletion(step, useWorkedThroughLabs())
  return (
    <li aria-current={isNext ? 'step' : undefined}>
      {completion === 1 ? (
        <Icon name="check" size={12} />
      ) : (
        <LabProgressDot progress={lab?.progress ?? (completion > 0 ? 'run' : 'new')} />
      )}
      <span>
        <a href={formatLabUrlHash({ lab: id })} lang={lab && 'en'}>
          {title}
        </a>{' '}
        <small>
          {stages
            ? t('paths.stageProgress', { passed: stages.passed, count: stages.count })
            : completion === 1 && t('paths.workedThrough')}
        </small>
      </span>
      <small className="num">{t('paths.estimate', { time: formatStudyTime(minutes) })}</small>
      <p lang="en">{reason}</p>
      {extension && (
        <p>
          {t('paths.extension')}{' '}
          <a href={formatLabUrlHash({ lab: id, exercise: extension.id })} lang="en">
            {extension.title}
          </a>
        </p>
      )}
    </li>
  )
}
