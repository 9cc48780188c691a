import { useCallback } from 'react'
import type { OpenLabState } from '../../base/store/lab.ts'
import { isLabOpen, labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { CodePane } from '../../panes/editor/CodePane.tsx'
import type { EditorLineMark } from '../../panes/editor/decorations.ts'
import { EditorWithResult } from '../../panes/result/ResultPanel.tsx'
import { useRunFindings } from '../../panes/result/use-run-findings.ts'

/** The editor of Explore above the result panel. A design has its own verdicts instead. */
export function CodeAndResult({ hasFileTabs = true, isVisible = true }: Partial<Options>) {
  const state = useStore(labStore, (all) => all)
  if (!isLabOpen(state) || state.contents.challenge) return <CodePane hasFileTabs={hasFileTabs} />
  return <OpenCodeAndResult {...{ state, hasFileTabs, isVisible }} />
}

interface Options {
  readonly hasFileTabs: boolean
  /** The editor stays mounted behind other tabs. */
  readonly isVisible: boolean
}

function OpenCodeAndResult({ state, hasFileTabs, isVisible }: Options & { state: OpenLabState }) {
  const findings = useRunFindings(state, { showsEditor: isVisible })
  const { markException } = findings
  const getMarks = useCallback(
    (file: string, text: string, usual: EditorLineMark[]) => [
      ...usual,
      ...markException(file, text),
    ],
    [markException],
  )
  return (
    <EditorWithResult findings={findings} isVisible={isVisible}>
      <CodePane hasFileTabs={hasFileTabs} getMarks={getMarks} hasCounts={false} />
    </EditorWithResult>
  )
}
