/** Tests the open design, and holds the latest test of each design. */

import { useEffect } from 'react'
import { hashDesign } from '../../../../app/design/challenge/design-workspace.ts'
import { checkModel } from '../../../../app/design/model/check-model.ts'
import type { StoredModelTest, TestedPromise } from '../../../../app/design/model/test-types.ts'
import { assignCodeNames } from '../../../../app/design/vocabulary/code-names.ts'
import type { SystemModel } from '../../../../app/design/vocabulary/model-types.ts'
import { omitDrawing } from '../../../../app/design/whiteboard/board-drawing.ts'
import { labStore } from '../../../base/store/lab.ts'
import {
  dismissNoticesByTopic,
  getRpcClient,
  showError,
  showNotice,
} from '../../../base/store/rpc-client-and-notices.ts'
import { flushPendingCodeEdits } from '../../../base/store/save-code.ts'
import { useWorkVersion } from '../../../base/store/watch-saved-work.ts'
import { createStore, useStore } from '../../../create-store.ts'
import { closePopover, findOperation, select } from '../editing/board-actions.ts'
import { boardStore, getBoardKit } from '../model/board-store.ts'
import { trackSubmission } from '../model/challenge-store.ts'
import { analyzeBoard, analyzeCode, type Design, isSameData } from '../model/design.ts'
import type { StageResult, StageState } from '../model/use-stage-state.ts'
import { viewStore } from '../model/view-store.ts'
import { describeModelProblem, describeTestResult } from './describe-model.ts'
import { revealProblem } from './model-view.ts'

interface StoredTest extends StoredModelTest {
  readonly design: Design
}

export interface DesignTest extends StoredTest {
  /** Whether the design is unchanged since the test. */
  readonly isCurrent: boolean
  /** A run can be repeated only with the model that it was compiled from. */
  readonly hasSameModel: boolean
  /** The broken promise that the user selected last. */
  readonly selected: TestedPromise | undefined
}

const topic = 'board'

const testStore = createStore<{
  tests: Readonly<Record<string, StoredTest>>
  promise: string | null
}>({ tests: {}, promise: null })

/** The board and the code each have their own result. */
const getTestKey = (challenge: string, mode: Design['mode']): string => `${challenge}/${mode}`

const getTestedData = (design: Design): unknown =>
  design.mode === 'board' ? omitDrawing(design.board) : design.files

/** Loads the test that is stored with a design. A newer test in this window stays. */
export function useStoredTest({ challenge: { id }, design: { spec, mode } }: StageState): void {
  const version = useWorkVersion('challenges')
  useEffect(() => {
    const { kit } = boardStore.get().opened!
    const key = getTestKey(id, mode)
    const keep = ({ test }: { test: StoredModelTest | null }) => {
      if (test === null || test.at <= (testStore.get().tests[key]?.at ?? '')) return
      const { board, files } = test
      const design = board
        ? analyzeBoard(getBoardKit(board, kit), board, 1)
        : analyzeCode(spec, files)
      testStore.set(({ tests }) => ({ tests: { ...tests, [key]: { ...test, design } } }))
    }
    getRpcClient().readOwnTest({ challenge: id, mode }).then(keep).catch(showError)
  }, [id, mode, version])
}

export function useDesignTest({
  challenge,
  design,
  model,
  isJudging,
}: StageState): DesignTest | null {
  const { tests, promise } = useStore(testStore, (all) => all)
  const test = tests[getTestKey(challenge.id, design.mode)]
  if (isJudging || test === undefined) return null
  const hasSameModel = isSameData(test.model, model)
  const isCurrent = hasSameModel && isSameData(getTestedData(test.design), getTestedData(design))
  const broken = test.result.promises.filter(({ breach }) => breach)
  const selected = broken.find(({ id }) => id === promise) ?? broken[0]
  return { ...test, ...(isCurrent && { design }), isCurrent, hasSameModel, selected }
}

/** Returns the selected breach in the form in which a challenge shows its failure. */
export function toBreachVerdict({
  selected,
  at,
  files,
  design,
  isCurrent,
  hasSameModel,
}: DesignTest): StageResult | null {
  if (!selected?.breach) return null
  const { verdict, measurements, failure } = selected.breach
  const run = { at, designHash: hashDesign(files), measurements, failure }
  return {
    result: { kind: 'result', ...verdict, ...run, ...(hasSameModel && { files }) },
    design,
    isCurrent,
  }
}

/** Returns the route of the step that broke a promise, unless the whole system broke it. */
export function findPromisedRoute(
  model: SystemModel,
  { breach }: TestedPromise,
): string | undefined {
  return breach?.step && assignCodeNames(model).get(breach.step)
}

/** Draws the run in which a promise broke, and lights the operation that caused it. */
export function showBreach({ design, model }: StoredTest, promise: TestedPromise): void {
  const { failure, measurements } = promise.breach ?? {}
  const route = findPromisedRoute(model, promise) ?? measurements?.exhausted?.step
  const operation = findOperation(design, route) ?? failure?.operation
  closePopover()
  if (operation) select(design, { type: 'operation', operation }, false)
  testStore.set({ promise: promise.id })
  viewStore.set({ tab: 'result', held: null })
}

/** Tests the design, or shows the first thing that is unfinished. */
export async function testDesign(state: StageState, model: SystemModel): Promise<void> {
  const { design, stage, isJudging } = state
  const challenge = state.challenge.id
  if (isJudging) return
  dismissNoticesByTopic(topic)
  closePopover()
  viewStore.set({ held: null, crash: null, tab: 'brief' })
  const [problem] = checkModel(model)
  if (problem) {
    revealProblem(model, problem.id)
    return showNotice(describeModelProblem(problem), { topic })
  }
  if (design.mode === 'board' && design.problems[0])
    return select(design, design.problems[0].place, true)
  void flushPendingCodeEdits()
  viewStore.set({ tab: 'result' })
  const source = design.mode === 'board' ? { board: design.board } : { code: { ...design.files } }
  const answer = await trackSubmission({ challenge, stage }, () =>
    getRpcClient().testOwnDesign({ challenge, ...source }),
  )
  const isWatching =
    labStore.get().contents?.challenge?.id === challenge && viewStore.get().tab === 'result'
  if (!answer?.result) return viewStore.set(isWatching ? { tab: 'brief' } : {})
  const { result, files } = answer
  const test = { result, files, model, design, at: new Date().toISOString() }
  testStore.set(({ tests }) => ({
    tests: { ...tests, [getTestKey(challenge, design.mode)]: test },
    promise: null,
  }))
  if (!isWatching) return showNotice(describeTestResult(result), { topic })
  const broken = result.promises.find(({ breach }) => breach)
  if (broken) showBreach(test, broken)
}
