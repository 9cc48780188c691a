import { useMemo } from 'react'
import type { NoteEdit } from '../../../app/content/course/note-panes.ts'
import { parseInlineMarkdown } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { useStore } from '../../create-store.ts'
import { emptyLessonContext, InlineMarkdown } from '../../panes/lesson/MarkdownBlocks.tsx'
import { getEditStatus, undoNoteEdit } from './note-edit.ts'
import type { DisplayedNote } from './parse-note-text.ts'

interface TryEditProps {
  readonly note: DisplayedNote
  readonly edit: NoteEdit
  readonly onShow: (appliesEdit: boolean) => void
}

const renderText = (markdown: string) => (
  <span lang="en">
    <InlineMarkdown inlines={parseInlineMarkdown(markdown)} context={emptyLessonContext} />
  </span>
)

/** Suggests an edit. Its result is stated only for the code with which it was verified. */
export function TryEdit({ note, edit, onShow }: TryEditProps) {
  const state = useStore(labStore, (all) => (all.id === note.lesson?.lab ? all : null))
  const status = useMemo(() => state && getEditStatus(note, state), [note, state])
  const toggle = async () => {
    if (status?.undone) await undoNoteEdit(note)
    onShow(!status?.undone)
  }
  return (
    <div className="course-try">
      <p>
        <strong>{t('course.try')}</strong> {renderText(edit.prompt)}
      </p>
      <Button
        icon={status?.undone ? 'undo' : 'pencil'}
        onClick={() => void toggle().catch(showError)}
      >
        {t(status?.undone ? 'course.undoEdit' : 'course.applyEdit')}
      </Button>
      <p aria-live="polite">
        {status?.isOnlyChange ? renderText(edit.result) : status?.undone && t('course.otherEdits')}
      </p>
    </div>
  )
}
