/** The parts of the home page for a learner who follows a course instead of the interview path. */
import type { ReactNode } from 'react'
import { formatCourseUrlHash } from '../../../app/content/course/course-url.ts'
import type { CourseSummary } from '../../../app/contract/courses.ts'
import { getCourseTitle } from '../../../resources/courses/courses.ts'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { Banner, PathComplete, PrimaryLink } from './HomeBanner.tsx'

export function CourseBanner({ course: { id, chapters, position } }: { course: CourseSummary }) {
  const unread = chapters.filter(({ read, sections }) => read < sections)
  const current = unread.find((chapter) => chapter.id === position?.chapter)
  const chapter = current ?? unread[0]
  if (chapter === undefined) return <PathComplete title={t('front.courseComplete')} />
  const { title, read, sections } = chapter
  return (
    <Banner
      context={getCourseTitle(id)}
      title={title}
      text={t('front.sectionsRead', { read, sections })}
    >
      <PrimaryLink
        href={formatCourseUrlHash({ course: id, ...(!current && { chapter: chapter.id }) })}
      >
        {t('front.continueCourse')}
      </PrimaryLink>
    </Banner>
  )
}

export function CourseChapters({
  course,
  children,
}: {
  course: CourseSummary
  children: ReactNode
}) {
  return (
    <section className="path-units" aria-labelledby="path-title">
      <header className="section-heading">
        <h2 id="path-title" className="grow" lang="en">
          {getCourseTitle(course.id)}
        </h2>
        {children}
      </header>
      {course.chapters.map(({ id, title, read, sections }, index) => (
        <a
          key={id}
          className="unit-row course-row"
          href={formatCourseUrlHash({ course: course.id, chapter: id })}
        >
          <small>{index + 1}</small>
          <span lang="en">{title}</span>
          <span />
          <progress value={read} max={sections} aria-hidden="true" />
          <small>
            {read === sections ? t('paths.done') : t('front.sectionsRead', { read, sections })}
          </small>
          <Icon name="right" size={13} />
        </a>
      ))}
    </section>
  )
}
