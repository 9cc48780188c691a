import { useMemo } from 'react'
import { courses, type SourceCourse } from '../../patterns/courses.ts'
import { SegmentedControl } from '../controls/SegmentedControl.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { catalogueStore } from '../store/lab.ts'
import { updatePreferences, usePreference } from '../store/preferences.ts'
import { formatLabUrlHash } from '../store/url-state.ts'
import {
  buildCourseOutlineTree,
  type CourseOutlineLab,
  type CourseOutlineNode,
  formatCourseName,
} from './course-outline.ts'
import { LabGrid, LabProgressDot } from './LabGrid.tsx'
import './course-outline.css'

const byChapter = 'chapters'
/** A longer course ID loses its last word, so that all courses fit on one line. */
const maxIdLength = 20

/**
 * Selects the course by which labs are grouped, or grouping by chapter. Each course shows its
 * number of labs.
 */
function CourseSelector({ chosen }: { chosen: SourceCourse | undefined }) {
  const options = courses.map(({ id, title, outline }) => ({
    value: id,
    tooltip: title,
    label: (
      <>
        {formatCourseName(id.length > maxIdLength ? id.replace(/-[^-]+$/, '') : id)}{' '}
        <span className="num">{new Set(outline.flatMap(({ labs }) => labs)).size}</span>
      </>
    ),
  }))
  return (
    <div className="courses">
      <SegmentedControl
        label={t('catalogue.course')}
        value={chosen?.id ?? byChapter}
        options={[{ value: byChapter, label: t('catalogue.allCourses') }, ...options]}
        onChange={(id) => updatePreferences({ course: id === byChapter ? null : id })}
      />
    </div>
  )
}

/**
 * Shows the course selector, the selected course's outline, and all labs, with the labs of that
 * course highlighted.
 */
export function LabsByCourse() {
  const chosen = usePreference('course')
  const course = courses.find(({ id }) => id === chosen)
  const highlighted = useMemo(() => new Set(course?.outline.flatMap(({ labs }) => labs)), [course])
  return (
    <>
      <CourseSelector chosen={course} />
      {course && <Sections course={course} />}
      <LabGrid {...(course && { highlighted })} />
    </>
  )
}

function Sections({ course }: { course: SourceCourse }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const parts = useMemo(
    () => buildCourseOutlineTree(course.outline, catalogue),
    [course, catalogue],
  )
  return (
    <section className="outline" aria-label={course.title}>
      <p className="dim">
        {t('catalogue.aLineWithoutLabs', {
          course: course.title,
          author: course.author ?? '',
          hasAuthor: course.author ? 'yes' : 'no',
        })}
      </p>
      {parts.map((part) => (
        <section key={part.heading}>
          <h3>{part.heading}</h3>
          <SectionLabs labs={part.labs} />
          <Subsections subsections={part.subsections} />
        </section>
      ))}
    </section>
  )
}

function Subsections({ subsections }: { subsections: readonly CourseOutlineNode[] }) {
  if (subsections.length === 0) return null
  return (
    <ul>
      {subsections.map((part) => (
        <li key={part.heading}>
          <span className="heading">{part.heading}</span>
          <SectionLabs labs={part.labs} />
          <Subsections subsections={part.subsections} />
        </li>
      ))}
    </ul>
  )
}

function SectionLabs({ labs }: { labs: readonly CourseOutlineLab[] }) {
  if (labs.length === 0) return null
  return (
    <span className="held">
      {labs.map(({ id, summary }) =>
        summary ? (
          <a key={id} href={formatLabUrlHash({ lab: id })} title={summary.summary}>
            <LabProgressDot progress={summary.progress} />
            {summary.title}
          </a>
        ) : (
          <span key={id} className="dim" title={t('catalogue.thisLabIsNot')}>
            {id.replaceAll('-', ' ')}
          </span>
        ),
      )}
    </span>
  )
}
