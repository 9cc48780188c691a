import { useCallback, useEffect, useState } from 'react'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { type SplitPaneConfig, SplitPanes } from '../../base/controls/SplitPanes.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { canEditCurrentFile } from '../../base/store/edit-code.ts'
import { focusCodeEditor } from '../../base/store/editor-position.ts'
import { isLabOpen, labStore, type OpenLabState } from '../../base/store/lab.ts'
import { type CodeExcerptTarget, showLabLayout } from '../../base/store/lab-layout.ts'
import { isCodeLocked } from '../../base/store/locked-variant.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { useStore } from '../../create-store.ts'
import { CodePane } from '../../panes/editor/CodePane.tsx'
import { FileTabs } from '../../panes/editor/FileTabs.tsx'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { EditOutcome } from './EditOutcome.tsx'
import { EditPicture } from './EditPicture.tsx'
import { EditSuggestion } from './EditSuggestion.tsx'
import { findHighlight, locateExcerpt, openExcerpt, resetFileToOrigin } from './edit-excerpt.ts'
import { FigureStatusRow } from './FigureStatusRow.tsx'
import { showRunOfControls } from './rerun.ts'
import { useEditComparison } from './use-edit-comparison.ts'
import { useEditRecording } from './use-edit-recording.ts'
import './read.css'

interface ExcerptEditorProps {
  readonly excerpt: CodeExcerptTarget
  /** Omits the hint and the way back to the lesson, beside a course note. */
  readonly isCompact?: boolean
}

/** Replaces the lesson with the editor, at the line of an excerpt. */
export function ExcerptEditor({ excerpt, isCompact = false }: ExcerptEditorProps) {
  const state = useStore(labStore, (all) => all)
  useEffect(() => {
    const { variant } = labStore.get()
    openExcerpt(excerpt)
    // The user's code runs only on request, because it can be unfinished.
    const shown = labStore.get().variant
    if (shown !== variant && shown !== userVariant) void showRunOfControls()
  }, [excerpt])
  if (!isLabOpen(state)) return null
  const reset = async () => {
    await resetFileToOrigin()
    if (locateExcerpt(state.contents, excerpt).file === state.file) openExcerpt(excerpt)
    await showRunOfControls()
  }
  return (
    <div className="excerpt-editor col">
      <div className="excerpt-head">
        {!isCompact && (
          <Button weight="quiet" icon="left" className="back" onClick={returnToLesson}>
            {t('app.note')}
          </Button>
        )}
        <FileTabs state={state} contents={state.contents} />
        <span className="grow" />
        <span className={state.saving === 'failed' ? 'failed' : 'hidden-text'} role="status">
          {state.saving === 'failed' && t('editor.notSaved')}
        </span>
        <Button
          weight="quiet"
          disabled={state.variant !== userVariant || !(state.file in state.edits)}
          onClick={() => void reset().catch(showError)}
        >
          {t('layouts.reset')}
        </Button>
        <RunButton />
      </div>
      <EditingNote state={state} isCompact={isCompact} excerpt={excerpt} />
      <div className="rest">
        <CodeAndResult state={state} excerpt={excerpt} hasPicture={isCompact} />
      </div>
    </div>
  )
}

/** `hasPicture` adds a chart or the figure to the result, if no other pane shows the run. */
function CodeAndResult(props: {
  state: OpenLabState
  excerpt: CodeExcerptTarget
  hasPicture: boolean
}) {
  const { state, excerpt, hasPicture } = props
  const comparison = useEditComparison(state, excerpt.expected)
  const recording = useEditRecording(state, comparison)
  const hasRunEdit = useRun((run) => (run.refused ?? run).spec?.variant === userVariant)
  const [showsFigure, setShowsFigure] = useState(false)
  const [explained, setExplained] = useState<string | null>(null)
  const result = useRun((run) => run.result)
  useEffect(() => setExplained(null), [result])
  const getMarks = useCallback<typeof recording.getMarks>(
    (file, text, usual) => {
      const range = findHighlight(state.contents, excerpt, text)
      if (!range || file !== locateExcerpt(state.contents, excerpt).file)
        return recording.getMarks(file, text, usual)
      const marks = [...recording.getMarks(file, text, [])]
      for (let line = range.first; line <= range.last; line++) marks.push({ line, kind: 'subject' })
      return marks
    },
    [state.contents, excerpt, recording.getMarks],
  )
  const code = <CodePane hasFileTabs={false} getMarks={getMarks} />
  const panes: SplitPaneConfig[] = [{ id: 'code', label: t('app.code'), min: 80, content: code }]
  if (hasPicture || hasRunEdit || comparison) {
    const content = (
      <div className="edit-result">
        <EditOutcome {...{ state, comparison, recording, explained }} onExplain={setExplained}>
          {hasPicture && <FigureStatusRow omitsErrors />}
        </EditOutcome>
        {hasPicture && explained === null && (
          <EditPicture showsFigure={showsFigure} onToggle={() => setShowsFigure(!showsFigure)} />
        )}
      </div>
    )
    const size =
      showsFigure || explained !== null ? Math.round(innerHeight * 0.55) : hasPicture ? 250 : 220
    panes.push({ id: 'result', label: t('editOutcome.height'), min: 40, size, content })
  }
  return <SplitPanes id="edit" orientation="vertical" panes={panes} />
}

/** The lesson is inert until the next render, so it can take the focus only then. */
function returnToLesson(): void {
  showLabLayout('read')
  requestAnimationFrame(() =>
    document.querySelector<HTMLElement>('article.lesson')?.focus({ preventScroll: true }),
  )
}

function RunButton() {
  const isBusy = useRun(({ phase }) => phase === 'starting' || phase === 'running')
  const command = isBusy ? 'stop' : 'run'
  return (
    <Button weight="primary" icon={isBusy ? 'stop' : 'play'} onClick={() => runCommand(command)}>
      {t(`stage.${command}`)} {!isBusy && <kbd>{formatShortcut('run')}</kbd>}
    </Button>
  )
}

/**
 * Says how to edit. A shipped variant is read-only while it has edits, which typing would
 * overwrite.
 */
function EditingNote({ state, excerpt, isCompact }: ExcerptEditorProps & { state: OpenLabState }) {
  const { contents, variant, file } = state
  const isBlocked =
    variant !== userVariant &&
    !(file in contents.definition) &&
    !isCodeLocked(state) &&
    !canEditCurrentFile(state)
  if (!isBlocked) return isCompact ? null : <EditSuggestion state={state} excerpt={excerpt} />
  const edit = () => {
    showVariant(userVariant)
    focusCodeEditor()
  }
  return (
    <div className="excerpt-note">
      <p>{t('editOutcome.originalIsReadOnly')}</p>
      <Button icon="pencil" onClick={edit}>
        {t('editOutcome.continue')}
      </Button>
    </div>
  )
}
