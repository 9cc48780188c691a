import { useEffect, useState } from 'react'
import { parseBlocks } from '../../app/note/parse-blocks.ts'
import { Button } from '../controls/Button.tsx'
import { t } from '../i18n/translate.ts'
import { useSavedOnLeaving } from '../store/flush-on-leave.ts'
import { keepOwnNote } from '../store/lab.ts'
import { editNote, flushNotes, noteDrafts } from '../store/own-note.ts'
import { Prose, plainWorld } from './Prose.tsx'

/** The reader's own note on a lab, in Markdown; kept while it is typed. */
export function OwnNote({ lab, text: kept }: { lab: string; text: string }) {
  const [text, setText] = useState(kept)
  const [shown, setShown] = useState(false)
  useSavedOnLeaving(flushNotes)
  // `kept` also changes when the note is reloaded from disk.
  useEffect(() => {
    if (!noteDrafts.hasUnsent(lab)) setText(kept)
  }, [lab, kept])
  return (
    <section aria-labelledby="note-own">
      <h2 id="note-own">{t('note.yourNote')}</h2>
      <div className="own-note">
        {shown ? (
          <div className="own-note-text">
            <Prose blocks={parseBlocks(text)} world={plainWorld} />
          </div>
        ) : (
          <textarea
            aria-labelledby="note-own"
            value={text}
            rows={Math.min(24, Math.max(4, text.split('\n').length + 1))}
            placeholder={t('note.whatYouWantTo')}
            onChange={({ target: { value } }) => {
              setText(value)
              editNote(lab, value, () => keepOwnNote(lab, value))
            }}
          />
        )}
        <Button weight="quiet" disabled={text.trim() === ''} onClick={() => setShown(!shown)}>
          {shown ? t('note.write') : t('note.read')}
        </Button>
      </div>
    </section>
  )
}
