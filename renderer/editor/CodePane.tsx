import { useMemo } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import { useActions } from '../commands/command-registry.ts'
import { Empty } from '../controls/Empty.tsx'
import { later } from '../controls/lazy-component.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { footnoteAt } from '../note/footnotes.ts'
import { showFootnote } from '../note/note-navigation.ts'
import { showError, showNotice } from '../store/client.ts'
import {
  editFile,
  flushEdits,
  type LabState,
  labStore,
  mayEdit,
  reset,
  showNextVariant,
  undoReset,
} from '../store/lab.ts'
import { isLocked } from '../store/locked-code.ts'
import { filesOf, textOf, userVariant } from '../store/variant-files.ts'
import { isCompared, toggleComparison, useRunsOf } from './compared-code.ts'
import { marksOf } from './decorations.ts'
import { useExecuting } from './executing.ts'
import { useFollowing } from './follow.ts'
import { Problems } from './Problems.tsx'
import { useRunProblems } from './problems.ts'
import './editor.css'

const Editor = later(async () => (await import('./Editor.tsx')).Editor)
const Merged = later(async () => (await import('./InlineDiff.tsx')).Merged)

/** Shows the selected file in the editor or as a diff, with its problems below. */
export function CodePane() {
  const state = useStore(labStore, (all) => all)
  return (
    <section className="code-pane col" aria-label={t('editor.code')} data-pane="code">
      {state.contents ? (
        <OpenCode state={state} contents={state.contents} />
      ) : (
        <Empty>
          {state.id
            ? (state.problem ?? t('editor.theLabsFilesAre'))
            : t('editor.theServiceFilesOf')}
        </Empty>
      )}
    </section>
  )
}

function OpenCode({ state, contents }: { state: LabState; contents: LabContents }) {
  useCodeCommands(state)
  useFollowing()
  useRunsOf(state)
  return (
    <>
      <div className="rest">
        <Code state={state} contents={contents} />
      </div>
      <Problems />
    </>
  )
}

function handleEdit(_: string, file: string, text: string): number {
  editFile(file, text)
  return labStore.get().revision
}

function Code({ state, contents }: { state: LabState; contents: LabContents }) {
  const { variant, file, edits, against, revision } = state
  const definition = file in contents.definition
  const text = textOf(contents, edits, variant, file) ?? ''
  const executing = useExecuting(contents)
  const runProblems = useRunProblems()
  const problems = useMemo(
    () => runProblems.filter((problem) => problem.file === file),
    [runProblems, file],
  )
  const editable = mayEdit(state)
  const footnotes = useMemo(() => findFootnoteNumbers(contents.note.markdown), [contents])
  const shown = useMemo(
    () => ({
      // Definition files are the same in all variants, so they share one model.
      variant: definition ? 'lab' : variant,
      file,
      text,
      revision,
      readOnly: editable ? null : getReadOnlyReason(definition, variant),
      isShipped: !definition && variant !== userVariant,
      marks: marksOf(file, text, footnotes, executing),
      problems,
    }),
    [definition, variant, file, text, revision, editable, footnotes, executing, problems],
  )
  // All files are type-checked, including those that are not open.
  const siblings = useMemo(
    () =>
      filesOf(contents).map((name) => ({
        variant,
        file: name,
        text: textOf(contents, edits, variant, name) ?? '',
        revision,
      })),
    [contents, edits, variant, revision],
  )
  const before = useMemo(
    () => ({
      variant: against ?? variant,
      file,
      text: textOf(contents, edits, against ?? variant, file) ?? '',
      revision,
    }),
    [contents, edits, against, variant, file, revision],
  )
  const { id } = contents.summary
  const meanwhile = <Empty>{t('editor.theEditorIsLoading')}</Empty>
  if (isCompared(state)) {
    return (
      <Merged
        lab={id}
        before={before}
        after={shown}
        editable={variant === userVariant}
        onEdit={handleEdit}
        meanwhile={meanwhile}
      />
    )
  }
  return (
    <Editor
      lab={id}
      shown={shown}
      siblings={siblings}
      onEdit={handleEdit}
      onFootnote={(line) => showFootnoteForLine(text, line)}
      meanwhile={meanwhile}
    />
  )
}

function showFootnoteForLine(source: string, line: number): void {
  const number = footnoteAt(source, line)
  if (number === undefined) showNotice(t('editor.noFootnoteStandsAbove'))
  else showFootnote(number)
}

function getReadOnlyReason(definition: boolean, variant: string): string {
  if (isLocked(labStore.get())) return t('consent.readOnly')
  if (definition) return t('editor.whatTheLabIs')
  return t('editor.thisIsAsShipped', { variant })
}

function findFootnoteNumbers(markdown: string): ReadonlySet<number> {
  return new Set([...markdown.matchAll(/\[(\d{1,3})\]/g)].map(([, number]) => Number(number)))
}

function useCodeCommands(state: LabState): void {
  const { file, edits } = state
  useActions({
    'next-variant': showNextVariant,
    compare: toggleComparison,
    'reset-file': () =>
      file in edits
        ? void reset(file).catch(showError)
        : showNotice(t('editor.isNotEditedThere', { file })),
    'reset-lab': () => void reset().catch(showError),
    'undo-reset': undoReset,
    save: () => void flushEdits(),
  })
}
