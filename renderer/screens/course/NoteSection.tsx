import type { MouseEvent } from 'react'
import { formatGuideUrlHash } from '../../../app/content/guide/guide-url.ts'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { InlineRunMeasurement } from '../../panes/lesson/InlineRunMeasurement.tsx'
import {
  emptyLessonContext,
  type LessonContext,
  MarkdownBlocks,
} from '../../panes/lesson/MarkdownBlocks.tsx'
import { openNoteInLesson } from './lesson-places.ts'
import type { DisplayedNote } from './parse-note-text.ts'
import { TryEdit } from './TryEdit.tsx'

interface NoteSectionProps {
  readonly note: DisplayedNote
  readonly isCurrent: boolean
  readonly shownLink: EventLink | undefined
  readonly onSelect: (link?: EventLink) => void
  readonly onShowEdit: (appliesEdit: boolean) => void
}

export function NoteSection({
  note,
  isCurrent,
  shownLink,
  onSelect,
  onShowEdit,
}: NoteSectionProps) {
  const { guide, lesson } = note
  const lab = lesson?.lab ?? null
  const suggestion = note.pairing?.edit ?? note.pairing?.sliderSuggestion
  const contents = useStore(labStore, (state) => (state.id === lab ? state.contents : null))
  const context: LessonContext = {
    ...emptyLessonContext,
    number: (part, renderAfter) =>
      contents ? (
        <InlineRunMeasurement part={part} renderAfter={renderAfter} contents={contents} />
      ) : (
        emptyLessonContext.number(part, renderAfter)
      ),
    renderEventLink: (link, children) => (
      <a
        className="instant"
        href={formatLabUrlHash({ lab, ...link.run })}
        aria-current={link === shownLink ? 'location' : undefined}
        onClick={(click) => {
          click.preventDefault()
          onSelect(link)
        }}
      >
        {children}
      </a>
    ),
  }
  const readMore = (click: MouseEvent) => {
    // Selecting the note first makes the breadcrumb return to it.
    onSelect()
    if (lab === null) return
    click.preventDefault()
    setTimeout(() => void openNoteInLesson(note, lab).catch(showError))
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the outline and J select a note by keyboard
    <section
      className={isCurrent ? 'course-note current' : 'course-note'}
      aria-label={note.title}
      tabIndex={-1}
      onClick={({ target }) => (target as Element).closest('a, button') ?? onSelect()}
    >
      <div lang="en">
        <h2 title={t('course.covers', { headings: note.covers.join('; ') })}>{note.title}</h2>
        <MarkdownBlocks blocks={note.blocks} context={context} />
      </div>
      {suggestion && <TryEdit note={note} suggestion={suggestion} onShow={onShowEdit} />}
      {(guide || lesson) && (
        <a href={guide ? formatGuideUrlHash(guide) : formatLabUrlHash({ lab })} onClick={readMore}>
          {t(guide ? 'course.readGuide' : 'course.readLesson')}
          <Icon name="right" size={14} />
        </a>
      )}
    </section>
  )
}
