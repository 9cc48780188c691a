import { useEffect, useMemo, useRef, useState } from 'react'
import { formatCourseUrlHash, parseCourseUrlHash } from '../../../app/content/course/course-url.ts'
import type { CourseChapter } from '../../../app/content/course/parse-chapter.ts'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import type { CourseSummary } from '../../../app/contract/courses.ts'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { ErrorBoundary } from '../../base/controls/ErrorBoundary.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { editorPositionStore } from '../../base/store/editor-position.ts'
import { sdkReferenceStore } from '../../base/store/sdk-reference.ts'
import { useStore } from '../../create-store.ts'
import { CourseCredit, CourseOutline } from './CourseOutline.tsx'
import { saveCourseProgress } from './course-progress.ts'
import { NoteSection } from './NoteSection.tsx'
import { NoteStage } from './NoteStage.tsx'
import { type NoteCue, useNoteRun } from './note-run.ts'
import { chosenTabStore } from './note-tabs.ts'
import { parseNoteText } from './parse-note-text.ts'
import { useNoteScroll } from './use-note-scroll.ts'

const Reference = createLazyComponent(
  async () => (await import('../../panes/sdk-reference/SdkReferencePane.tsx')).SdkReferencePane,
)

interface ChapterReaderProps {
  readonly course: CourseSummary
  readonly chapter: CourseChapter
  /** The note at which the chapter opens. */
  readonly section: string | undefined
}

/** The outline, the notes of one chapter, and the run or worksheet of the selected note. */
export function ChapterReader({ course, chapter, section }: ChapterReaderProps) {
  const notes = useMemo(() => chapter.notes.map(parseNoteText), [chapter])
  const [current, setCurrent] = useState(Math.max(0, notes.map(({ id }) => id).indexOf(section!)))
  const note = notes[current]!
  const [cue, setCue] = useState<NoteCue>({ note })
  const area = useRef<HTMLElement>(null)
  const showsReference = useStore(sdkReferenceStore, ({ request }) => request !== null)
  const showsTrace = useStore(chosenTabStore, ({ tab }) => tab === 'trace')
  const place = { course: course.id, chapter: chapter.id }
  const position = course.chapters.findIndex(({ id }) => id === chapter.id)
  const next = course.chapters[position + 1]
  const nextHash = next ? formatCourseUrlHash({ ...place, chapter: next.id }) : '#/'

  const markRead = (until: number) => {
    for (const { id } of notes.slice(current, until))
      if (!course.chapters[position]!.readSections.includes(id))
        saveCourseProgress({ kind: 'read', ...place, section: id })
  }
  const holdNote = useNoteScroll(area, current, (index, isJump, isCurrentVisible) => {
    // Scrolling must not take away the code that the learner is changing.
    if ((editorPositionStore.get().focused || cue.appliesEdit) && isCurrentVisible) return
    markRead(isJump ? current + 1 : index)
    setCurrent(index)
    setCue({ note: notes[index]! })
  })
  const select = (index: number, scrolls: boolean, link?: EventLink) => {
    const chosen = notes[index]
    if (chosen === undefined) return
    if (index === current + 1) markRead(index)
    holdNote(index, scrolls)
    setCurrent(index)
    if (link !== undefined || chosen !== cue.note) setCue({ note: chosen, link })
  }
  const readOn = () => {
    markRead(current + 1)
    if (current + 1 < notes.length) select(current + 1, true)
    else if (next) location.hash = nextHash
  }
  useCommandHandlers({
    'next-step': readOn,
    'previous-step': () => select(current - 1, true),
    'follow-text': () => setCue({ note }),
  })
  const isReady = useNoteRun(cue)
  useEffect(() => holdNote(current, true), [])
  useEffect(() => {
    if (parseCourseUrlHash(location.hash) === null) return
    history.replaceState(null, '', formatCourseUrlHash({ ...place, section: note.id }))
    saveCourseProgress({ kind: 'position', ...place, section: note.id })
  }, [note])

  return (
    <div className="course-page">
      <CourseOutline
        course={course}
        chapter={chapter}
        current={current}
        onSelect={(index) => select(index, true)}
      />
      <div className="course-notes note-place" data-pane="note">
        <article
          ref={area}
          className="scroll lesson"
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
          tabIndex={0}
          inert={showsReference}
          aria-label={t('course.notes')}
        >
          <div className="prose">
            <p className="eyebrow">
              {t('course.chapter', { number: position + 1, count: course.chapters.length })}
            </p>
            <h1 lang="en">{chapter.title}</h1>
            {notes.map((other, index) => (
              <NoteSection
                key={other.id}
                note={other}
                isCurrent={index === current}
                shownLink={cue.link ?? (showsTrace ? undefined : cue.note.links[0])}
                onSelect={(link) => select(index, false, link)}
                onShowEdit={(appliesEdit) => {
                  select(index, false)
                  setCue({ note: other, appliesEdit })
                }}
              />
            ))}
            <a className="btn primary" href={nextHash} onClick={() => markRead(notes.length)}>
              {next ? t('course.next', { title: next.title }) : t('course.finish')}
            </a>
            <CourseCredit course={course.id} />
          </div>
        </article>
        {showsReference && <Reference />}
      </div>
      <div className="course-stage">
        <ErrorBoundary name={t('app.simulationViewName')} resetKey={cue.note}>
          <NoteStage cue={cue} isReady={isReady} />
        </ErrorBoundary>
      </div>
    </div>
  )
}
