/** What the sections of the model's panel share. */
import { checkModel } from '../../../../app/design/model/check-model.ts'
import { planModel } from '../../../../app/design/model/plan-model.ts'
import { assignCodeNames } from '../../../../app/design/vocabulary/code-names.ts'
import type { SystemModel } from '../../../../app/design/vocabulary/model-types.ts'
import { createStore } from '../../../create-store.ts'
import { select } from '../editing/board-actions.ts'
import type { BoardDesign } from '../model/design.ts'
import type { Target } from '../model/targets.ts'
import { leaveResult } from '../model/view-store.ts'

export interface ModelView {
  readonly model: SystemModel
  readonly plan: ReturnType<typeof planModel>
  readonly problems: ReturnType<typeof checkModel>
  readonly codeNames: ReadonlyMap<string, string>
  /** Null if the board is not displayed. The tables and operations are then read-only. */
  readonly design: BoardDesign | null
}

export function createModelView(model: SystemModel, design: BoardDesign | null): ModelView {
  return {
    model,
    design,
    plan: planModel(model),
    problems: checkModel(model),
    codeNames: assignCodeNames(model),
  }
}

/** The ID of the operation whose steps are displayed. An unfinished one is not on the board. */
export const openOperationStore = createStore<{ id: string | null }>({ id: null })

export function openOnBoard(design: BoardDesign, target: Target): void {
  leaveResult()
  select(design, target, true)
}

/** Opens the operation that a problem belongs to, and moves the focus to its place. */
export function revealProblem({ operations }: SystemModel, id: string | null): void {
  const operation = operations.find((item) => [item, ...item.steps].some((part) => part.id === id))
  if (operation) openOperationStore.set({ id: operation.id })
  requestAnimationFrame(() => {
    const place = document.querySelector(`[data-problem="${id}"]`)?.parentElement
    const find = (selector: string) => place?.querySelector<HTMLElement>(selector)
    const field = find('[data-blank=true]') ?? find('button')
    field?.focus()
  })
}
