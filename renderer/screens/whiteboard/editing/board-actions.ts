/** What the user does on the board. The mouse and the keyboard lead to the same actions. */

import type { PointerEvent as ReactPointerEvent } from 'react'
import { planRemoval } from '../../../../app/design/challenge/edit-system.ts'
import { isHandDrawn } from '../../../../app/design/whiteboard/empty-board.ts'
import { listDecisions } from '../../../../app/design/whiteboard/part-catalog.ts'
import { flattenRoutes } from '../../../../app/design/whiteboard/resolve-board.ts'
import { t } from '../../../base/i18n/translate.ts'
import { dismissNoticesByTopic, showNotice } from '../../../base/store/rpc-client-and-notices.ts'
import { removeTarget } from '../model/board-edits.ts'
import { editBoard, endGesture } from '../model/board-store.ts'
import type { BoardDesign, Design } from '../model/design.ts'
import { changeSystem } from '../model/design-edits.ts'
import { type Held, planDrop } from '../model/plan-drop.ts'
import type { Readings } from '../model/readings.ts'
import {
  balancerTarget,
  type Drop,
  findRouteId,
  getTargetKey,
  type Target,
} from '../model/targets.ts'
import { leaveResult, viewStore } from '../model/view-store.ts'
import {
  findDropElement,
  focusTarget,
  listHandles,
  type Pointer,
  readDropTarget,
  toDrawingPoint,
} from './board-elements.ts'
import { trackDrag } from './track-drag.ts'

const topic = 'board'

/** Returns an operation that uses a route. It prefers the busiest one, or else the lit one. */
export function findOperation(
  design: Design,
  route: string | undefined,
  readings?: Readings,
): string | undefined {
  if (design.mode === 'code') return undefined
  const names = design.operations
    .filter(({ calls }) => flattenRoutes(calls).some(({ id }) => id === route))
    .map(({ name }) => name)
  const byRate = readings?.operations.toSorted((a, b) => b.perSecond - a.perSecond)
  return (
    byRate?.find(({ method }) => names.includes(method))?.method ??
    names.find((name) => name === viewStore.get().operation) ??
    names[0]
  )
}

/** Selects a target and lights its route. */
export function select(design: Design, target: Target, isOpen: boolean): void {
  endGesture()
  const operation =
    target.type === 'operation' ? target.operation : findOperation(design, findRouteId(target))
  const isAssignable = isOpen && design.mode === 'board' && isHandDrawn(design.board)
  const hasPopover =
    target.type === 'operation' || getTargetKey(target) === balancerTarget.key
      ? isOpen && (isAssignable || target.type === 'shape')
      : target.type !== 'board' && target.type !== 'shape'
  viewStore.set({
    selectionCount: viewStore.get().selectionCount + 1,
    selected: hasPopover ? target : null,
    isOpen: isOpen && hasPopover,
    ...(operation && { operation }),
  })
}

export function closePopover(): void {
  endGesture()
  viewStore.set({ selected: null, isOpen: false })
}

export function pickUp(held: Held): void {
  closePopover()
  leaveResult()
  dismissNoticesByTopic(topic)
  // The lanes show neither notes nor machines that are still unused.
  const needsOverview = ['note', 'machine', 'operation'].includes(held.type)
  viewStore.set({ held, ...(needsOverview && { drawing: 'overview' }) })
  requestAnimationFrame(() => {
    const slots = listHandles('[data-accepts=true]')
    const first =
      slots.find(({ dataset }) => dataset.lit === 'true') ??
      slots[0] ??
      listHandles(':is(.board-piece, .overview-slot)')[0]
    first?.focus({ preventScroll: true })
  })
}

/** Returns what the user holds after picking up a target. */
export function toHeld({ board }: BoardDesign, target: Target): Held | null {
  if (target.type === 'table') return { type: 'table', kind: 'table', table: target.table }
  if (target.type === 'operation' && !board.model) return { ...target, kind: 'operation' }
  if (target.type === 'connector') return { ...target, kind: 'arrow' }
  if (target.type !== 'hop') return null
  return { type: 'part', kind: board.routes[target.route]![target.index]!.part, from: target }
}

export function drop(design: BoardDesign, held: Held, target: Target, pointer?: Pointer): void {
  applyDrop(design, planDrop(design, held, target, pointer && toDrawingPoint(pointer)))
}

/** With `keepsFocus`, the focus stays on the control that made the change. */
export function applyDrop(design: BoardDesign, plan: Drop, keepsFocus = false): void {
  viewStore.set({ held: null })
  if ('refusal' in plan) {
    if (plan.offer) select(design, plan.offer, true)
    else showNotice(plan.refusal, { topic })
    return
  }
  const { board, place, notice } = plan
  const hop = place.type === 'hop' && board.routes[place.route]?.[place.index]
  const hasSettings = hop
    ? listDecisions(design.kit, board, place.route, hop).length > 0
    : ['machine', 'note', 'arrow'].includes(place.type)
  select(design, place, hasSettings)
  if (!editBoard(board, hasSettings ? 'drop' : undefined)) {
    closePopover()
    return
  }
  if (notice) showNotice(notice, { topic })
  if (!hasSettings && !keepsFocus) focusTarget(place)
}

export function canRemove(design: Design, target: Target): boolean {
  if (design.mode === 'board') return removeTarget(design, target) !== null
  return (
    target.type === 'machine' &&
    !(target.machine.kind === 'service' && target.machine.name === design.system.entry)
  )
}

export function remove(design: Design, target: Target): void {
  if (!canRemove(design, target)) return
  closePopover()
  if (design.mode === 'board') editBoard(removeTarget(design, target)!)
  else if (target.type === 'machine') {
    const { kind, name } = target.machine
    changeSystem(...planRemoval(design.system, target.machine))
    if (kind === 'service') showNotice(t('challenge.serviceRemoved', { name }))
  }
  focusTarget(target.type === 'hop' ? { ...target, type: 'slot' } : target)
}

/** Picks something up once the pointer moves, and drops it where the pointer is released. */
export function watchDrag(
  start: ReactPointerEvent,
  design: BoardDesign,
  held: Held,
  onStart?: () => void,
): void {
  trackDrag(start, {
    onStart() {
      onStart?.()
      pickUp(held)
    },
    onEnd(event) {
      const target = event && readDropTarget(design, held, findDropElement(event))
      if (target && viewStore.get().held === held) drop(design, held, target, event)
      else viewStore.set({ held: null })
    },
  })
}
