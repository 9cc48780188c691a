import { type KeyboardEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { parseCardMarkdown } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import type { StudyCard } from '../../../app/contract/study.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import { listReadNotes, teachesCard } from '../../../app/progress/study/course-path.ts'
import {
  formatReviewInterval,
  type ReviewGrade,
} from '../../../app/progress/study/spaced-repetition.ts'
import { formatKeyChord, keyPressToChord } from '../../base/commands/key-chord.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { useStore } from '../../create-store.ts'
import {
  activeCardStore,
  openFlashcard,
  revealFlashcardAnswer,
} from '../../panes/lesson/flashcard-playback.ts'
import {
  InlineMarkdown,
  type LessonContext,
  MarkdownBlocks,
} from '../../panes/lesson/MarkdownBlocks.tsx'
import { isMacOS } from '../../platform.ts'
import { draftCardEdit, isCustomCard } from './custom-cards.ts'
import {
  flashcardStore,
  getGradeLabel,
  getNextReviewIntervals,
  gradeFlashcard,
  undoChord,
  undoFlashcardGrade,
} from './flashcard-store.ts'
import { NoteLink } from './NoteLink.tsx'

const grades: readonly ReviewGrade[] = [1, 2, 3, 4]

/** A dead key and an input method begin a character, and AltGr or Option can be part of one. */
function typesCharacter(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, altKey } = event
  const isCommand = metaKey || ctrlKey || (altKey && !isMacOS)
  return /^(\S|Dead|Process)$/u.test(key) && (!isCommand || event.getModifierState('AltGraph'))
}

interface CardProps {
  readonly card: StudyCard
  readonly context: LessonContext
  readonly lab: LabDescription | null
  readonly onGraded?: () => void
  /** Undoing a rating opens the lab of its card. The default is true. */
  readonly canUndo?: boolean
  readonly children?: ReactNode
}

/** Shows a question and, once the card is turned, its answer and the grade buttons. */
export function Flashcard({ card, context, lab, onGraded, canUndo = true, children }: CardProps) {
  const [turned, setTurned] = useState(false)
  const hasRated = useStore(flashcardStore, ({ recentReviews }) => recentReviews.length > 0)
  const hasRunChanged = useStore(activeCardStore, (state) => state.hasRunChanged)
  const box = useRef<HTMLElement>(null)
  const field = useRef<HTMLTextAreaElement>(null)
  const text = useMemo(() => parseCardMarkdown(card), [card])
  // The card's shortcuts need the focus: Space turns it, and 1 to 4 grade it.
  useEffect(() => box.current?.focus(), [])
  useEffect(() => openFlashcard(text, lab, card.run), [text, lab, card])
  const turn = () => {
    if (!turned) revealFlashcardAnswer()
    setTurned(!turned)
  }
  const submitGrade = (rating: ReviewGrade) => {
    void gradeFlashcard(card, rating)
    onGraded?.()
  }
  const handleKeyDown = (event: KeyboardEvent) => {
    const chord = keyPressToChord(event, isMacOS)
    const isTyping = event.target === field.current
    if (chord === 'Mod+Enter') {
      box.current?.focus()
      turn()
    } else if (isTyping) return
    else if (chord === 'Space' && !(event.target instanceof HTMLButtonElement)) turn()
    else if (turned && /^[1-4]$/.test(chord)) submitGrade(Number(chord) as ReviewGrade)
    else if (canUndo && chord === undoChord) void undoFlashcardGrade()
    else {
      // Once the card is turned, a symbol can be a shortcut for its run.
      if (turned ? !/^(Shift\+)?[\p{L}\p{N}]$/u.test(chord) : !typesCharacter(event)) return
      // The character then arrives in the field, and not at a shortcut.
      field.current?.focus()
      event.stopPropagation()
      return
    }
    event.preventDefault()
  }
  return (
    <article
      ref={box}
      className="card"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the card's shortcuts require the focus
      tabIndex={0}
      data-chords="Space Mod+Enter Mod+Z 1 2 3 4 5 6 7 8 9 0"
      data-letter-shortcuts="off"
      onKeyDown={handleKeyDown}
      aria-label={t('study.card')}
    >
      <p className="card-question">
        <InlineMarkdown inlines={text.question} context={context} />
      </p>
      {hasRunChanged && <p className="note-reference">{t('earlierWork.cardRunChanged')}</p>}
      <textarea
        ref={field}
        rows={3}
        aria-label={t('study.answerPlaceholder')}
        placeholder={t('study.answerPlaceholder')}
      />
      {/* Screen readers announce the answer when the card is turned. */}
      <div aria-live="polite">
        {turned && <MarkdownBlocks blocks={text.answer} context={context} />}
      </div>
      {turned && <TeachingNote card={card} />}
      {turned && <GradeButtons card={card} onGrade={submitGrade} />}
      <footer>
        <Button weight={turned ? 'plain' : 'primary'} onClick={turn} aria-expanded={turned}>
          {turned ? t('study.hideAnswer') : t('study.showAnswer')} <kbd>{t('keys.space')}</kbd>
        </Button>
        {canUndo && hasRated && (
          <Button
            weight="quiet"
            tooltip={t('study.undoRating')}
            keys={formatKeyChord(undoChord, isMacOS)}
            onClick={undoFlashcardGrade}
          >
            {t('study.undo')}
          </Button>
        )}
        <span className="grow" />
        {isCustomCard(card) && (
          <Button weight="quiet" onClick={() => draftCardEdit(card)}>
            {t('study.editCard')}
          </Button>
        )}
        {children}
      </footer>
    </article>
  )
}

/** Links to the course note in which the learner read the card's answer. */
function TeachingNote({ card }: { card: StudyCard }) {
  const { courses = [], guides = [] } = useStore(catalogueStore, (state) => state.catalogue) ?? {}
  const note = listReadNotes(courses).find((other) => teachesCard(other, card, guides))
  if (note === undefined) return null
  return (
    <p className="note-reference">
      {t.rich('course.taughtIn', { note: () => <NoteLink note={note} /> })}
    </p>
  )
}

/** The grade buttons, each with the interval until the next review. */
function GradeButtons({
  card,
  onGrade,
}: {
  card: StudyCard
  onGrade: (rating: ReviewGrade) => void
}) {
  const next = useMemo(() => getNextReviewIntervals(card), [card])
  return (
    <fieldset className="card-grades">
      <legend>{t('study.rateRecall')}</legend>
      {grades.map((rating) => (
        <Button key={rating} onClick={() => onGrade(rating)}>
          <kbd>{rating}</kbd> {getGradeLabel(rating)}
          <small>{formatReviewInterval(next[rating])}</small>
        </Button>
      ))}
    </fieldset>
  )
}
