import { useMemo } from 'react'
import type { NoteSuggestion } from '../../../app/content/course/note-panes.ts'
import { parseInlineMarkdown } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { useStore } from '../../create-store.ts'
import { emptyLessonContext, InlineMarkdown } from '../../panes/lesson/MarkdownBlocks.tsx'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { getEditStatus, undoNoteEdit } from './note-edit.ts'
import { getSliderStatus } from './note-slider.ts'
import type { DisplayedNote } from './parse-note-text.ts'

interface TryEditProps {
  readonly note: DisplayedNote
  readonly suggestion: NoteSuggestion
  readonly onShow: (appliesEdit: boolean) => void
}

const renderText = (markdown: string) => (
  <span lang="en">
    <InlineMarkdown inlines={parseInlineMarkdown(markdown)} context={emptyLessonContext} />
  </span>
)

/** Suggests an edit or a parameter. Its result is stated only if nothing else has changed. */
export function TryEdit({ note, suggestion, onShow }: TryEditProps) {
  const state = useStore(labStore, (all) => (all.id === note.lesson?.lab ? all : null))
  const status = useMemo(() => state && getEditStatus(note, state), [note, state])
  const slider = useRun(({ runRequest }) => getSliderStatus(note, runRequest))
  const isApplied = Boolean(status?.undone) || slider !== 'unset'
  const isOnlyChange = status?.isOnlyChange || slider === 'only-change'
  const toggle = async () => {
    if (status?.undone) await undoNoteEdit(note)
    onShow(!isApplied)
  }
  return (
    <div className="course-try">
      <p>
        <strong>{t('course.try')}</strong> {renderText(suggestion.prompt)}
      </p>
      <Button
        icon={isApplied ? 'undo' : note.pairing?.edit ? 'pencil' : 'play'}
        onClick={() => void toggle().catch(showError)}
      >
        {t(isApplied ? 'course.undoEdit' : 'course.applyEdit')}
      </Button>
      <p aria-live="polite">
        {isOnlyChange ? renderText(suggestion.result) : isApplied && t('course.otherEdits')}
      </p>
    </div>
  )
}
