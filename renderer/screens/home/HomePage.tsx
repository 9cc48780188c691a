import { useEffect } from 'react'
import { formatCourseUrlHash } from '../../../app/content/course/course-url.ts'
import { getStudyDayEnd } from '../../../app/progress/study/spaced-repetition.ts'
import { findNextStep } from '../../../app/progress/study/study-plan.ts'
import { getCourseTitle } from '../../../resources/courses/courses.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { DueCardsSummary } from '../study/DueCardsSummary.tsx'
import { getCardsDueNow } from '../study/flashcard-store.ts'
import { MissedSubjectLink } from '../study/MissedSubjectLink.tsx'
import { useMissedSubjects } from '../study/missed-subjects.ts'
import { getCourseActiveMs, interviewPathId, useLastCourse } from '../study/next-step.ts'
import { Page } from '../study/Page.tsx'
import { SubjectPicture } from '../study/SubjectTile.tsx'
import { useSubjects } from '../study/subjects.ts'
import { CourseBanner, CourseChapters } from './CourseProgress.tsx'
import { describeResumption } from './describe-resumption.ts'
import { Introduction, NextStepBanner, PathComplete } from './HomeBanner.tsx'
import { InterviewPlan } from './InterviewPlan.tsx'
import { PathUnits } from './PathUnits.tsx'
import './home.css'

/** Shows the next step, the interview path, and what is due for review. */
export function HomePage() {
  const { subjects, steps } = useSubjects()
  const lastLab = usePreference('lastLab')
  const next = findNextStep(steps)
  // Data of earlier releases names the last lab, but has no times.
  const last =
    subjects.filter(({ activeMs }) => activeMs > 0).sort((a, b) => b.activeMs - a.activeMs)[0] ??
    subjects.find(({ id }) => id === lastLab)
  const { course, isFollowed } = useLastCourse()
  const followed = isFollowed ? course : undefined
  const followedId = followed?.id
  // The choice is saved, so that finishing one of the course's labs does not change the page.
  useEffect(() => {
    if (followedId) updatePreferences({ course: followedId })
  }, [followedId])
  const renderBanner = () => {
    if (followed) return <CourseBanner course={followed} />
    if (!next) return <PathComplete title={t('front.complete')} />
    const hasProgress =
      last || course || subjects.some((other) => other.isStarted || other.completion)
    return hasProgress ? <NextStepBanner step={next} /> : <Introduction first={next} />
  }
  const renderLastActivity = () => {
    if (course && getCourseActiveMs(course) > (last?.activeMs ?? 0)) {
      const href = formatCourseUrlHash({ course: course.id })
      return (
        !followed && (
          <LastActivity
            title={getCourseTitle(course.id)}
            href={href}
            action={t('front.continueCourse')}
          />
        )
      )
    }
    if (!last || (!followed && last.id === next?.id)) return null
    const { isFinished, ...resumption } = describeResumption(last)
    return !isFinished && <LastActivity title={last.title} href={last.href} {...resumption} />
  }
  const pathSwitch = course && (
    <Button
      weight="quiet"
      icon="compare"
      onClick={() => updatePreferences({ course: followed ? interviewPathId : course.id })}
    >
      {t(followed ? 'front.followPath' : 'front.followCourse')}
    </Button>
  )
  return (
    <Page name="front">
      {renderBanner()}
      <div className="page-columns">
        {followed ? (
          <CourseChapters course={followed}>{pathSwitch}</CourseChapters>
        ) : (
          <PathUnits steps={steps} next={next}>
            {pathSwitch}
          </PathUnits>
        )}
        <div>
          {renderLastActivity()}
          <WholeShopLink />
          {!followed && <InterviewPlan steps={steps} next={next} />}
          <ReviewBlocks />
        </div>
      </div>
    </Page>
  )
}

function LastActivity(props: { title: string; href: string; action: string; position?: string }) {
  const { title, href, action, position } = props
  return (
    <section aria-labelledby="last-activity">
      <h2 id="last-activity">{t('front.lastActivity')}</h2>
      <a className="page-link" href={href}>
        <div className="grow">
          <div className="row">
            <b className="grow">{title}</b>
            <small>{action}</small>
            <Icon name="right" size={13} />
          </div>
          {position && <p>{position}</p>}
        </div>
      </a>
    </section>
  )
}

function WholeShopLink() {
  const shop = useSubjects().subjects.find(({ id }) => id === 'reference-shop')
  if (!shop) return null
  return (
    <section aria-labelledby="whole-shop">
      <h2 id="whole-shop">{t('front.wholeShop')}</h2>
      <a className="page-link" href={shop.href}>
        <SubjectPicture subject={shop} />
        <div className="grow">
          <b>{shop.title}</b>
          <p>{t('front.wholeShopHelp')}</p>
        </div>
      </a>
    </section>
  )
}

function ReviewBlocks() {
  const missed = useMissedSubjects().slice(0, 3)
  return (
    <>
      {getCardsDueNow(null, getStudyDayEnd(Date.now())).length > 0 && (
        <section>
          <h2>{t('pages.review')}</h2>
          <DueCardsSummary weight="plain" />
        </section>
      )}
      {missed.length > 0 && (
        <section aria-labelledby="revisit-title">
          <h2 id="revisit-title">{t('review.revisit')}</h2>
          {missed.map((subject) => (
            <MissedSubjectLink key={subject.id} subject={subject} />
          ))}
        </section>
      )}
    </>
  )
}
