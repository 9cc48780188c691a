import { formatCourseUrlHash } from '../../../app/content/course/course-url.ts'
import type { CourseSummary } from '../../../app/contract/courses.ts'
import { courses, getCourseTitle } from '../../../resources/courses/courses.ts'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { useStore } from '../../create-store.ts'
import { ProgressLegend } from '../study/ProgressMark.tsx'
import { countLevel } from '../study/subject-labels.ts'
import { findSubjectOfNote, progressLevels, type Subject, useSubjects } from '../study/subjects.ts'

/** Lists the labs and the guides that a course's notes teach. */
function listCourseSubjects({ chapters }: CourseSummary, subjects: readonly Subject[]): Subject[] {
  const notes = chapters.flatMap((chapter) => chapter.notes)
  return [...new Set(notes.flatMap(({ subject }) => findSubjectOfNote(subject, subjects) ?? []))]
}

/** Shows the courses, with the longest first, and the learner's progress in their subjects. */
export function CourseList({ showsProgress }: { showsProgress: boolean }) {
  const { subjects } = useSubjects()
  const summaries = useStore(catalogueStore, ({ catalogue }) => catalogue?.courses) ?? []
  return (
    <section className="course-list" aria-labelledby="courses-title">
      <header className="section-heading">
        <h2 id="courses-title">{t('pages.courses')}</h2>
        <small className="grow cut">{showsProgress && t('front.subjectsCount')}</small>
        {showsProgress && <ProgressLegend />}
      </header>
      {summaries
        .toSorted((a, b) => b.chapters.length - a.chapters.length)
        .map((course) => {
          const own = listCourseSubjects(course, subjects)
          const size = t(showsProgress ? 'front.chaptersRead' : 'front.courseSize', {
            read: course.chapters.filter(({ read, sections }) => read === sections).length,
            chapters: course.chapters.length,
            subjects: own.length,
          })
          return (
            <a
              key={course.id}
              className="page-link"
              href={formatCourseUrlHash({ course: course.id })}
            >
              <div className="grow">
                <b lang="en">{getCourseTitle(course.id)}</b>{' '}
                <p className="cut">
                  {showsProgress ? (
                    size
                  ) : (
                    <span lang="en">{courses.find(({ id }) => id === course.id)?.summary}</span>
                  )}
                </p>
              </div>
              {!showsProgress && <small>{size}</small>}
              {showsProgress &&
                progressLevels.map((level) => (
                  <span
                    key={level}
                    className="level-count num"
                    data-none={countLevel(own, level) === 0}
                  >
                    {countLevel(own, level)}
                    <span className="hidden-text"> {t(`levels.${level}`)} </span>
                  </span>
                ))}
              <Icon name="right" size={14} />
            </a>
          )
        })}
    </section>
  )
}
