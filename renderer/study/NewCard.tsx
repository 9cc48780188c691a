import { type KeyboardEvent, useState } from 'react'
import type { StudyCard } from '../../app/contract/study.ts'
import { keysOf } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { Dialog } from '../controls/Dialog.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { keepCard } from './own-cards.ts'
import { studyStore } from './study.ts'
import './study.css'

/** A card of what broke, in the reader's own words. */
export function NewCard({ open, onClose }: { open: boolean; onClose: () => void }) {
  const draft = useStore(studyStore, (state) => state.draft)
  return (
    <Dialog open={open} onClose={onClose} title={t('study.aCardOfWhat')} className="new-card">
      {draft && <Words key={draft.question} draft={draft} onClose={onClose} />}
    </Dialog>
  )
}

function Words({ draft, onClose }: { draft: StudyCard; onClose: () => void }) {
  const [question, setQuestion] = useState(draft.question)
  const [answer, setAnswer] = useState(draft.answer)
  const isComplete = question.trim() !== '' && answer.trim() !== ''
  const keep = () => {
    if (!isComplete) return
    // A question is one line of the card's file in Markdown.
    const asked = question.replace(/\s+/g, ' ').trim()
    void keepCard({ ...draft, question: asked, answer: answer.trim() })
    onClose()
  }
  const hear = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    keep()
  }
  return (
    <form
      data-chords="Mod+Enter"
      onKeyDown={hear}
      onSubmit={(event) => {
        event.preventDefault()
        keep()
      }}
    >
      <p>{t('study.theCardKeepsThe')}</p>
      <label>
        {t('study.question')}
        <textarea
          rows={2}
          maxLength={1_000}
          value={question}
          onChange={({ target }) => setQuestion(target.value)}
        />
      </label>
      <label>
        {t('study.answer')}
        <textarea
          rows={5}
          maxLength={20_000}
          value={answer}
          data-first-focus
          onChange={({ target }) => setAnswer(target.value)}
        />
      </label>
      <footer>
        <Button weight="primary" type="submit" disabled={!isComplete}>
          {t('study.keepTheCard')} <kbd>{keysOf('run')}</kbd>
        </Button>
      </footer>
    </form>
  )
}
