import { type CSSProperties, useEffect, useRef } from 'react'
import { formatCourseUrlHash } from '../../../app/content/course/course-url.ts'
import type { CourseChapter } from '../../../app/content/course/parse-chapter.ts'
import type { CourseSummary } from '../../../app/contract/courses.ts'
import { courses, getCourseTitle } from '../../../resources/courses/courses.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { Menu, MenuRadioGroup } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'

interface CourseOutlineProps {
  readonly course: CourseSummary
  readonly chapter: CourseChapter
  readonly current: number
  readonly onSelect: (index: number) => void
}

/** A sidebar in a wide window. In a narrower one, the list of chapters is a popover. */
export function CourseOutline({ course, chapter, current, onSelect }: CourseOutlineProps) {
  const list = useRef<HTMLDivElement>(null)
  const read = course.chapters.reduce((sum, other) => sum + other.read, 0)
  const count = course.chapters.reduce((sum, other) => sum + other.sections, 0)
  const revealCurrent = () =>
    void list.current?.querySelector('button[aria-current]')?.scrollIntoView({ block: 'nearest' })
  useEffect(revealCurrent, [current])
  const renderSections = (readSections: readonly string[]) => (
    <ol className="course-sections">
      {chapter.notes.map(({ id, title }, index) => (
        <li key={id}>
          <button
            type="button"
            aria-current={index === current ? 'location' : undefined}
            onClick={() => {
              list.current?.togglePopover(false)
              onSelect(index)
            }}
          >
            <span lang="en">{title}</span>
            {readSections.includes(id) && (
              <span role="img" aria-label={t('course.read')}>
                <Icon name="check" size={14} />
              </span>
            )}
          </button>
        </li>
      ))}
    </ol>
  )
  return (
    <nav className="course-outline" aria-label={t('course.outline')}>
      <header>
        <small>{t('course.label')}</small>
        <CourseMenu course={course.id} />
        <Button
          weight="quiet"
          icon="book"
          className="course-toggle"
          popoverTarget="course-contents"
        >
          {t('course.outline')}
        </Button>
      </header>
      <div ref={list} id="course-contents" popover="auto" onToggle={revealCurrent}>
        <label>
          <progress value={read} max={count} />
          {t('course.progress', { read, count })}
        </label>
        <ol>
          {course.chapters.map((other) => (
            <li key={other.id}>
              <a
                href={formatCourseUrlHash({ course: course.id, chapter: other.id })}
                aria-current={other.id === chapter.id ? 'page' : undefined}
              >
                <span lang="en">{other.title}</span>
                <ProgressRing read={other.read} count={other.sections} />
              </a>
              {other.id === chapter.id && renderSections(other.readSections)}
            </li>
          ))}
        </ol>
      </div>
      <CourseCredit course={course.id} />
    </nav>
  )
}

function ProgressRing({ read, count }: { read: number; count: number }) {
  return (
    <i
      className="course-ring"
      role="img"
      aria-label={t('course.progress', { read, count })}
      data-started={read > 0}
      style={{ '--share': `${read / count}turn` } as CSSProperties}
    >
      {read === count && <Icon name="check" size={11} />}
    </i>
  )
}

function CourseMenu({ course }: { course: string }) {
  const trigger = (
    <button type="button" className="course-title">
      {getCourseTitle(course)} <Icon name="down" size={14} />
    </button>
  )
  return (
    <Menu trigger={trigger}>
      <MenuRadioGroup
        value={course}
        options={courses.map(({ id, shortTitle, title }) => ({
          value: id,
          label: shortTitle,
          about: title,
        }))}
        onChange={(id) => location.assign(formatCourseUrlHash({ course: id }))}
      />
    </Menu>
  )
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
