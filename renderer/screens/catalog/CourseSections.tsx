import { useMemo } from 'react'
import type { SourceCourse } from '../../../patterns/courses.ts'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalogue.ts'
import {
  buildCourseOutlineTree,
  type CourseOutlineLab,
  type CourseOutlineNode,
} from '../../base/store/course-outline.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { LabProgressDot } from './LabGrid.tsx'
import './course-outline.css'

/** Shows a course's outline with the labs that cover each section. */
export function CourseSections({ course }: { course: SourceCourse }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const parts = useMemo(
    () => buildCourseOutlineTree(course.outline, catalogue),
    [course, catalogue],
  )
  return (
    <section className="outline" aria-label={t('catalogue.courseOutline')}>
      <p className="dim">{t('catalogue.outlineHelp')}</p>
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
          <span key={id} className="dim" title={t('catalogue.labUnavailable')}>
            {id.replaceAll('-', ' ')}
          </span>
        ),
      )}
    </span>
  )
}
