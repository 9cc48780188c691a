import { useCallback, useEffect, useMemo } from 'react'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import {
  type CodeExcerptTarget,
  codeTabStore,
  type Experiment,
  openCodeTab,
} from '../../base/store/code-tab.ts'
import { canEditCurrentFile } from '../../base/store/edit-code.ts'
import { editorPositionStore, revealSourceLocation } from '../../base/store/editor-position.ts'
import { type Draft, findDraft, resetDraft } from '../../base/store/experiment-draft.ts'
import { isLabOpen, labStore, type OpenLabState } from '../../base/store/lab.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { getBaseVariant } from '../../base/store/suggested-code.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { findVariantEdits } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { CodePane } from '../../panes/editor/CodePane.tsx'
import { CurrentFileMenu } from '../../panes/editor/FileTabs.tsx'
import { EditorWithResult } from '../../panes/result/ResultPanel.tsx'
import { type RunFindings, useRunFindings } from '../../panes/result/use-run-findings.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import {
  findHighlight,
  locateExcerpt,
  openExcerpt,
  resetFileToOrigin,
  takeOverFromText,
} from './edit-excerpt.ts'
import { FigureStatusRow } from './FigureStatusRow.tsx'
import { showRunOfControls } from './rerun.ts'
import { SuggestionView } from './SuggestionView.tsx'
import { resolveExperiment, revealStart, writeSuggestion } from './suggested-edit.ts'
import './read.css'

/** Shows a suggested change or the editor, above the result of the changed code. */
export function CodeTab() {
  const state = useStore(labStore, (all) => all)
  return isLabOpen(state) && <OpenCodeTab state={state} />
}

function OpenCodeTab({ state }: { state: OpenLabState }) {
  const { excerpt, suggestion, mode } = useStore(codeTabStore, (all) => all)
  const experiment = useMemo(
    () => (suggestion ? resolveExperiment(state.contents, suggestion) : undefined),
    [suggestion, state.contents.definition],
  )
  const draft = useMemo(
    () =>
      experiment && state.variant === userVariant
        ? findDraft(experiment, state.workspace)
        : undefined,
    [experiment, state.variant, state.workspace],
  )
  const wantsLine = useStore(editorPositionStore, ({ revealRequest }) => revealRequest !== null)
  useEffect(() => {
    if (wantsLine && codeTabStore.get().mode === 'diff') codeTabStore.set({ mode: 'editor' })
  }, [wantsLine])
  useEffect(() => {
    if (suggestion !== null) takeOverFromText()
    if (excerpt === null || experiment) return
    const { variant } = labStore.get()
    openExcerpt(excerpt)
    // The user's code runs only on request, because it can be unfinished.
    const shown = labStore.get().variant
    if (shown !== variant && shown !== userVariant) void showRunOfControls()
  }, [excerpt, suggestion])
  useEffect(() => {
    if (mode !== 'opening' || !experiment) return
    void writeSuggestion(experiment)
      .catch(showError)
      .finally(() => codeTabStore.get().mode === 'opening' && codeTabStore.set({ mode: 'editor' }))
  }, [mode, experiment])
  const showsEditor = !experiment || mode === 'editor'
  const findings = useRunFindings(state, {
    experiment,
    showsEditor,
    supplied: draft?.start,
  })
  const hasRunEdit = useRun((run) => (run.refused ?? run).spec?.code !== undefined)
  // The caption describes the original lines, and it could give away a prediction.
  const isCovered = useRun(({ cover }) => cover !== null)
  const caption = suggestion || hasRunEdit || isCovered ? undefined : excerpt?.caption
  return (
    <EditorWithResult findings={findings} experiment={experiment}>
      <div className="code-tab col">
        {experiment && mode === 'diff' && <SuggestionView experiment={experiment} />}
        {showsEditor && (
          <Editor
            {...{ state, findings, caption, experiment, draft }}
            excerpt={draft ? null : excerpt}
          />
        )}
      </div>
    </EditorWithResult>
  )
}

function Editor(props: {
  state: OpenLabState
  excerpt: CodeExcerptTarget | null
  findings: RunFindings
  caption: string | undefined
  experiment: Experiment | undefined
  draft: Draft | undefined
}) {
  const { state, excerpt, findings, caption, experiment, draft } = props
  const { contents, recording, markException } = findings
  const getMarks = useCallback<typeof recording.getMarks>(
    (file, text, usual) => {
      const range = excerpt && findHighlight(contents, excerpt, text)
      if (!range || file !== locateExcerpt(contents, excerpt).file)
        return [...recording.getMarks(file, text, draft ? [] : usual), ...markException(file, text)]
      const marks = [...recording.getMarks(file, text, []), ...markException(file, text)]
      // A changed line has its own color.
      for (let line = range.first; line <= range.last; line++)
        if (!marks.some((mark) => mark.kind === 'changed' && mark.line === line))
          marks.push({ line, kind: 'subject' })
      return marks
    },
    [contents, excerpt, draft, recording.getMarks, markException],
  )
  const reset = async () => {
    if (draft) {
      await resetDraft(draft)
      if (experiment?.start) revealStart(experiment, experiment.start)
      return
    }
    await resetFileToOrigin()
    await showRunOfControls()
  }
  const canReset = draft
    ? Object.entries(state.edits).some(([file, text]) => text !== draft.start[file])
    : state.variant === userVariant && state.file in state.edits
  return (
    <>
      <div className="excerpt-head">
        <CurrentFileMenu state={state} contents={contents} />
        <span className="grow cut dim">
          {draft ? t('tryIt.draft') : getVariantLabel(state.variant)}
        </span>
        <span className={state.saving === 'failed' ? 'failed' : 'hidden-text'} role="status">
          {state.saving === 'failed' && t('editor.notSaved')}
        </span>
        {experiment && (
          <Button
            weight="quiet"
            onClick={() => openCodeTab(codeTabStore.get().excerpt, experiment.suggestion)}
          >
            {t('course.showChange')}
          </Button>
        )}
        <Button weight="quiet" disabled={!canReset} onClick={() => void reset().catch(showError)}>
          {t('layouts.reset')}
        </Button>
        <RunButton />
      </div>
      {caption && excerpt && state.file === locateExcerpt(contents, excerpt).file && (
        <p className="pane-caption" lang="en">
          {caption}
        </p>
      )}
      <ReadOnlyNote state={state} />
      <div className="rest">
        <CodePane hasFileTabs={false} getMarks={getMarks} />
      </div>
      <FigureStatusRow isBelowCode />
    </>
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

/** A variant is read-only while it has edits, which typing would overwrite. */
function ReadOnlyNote({ state }: { state: OpenLabState }) {
  const { contents, variant, file } = state
  const workspace = findVariantEdits(state, getBaseVariant(variant))
  if (workspace === undefined || file in contents.definition || canEditCurrentFile(state))
    return null
  const edit = () => {
    const { line } = editorPositionStore.get()
    switchWorkspace(workspace)
    revealSourceLocation({ variant: userVariant, file, line }, true)
  }
  return (
    <div className="excerpt-note row">
      <p className="grow">{t('editOutcome.originalIsReadOnly')}</p>
      <Button icon="pencil" onClick={edit}>
        {t('editOutcome.continue')}
      </Button>
    </div>
  )
}
