import { useMemo } from 'react'
import { listSqlBlocks } from '../../../app/content/course/list-sql-blocks.ts'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import type { ReadNote } from '../../../app/progress/study/course-path.ts'
import { getCourseTitle } from '../../../resources/courses/courses.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { labStore } from '../../base/store/lab.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { GatedPart } from '../../panes/lesson/LessonText.tsx'
import { createLessonContext } from '../../panes/lesson/lesson-context.tsx'
import { extractEventLinks } from '../../panes/lesson/lesson-run-anchors.ts'
import { emptyLessonContext, type LessonContext } from '../../panes/lesson/MarkdownBlocks.tsx'
import { showLessonHeading } from '../../panes/lesson/note-navigation.ts'
import { PredictionQuestion } from '../../panes/lesson/PredictionQuestion.tsx'
import { splitLessonAtQuestions } from '../../panes/lesson/split-at-questions.ts'
import { describeMarkSource } from '../../panes/marks/mark-ranges.ts'
import { NoteLink } from '../study/NoteLink.tsx'
import { GoDeeper } from './GoDeeper.tsx'
import { GoDeeperInGuide } from './GoDeeperInGuide.tsx'
import type { DisplayedNote } from './parse-note-text.ts'
import { SqlBlock } from './SqlBlock.tsx'
import { TryEdit, TryParameter } from './TryEdit.tsx'

const TrySend = createLazyComponent(async () => (await import('./TrySend.tsx')).TrySend)

interface NoteSectionProps {
  readonly note: DisplayedNote
  readonly address: string
  readonly isCurrent: boolean
  readonly shownLink: EventLink | undefined
  /** A note of another course in which the learner has read about the same subject. */
  readonly metIn: ReadNote | undefined
  readonly onSelect: (link?: EventLink) => void
  /** Selects the note, and resolves when its lab is open. */
  readonly onOpen: (link?: EventLink) => Promise<void>
  readonly onSetParameter: (isSet: boolean) => void
  /** Copies the current note, which `element` displays. */
  readonly onCopy: (element: Element) => void
}

/** Renders the text of a note and of its lesson. Links select the note before they act. */
function useNoteContext({ note, address, shownLink, onSelect, onOpen }: NoteSectionProps) {
  const lab = note.lesson?.lab ?? null
  const contents = useStore(labStore, (state) => (state.id === lab ? state.contents : null))
  const description = useStore(
    catalogueStore,
    ({ catalogue }) => catalogue?.labs.find(({ id }) => id === lab)?.description ?? null,
  )
  const ofLesson = useMemo(
    () => contents && createLessonContext(contents, note.source),
    [contents, note],
  )
  const context: LessonContext = {
    ...(ofLesson ?? emptyLessonContext),
    definitions: note.definitions,
    ...(note.source && { headings: note.source.headings }),
    onHeading: (id) => {
      onSelect()
      setTimeout(() =>
        openLab({ lab, layout: 'read' }).then(() => showLessonHeading(id), showError),
      )
    },
    sql: (block) => (
      <SqlBlock
        noteKey={address}
        scripts={listSqlBlocks([...note.blocks.slice(0, note.blocks.indexOf(block)), block])}
      />
    ),
    question: (question, inner) => (
      <PredictionQuestion
        question={question}
        description={description}
        optionSeed={note.source?.optionSeed}
        context={inner}
        openLab={() => onOpen(extractEventLinks(question.prompt).at(-1))}
      />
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
  return { context, description }
}

export function NoteSection(props: NoteSectionProps) {
  const { note, isCurrent, metIn, onSelect, onOpen, onSetParameter } = props
  const { guide, lesson, source, pairing } = note
  const { context, description } = useNoteContext(props)
  const parts = useMemo(() => splitLessonAtQuestions(note.blocks, description), [note, description])
  const [last] = note.blocks.slice(-1)
  const end = (
    <>
      {note.suggestion && (
        <TryEdit noteId={props.address} suggestion={note.suggestion} {...{ isCurrent, onOpen }} />
      )}
      {pairing?.sliderSuggestion && (
        <TryParameter
          note={note}
          suggestion={pairing.sliderSuggestion}
          isCurrent={isCurrent}
          onSet={onSetParameter}
        />
      )}
      {note.preparedInputs && (
        <TrySend note={note} prepared={note.preparedInputs} isCurrent={isCurrent} onOpen={onOpen} />
      )}
      {source && <GoDeeper note={note} lab={description} context={context} />}
      {guide && <GoDeeperInGuide {...guide} onLeave={() => onSelect()} />}
    </>
  )
  // If the note ends with its question, the experiment must still wait for the answer.
  const all =
    last && last === note.question ? [...parts, { blocks: [], after: [note.question] }] : parts
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the outline and J select a note by keyboard
    <section
      className={isCurrent ? 'course-note current' : 'course-note'}
      aria-label={note.title}
      lang="en"
      tabIndex={-1}
      {...describeMarkSource(props.address, note.title, lesson?.lab ?? guide?.guide)}
      onClick={({ target }) => (target as Element).closest('a, button') ?? onSelect()}
    >
      <h2 title={t('course.covers', { headings: note.covers.join('; ') })}>{note.title}</h2>
      {isCurrent && (
        <IconButton
          icon="copy"
          size={14}
          label={t('story.copy')}
          onClick={({ currentTarget }) => props.onCopy(currentTarget.parentElement!)}
        />
      )}
      {metIn && (
        <p className="note-reference">
          {t.rich('course.met', {
            course: getCourseTitle(metIn.address.course),
            note: () => <NoteLink note={metIn} />,
          })}
        </p>
      )}
      {all.map((part, index) => (
        <GatedPart key={index} part={part} lab={lesson?.lab ?? ''} context={context}>
          {index === all.length - 1 && end}
        </GatedPart>
      ))}
    </section>
  )
}
