import { EventKind } from '../../../../app/model/trace/format.ts'
import { runStore } from '../../../workspace/current-run/run-store.ts'
import { selectEvent } from '../../../workspace/stepping/stepping-store.ts'
import { boardStore } from './board-store.ts'
import { exploreDesign } from './challenge-store.ts'
import type { Design } from './design.ts'
import { viewStore } from './view-store.ts'

/**
 * Runs a design and opens the stepper. A run of the user's own design starts and ends with the
 * test's calls, so this selects the first request of the lit operation.
 */
export function stepThroughRequest(stage: number, design: Design): void {
  const operation = viewStore.get().operation ?? design.spec.confirmingMethods[0]
  exploreDesign(stage, design, 'trace')
  if (!boardStore.get().history?.board.model) return
  const started = runStore.state.spec
  const unsubscribe = runStore.subscribe(() => {
    const { spec, result, isWaiting, rows, reader } = runStore.state
    if (spec !== started) return unsubscribe()
    if (result === null || isWaiting || rows < reader.count) return
    unsubscribe()
    for (let row = 1; row <= rows; row++)
      if (reader.kind(row) === EventKind.receive && reader.name(reader.parent(row)) === operation)
        return queueMicrotask(() => selectEvent(row))
  })
}
