import { formatCourseUrlHash } from '../../../app/content/course/course-url.ts'
import type { CourseSummary } from '../../../app/contract/courses.ts'
import { courses, getCourseTitle } from '../../../resources/courses/courses.ts'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { OutlineContent, OutlineItem } from '../read/Outline.tsx'
import { LevelMark } from '../study/ProgressMark.tsx'
import { findSubjectOfNote, useSubjects } from '../study/subjects.ts'

/** Lists the chapters of a course, and the notes of the open one. */
export function useCourseOutline(
  course: CourseSummary,
  chapter: string,
  /** The index of the selected note. */
  current: number,
  onSelect: (index: number | 'practice') => void,
  hasPractice: boolean,
): OutlineContent {
  const { subjects } = useSubjects()
  const listNotes = ({ notes, readSections }: CourseSummary['chapters'][number]): OutlineItem[] => [
    ...notes.map(({ id, title, subject }, index) => {
      const level = findSubjectOfNote(subject, subjects)?.levels.at(-1) ?? 'read'
      // Several notes can share a subject, so "read" refers to the note itself.
      const own = readSections.includes(id) ? 'read' : 'new'
      return {
        key: id,
        // The mark of a practiced subject does not show which of its notes remain.
        label: level !== 'read' && own === 'new' ? t('levels.unreadNote', { title }) : title,
        lead: <LevelMark level={level === 'read' ? own : level} isLabeled />,
        target: () => onSelect(index),
        isCurrent: index === current,
      }
    }),
    ...(hasPractice
      ? [
          {
            key: '/practice',
            label: t('course.practice'),
            lead: <Icon name="pencil" size={14} />,
            target: () => onSelect('practice'),
          },
        ]
      : []),
  ]
  const items = course.chapters.map((other, index) => ({
    key: other.id,
    label: other.title,
    lead:
      other.read === other.sections && other.id !== chapter ? (
        <LevelMark level="read" isLabeled />
      ) : (
        index + 1
      ),
    target: formatCourseUrlHash({ course: course.id, chapter: other.id }),
    ...(other.id === chapter && { isCurrent: true, children: listNotes(other) }),
  }))
  return { title: getCourseTitle(course.id), items }
}

export function CourseCredit({ course }: { course: string }) {
  const { title, author, link } = courses.find(({ id }) => id === course) ?? {}
  const source = () => (
    <a href={link} target="_blank" rel="noreferrer" lang="en">
      {title}
    </a>
  )
  return (
    <p className="course-credit">{t.rich('course.credit', { source, author: author ?? 'none' })}</p>
  )
}
