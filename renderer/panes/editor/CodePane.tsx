import { useMemo } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { runCommand, useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { canShowFile, showNextVariant } from '../../base/store/displayed-code.ts'
import { canEditCurrentFile, editFile } from '../../base/store/edit-code.ts'
import { type LabState, labStore, type OpenLabState } from '../../base/store/lab.ts'
import { isCodeLocked } from '../../base/store/locked-variant.ts'
import { resetUserEdits, undoUserEditsReset } from '../../base/store/reset-edits.ts'
import { showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { findReplacedService } from '../../base/store/saved-inputs.ts'
import {
  getVariantFileText,
  isUserAddedModule,
  listCodeFiles,
  userVariant,
} from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { getWorkspace } from '../../base/store/workspace-kinds.ts'
import { findExerciseCode, getAnsweredExercise } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { showCodeBackups } from '../../workspace/backups/code-backups.ts'
import { findFootnoteForLine } from '../lesson/footnotes.ts'
import { showFootnoteInLesson } from '../lesson/note-navigation.ts'
import { CodeProblemList } from './CodeProblemList.tsx'
import { computeEditorLineMarks, type EditorLineMark, type LineInspector } from './decorations.ts'
import { useExecutionPosition } from './execution-position.ts'
import { FileTabs } from './FileTabs.tsx'
import { useEditorFollowsRun } from './follow-run-cursor.ts'
import { useRunProblems } from './problems.ts'
import { SdkNote } from './SdkNote.tsx'
import {
  isFileCompared,
  toggleCodeComparison,
  useVariantRunComparison,
} from './variant-comparison.ts'
import './editor.css'

const Editor = createLazyComponent(async () => (await import('./CodeEditor.tsx')).CodeEditor)
const Merged = createLazyComponent(async () => (await import('./InlineDiff.tsx')).InlineDiff)

/** Shows the selected file in the editor or as a diff, with its problems below. */
export function CodePane({
  hasFileTabs = true,
  ...overlay
}: CodeOverlay & { hasFileTabs?: boolean }) {
  const state = useStore(labStore, (all) => all)
  return (
    <section className="code-pane col" aria-label={t('editor.code')} data-pane="code">
      {state.contents ? (
        <OpenCode state={state} contents={state.contents} hasFileTabs={hasFileTabs} {...overlay} />
      ) : (
        <EmptyState>
          {state.id ? (state.problem ?? t('editor.loadingFiles')) : t('editor.empty')}
        </EmptyState>
      )}
    </section>
  )
}

function OpenCode(
  props: CodeOverlay & { state: LabState; contents: LabContents; hasFileTabs: boolean },
) {
  const { state, contents, hasFileTabs, ...overlay } = props
  useCodeCommands(state, contents)
  useEditorFollowsRun()
  useVariantRunComparison(state)
  const replaced = useStore(runSettingsStore, findReplacedService)
  if (contents.replay && !canShowFile(state, state.file))
    return <EmptyState>{t('replay.noCode')}</EmptyState>
  return (
    <>
      {hasFileTabs && <FileTabs state={state} contents={contents} />}
      {state.file in contents.definition && !contents.summary.own && !isCodeLocked(state) && (
        <div className="read-only-note row">
          <p className="grow">{t('editor.definitionNeedsCopy')}</p>
          <Button icon="copy" onClick={() => runCommand('copy-lab')}>
            {t('editor.editInCopy')}
          </Button>
        </div>
      )}
      {replaced !== undefined && state.file === `${replaced}.ts` && (
        <p className="read-only-note">{t('program.replacedFile')}</p>
      )}
      <SdkNote state={state} />
      <div className="rest">
        {/* The editor must release its models before those of another workspace replace them. */}
        <Code key={getAnsweredExercise(state)} state={state} contents={contents} {...overlay} />
      </div>
      <CodeProblemList />
    </>
  )
}

/** What a screen adds to the code. */
interface CodeOverlay {
  /** `usual` marks the footnotes and the line at the playhead. */
  readonly getMarks?: (file: string, text: string, usual: EditorLineMark[]) => EditorLineMark[]
  /** Reserves a column for execution counts. Defaults to true if `getMarks` is given. */
  readonly hasCounts?: boolean
  readonly inspector?: LineInspector | undefined
}

/** The editor of Solve, which has its own marks and does not follow the displayed run. */
export function AnswerCode({ state, ...overlay }: CodeOverlay & { state: OpenLabState }) {
  useCodeCommands(state, state.contents, false)
  return (
    <section
      className="code-pane col"
      aria-label={t('editor.code')}
      data-pane="code"
      data-inspectable={overlay.inspector && ''}
    >
      <SdkNote state={state} />
      <div className="rest">
        <Code
          key={getAnsweredExercise(state)}
          state={state}
          contents={state.contents}
          {...overlay}
        />
      </div>
      <CodeProblemList />
    </section>
  )
}

function handleEdit(_: string, file: string, text: string): number {
  editFile(file, text)
  return labStore.get().revision
}

function Code(props: CodeOverlay & { state: LabState; contents: LabContents }) {
  const { state, contents, getMarks, inspector } = props
  const { variant, file, edits, comparedVariant, revision } = state
  const definition = file in contents.definition
  const text = getVariantFileText(contents, edits, variant, file) ?? ''
  const executing = useExecutionPosition(contents)
  const runProblems = useRunProblems()
  const problems = useMemo(
    () => runProblems.filter((problem) => problem.file === file),
    [runProblems, file],
  )
  const editable = canEditCurrentFile(state)
  const isInPlace = variant === userVariant || getWorkspace({ ...state, contents }).editsLabDirectly
  const footnotes = useMemo(() => findFootnoteNumbers(contents.note.markdown), [contents])
  const marks = useMemo(() => {
    const usual = computeEditorLineMarks(file, text, footnotes, executing)
    return getMarks?.(file, text, usual) ?? usual
  }, [file, text, footnotes, executing, getMarks])
  const hasCounts = props.hasCounts ?? getMarks !== undefined
  const displayedFile = useMemo(
    () => ({
      // Definition files are the same in all variants, so they share one model.
      variant: definition ? 'lab' : variant,
      file,
      text,
      revision,
      readOnly: editable ? null : getReadOnlyReason(definition, variant, file),
      isShipped: !definition && !isInPlace,
      marks,
      hasCounts,
      inspector,
      problems,
    }),
    [
      definition,
      variant,
      file,
      text,
      revision,
      editable,
      isInPlace,
      marks,
      hasCounts,
      inspector,
      problems,
    ],
  )
  // These files can import from `checks.ts`, which therefore needs a model as well.
  const importsChecks = file === 'exercises.ts' || file === 'views.ts'
  const checks = definition && importsChecks ? contents.definition['checks.ts'] : undefined
  // All files are type-checked, including those that are not open.
  const siblings = useMemo(
    () => [
      ...listCodeFiles(contents, edits, variant).map((name) => ({
        variant,
        file: name,
        text: getVariantFileText(contents, edits, variant, name) ?? '',
        revision,
      })),
      // A design can import a building block without having its own copy.
      ...Object.entries(contents.challenge?.blocks ?? {})
        .filter(([name]) => getVariantFileText(contents, edits, variant, name) === undefined)
        .map(([name, text]) => ({ variant, file: name, text, revision })),
      ...(checks === undefined
        ? []
        : [{ variant: 'lab', file: 'checks.ts', text: checks, revision }]),
    ],
    [contents, edits, variant, revision, checks],
  )
  const before = useMemo(
    () => ({
      variant: comparedVariant ?? variant,
      file,
      text: getVariantFileText(contents, edits, comparedVariant ?? variant, file) ?? '',
      revision,
    }),
    [contents, edits, comparedVariant, variant, file, revision],
  )
  const { id } = contents.summary
  const fallback = <EmptyState>{t('editor.loading')}</EmptyState>
  if (isFileCompared(state)) {
    return (
      <Merged
        lab={id}
        before={before}
        after={displayedFile}
        siblings={siblings}
        editable={editable && isInPlace}
        onEdit={handleEdit}
        fallback={fallback}
      />
    )
  }
  return (
    <Editor
      lab={id}
      displayedFile={displayedFile}
      siblings={siblings}
      onEdit={handleEdit}
      onFootnote={(line) => showFootnoteForLine(text, line)}
      fallback={fallback}
    />
  )
}

function showFootnoteForLine(source: string, line: number): void {
  const number = findFootnoteForLine(source, line)
  if (number === undefined) showNotice(t('editor.noFootnote'))
  else showFootnoteInLesson(number)
}

function getReadOnlyReason(definition: boolean, variant: string, file: string): string {
  if (labStore.get().contents?.replay?.canRun === false) return t('replay.readOnly')
  if (isCodeLocked(labStore.get())) return t('consent.readOnly')
  if (definition) return t('editor.definitionReadOnly')
  const state = labStore.get()
  const editable = findExerciseCode(state.contents, getAnsweredExercise(state))?.editable.join(', ')
  if (editable === undefined)
    return t('editor.originalReadOnly', { variant: getVariantLabel(variant) })
  return variant === userVariant
    ? t('exercise.environmentFile', { file, editable })
    : t('exercise.otherVariantShown', { variant: getVariantLabel(variant) })
}

function findFootnoteNumbers(markdown: string): ReadonlySet<number> {
  return new Set([...markdown.matchAll(/\[(\d{1,3})\]/g)].map(([, number]) => Number(number)))
}

function useCodeCommands(state: LabState, contents: LabContents, hasVariants = true): void {
  const { file, edits, variant } = state
  const canDelete = variant === userVariant && isUserAddedModule(contents, edits, file)
  useCommandHandlers({
    ...(isCodeLocked(state)
      ? {}
      : { 'new-file': () => windowViewStore.set({ dialog: 'new-file' }) }),
    ...(canDelete ? { 'delete-file': () => void resetUserEdits(file).catch(showError) } : {}),
    ...(hasVariants && { 'next-variant': showNextVariant }),
    ...(contents.challenge ? {} : { compare: toggleCodeComparison }),
    'reset-file': () =>
      file in edits
        ? void resetUserEdits(file).catch(showError)
        : showNotice(t('editor.nothingToReset', { file })),
    'reset-lab': () => void resetUserEdits().catch(showError),
    'undo-reset': undoUserEditsReset,
    'restore-code': () => showCodeBackups(),
    save: () => void flushPendingCodeEdits(),
  })
}
