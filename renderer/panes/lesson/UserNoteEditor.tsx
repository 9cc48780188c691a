import { useEffect, useState } from 'react'
import { parseMarkdownBlocks } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { updateCachedUserNote } from '../../base/store/lab.ts'
import { useSaveOnPageLeave } from '../../base/store/save-on-page-leave.ts'
import { editUserNote, flushPendingUserNotes, noteDrafts } from '../../base/store/user-note.ts'
import { emptyLessonContext, MarkdownBlocks } from './MarkdownBlocks.tsx'

/** Edits the user's Markdown note on a lab and saves it automatically. */
export function UserNoteEditor({ lab, text: savedText }: { lab: string; text: string }) {
  const [text, setText] = useState(savedText)
  const [isPreview, setPreview] = useState(false)
  useSaveOnPageLeave(flushPendingUserNotes)
  // `savedText` also changes when the note is reloaded from disk.
  useEffect(() => {
    if (!noteDrafts.hasUnsent(lab)) setText(savedText)
  }, [lab, savedText])
  return (
    <div className="own-note">
      {isPreview ? (
        <div className="own-note-text">
          <MarkdownBlocks blocks={parseMarkdownBlocks(text)} context={emptyLessonContext} />
        </div>
      ) : (
        <textarea
          aria-label={t('note.yourNote')}
          data-first-focus
          value={text}
          rows={Math.min(24, Math.max(4, text.split('\n').length + 1))}
          placeholder={t('note.notePlaceholder')}
          onChange={({ target: { value } }) => {
            setText(value)
            editUserNote(lab, value, () => updateCachedUserNote(lab, value))
          }}
        />
      )}
      <Button weight="quiet" disabled={text.trim() === ''} onClick={() => setPreview(!isPreview)}>
        {isPreview ? t('note.edit') : t('note.preview')}
      </Button>
    </div>
  )
}
