import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react'
import { parseCardMarkdown } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import type { StudyCard } from '../../../app/contract/study.ts'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { Select } from '../../base/controls/Select.tsx'
import { t } from '../../base/i18n/translate.ts'
import { heldSaveStore } from '../../base/store/held-saves.ts'
import { useStore } from '../../create-store.ts'
import {
  emptyLessonContext,
  InlineMarkdown,
  MarkdownBlocks,
} from '../../panes/lesson/MarkdownBlocks.tsx'
import { saveCustomCard } from './custom-cards.ts'
import { flashcardStore } from './flashcard-store.ts'
import { findSubjectOfNote, useSubjects } from './subjects.ts'
import { findTypedFields, keepTypedFields, offerUnsavedCard } from './unsaved-card.ts'
import '../../panes/lesson/note.css'
import './study.css'

/** A dialog for writing a card or editing one. */
export function NewFlashcardDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const draft = useStore(flashcardStore, (state) => state.draft)
  useEffect(() => void (open || offerUnsavedCard()), [open])
  return (
    <Dialog
      open={open}
      onClose={onClose}
      title={t(
        draft?.id
          ? 'study.editCard'
          : draft?.source
            ? 'highlights.action.card'
            : 'study.createFailureCard',
      )}
      className="new-card"
    >
      {draft && <CardForm key={draft.question + draft.answer} draft={draft} onClose={onClose} />}
    </Dialog>
  )
}

/** Shows both sides as a review and an export show them. */
function CardPreview({ question, answer }: Pick<StudyCard, 'question' | 'answer'>) {
  const text = useMemo(() => parseCardMarkdown({ question, answer }), [question, answer])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="card-preview" tabIndex={0} aria-label={t('study.cardPreview')}>
      <small className="dim">{t('study.cardPreview')}</small>
      <div className="prose">
        <p className="card-question">
          <InlineMarkdown inlines={text.question} context={emptyLessonContext} />
        </p>
        <MarkdownBlocks blocks={text.answer} context={emptyLessonContext} />
      </div>
    </section>
  )
}

function CardForm({ draft, onClose }: { draft: StudyCard; onClose: () => void }) {
  const typed = findTypedFields(draft)
  const [question, setQuestion] = useState((typed ?? draft).question)
  const [answer, setAnswer] = useState((typed ?? draft).answer)
  const [isSaving, setSaving] = useState(false)
  const isHeld = useStore(heldSaveStore, ({ attempts }) => attempts.length > 0)
  const form = useRef<HTMLFormElement>(null)
  const { subjects } = useSubjects()
  const isEdit = draft.id !== undefined
  const [lab, setLab] = useState(
    typed?.lab ?? (isEdit ? draft.lab : (findSubjectOfNote(draft.lab, subjects)?.id ?? draft.lab)),
  )
  // A card that is being saved needs no copy, because the save is repeated until it succeeds.
  const isUnsaved = !isSaving && (question !== draft.question || answer !== draft.answer)
  useEffect(
    () => keepTypedFields(draft, isUnsaved ? { lab, question, answer } : null),
    [draft, isUnsaved, lab, question, answer],
  )
  // The question occupies one line in the card's Markdown file.
  const singleLine = question.replace(/\s+/g, ' ').trim()
  // The question identifies a card, so saving would replace the other card.
  const isTaken = useStore(
    flashcardStore,
    ({ cards }) =>
      !isSaving &&
      (isEdit ? singleLine !== draft.question : !!draft.source) &&
      !!cards?.some((card) => card.lab === lab && card.question === singleLine),
  )
  const hasText = singleLine !== '' && answer.trim() !== ''
  const isComplete = !isTaken && lab !== '' && hasText
  const save = async () => {
    if (!isComplete || isSaving) return
    setSaving(true)
    // A side that the user has not touched must not count as a change.
    const card = {
      ...draft,
      lab,
      question: isEdit && question === draft.question ? question : singleLine,
      answer: isEdit && answer === draft.answer ? answer : answer.trim(),
    }
    if (!(await saveCustomCard(card, draft))) setSaving(false)
    // The user may have closed this form and opened another dialog during the wait.
    else if (form.current !== null) onClose()
  }
  const handleKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void save()
  }
  return (
    <form
      ref={form}
      data-chords="Mod+Enter"
      onKeyDown={handleKeyDown}
      onSubmit={(event) => {
        event.preventDefault()
        void save()
      }}
    >
      {!isEdit && draft.source && (
        <div className="card-subject">
          {t('highlights.subject')}
          <Select
            label={t('highlights.subject')}
            placeholder={t('study.chooseSubject')}
            value={lab}
            onChange={setLab}
            options={subjects
              .filter((subject) => subject.lab || subject.guide)
              .map(({ id, title }) => ({ value: id, label: title }))}
          />
        </div>
      )}
      {draft.run && <p>{t('study.failureCardHelp')}</p>}
      <label>
        {t('study.question')}
        <textarea
          rows={2}
          maxLength={1_000}
          value={question}
          readOnly={isSaving}
          data-first-focus={draft.source ?? draft.id}
          onChange={({ target }) => setQuestion(target.value)}
        />
      </label>
      <label>
        {t('study.answer')}
        <textarea
          rows={5}
          maxLength={20_000}
          value={answer}
          readOnly={isSaving}
          data-first-focus
          onChange={({ target }) => setAnswer(target.value)}
        />
      </label>
      <p className="dim">{t('study.cardMarkdown')}</p>
      <CardPreview question={singleLine} answer={answer} />
      {isTaken && <p role="alert">{t('highlights.questionExists')}</p>}
      {hasText && lab === '' && <p role="alert">{t('study.cardNeedsSubject')}</p>}
      {isSaving && isHeld && <p role="status">{t('study.cardWaits')}</p>}
      <footer>
        <Button weight="primary" type="submit" disabled={!isComplete || isSaving}>
          {t('study.saveCard')} <kbd>{formatShortcut('run')}</kbd>
        </Button>
      </footer>
    </form>
  )
}
