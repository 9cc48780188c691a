import {
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  useEffect,
  useMemo,
  useState,
} from 'react'
import type { CallRate } from '../../../../app/design/challenge/count-calls.ts'
import type { DesignFailure } from '../../../../app/design/diagnosis/failure-types.ts'
import type { BoardDrawing, BoardPlace } from '../../../../app/design/whiteboard/board-types.ts'
import { isHandDrawn } from '../../../../app/design/whiteboard/empty-board.ts'
import { partCatalog } from '../../../../app/design/whiteboard/part-catalog.ts'
import { flattenRoutes } from '../../../../app/design/whiteboard/resolve-board.ts'
import { t } from '../../../base/i18n/translate.ts'
import { useStore } from '../../../create-store.ts'
import { Drawing, listLitKeys } from '../drawing/Drawing.tsx'
import { listStepsTo } from '../model/assign-steps.ts'
import type { BoardDesign, Design } from '../model/design.ts'
import { buildDesignGraph, buildRouteGraph } from '../model/design-graph.ts'
import { type Held, planDrop } from '../model/plan-drop.ts'
import { omitRates, type Readings } from '../model/readings.ts'
import { getTargetKey, type Target } from '../model/targets.ts'
import { leaveResult, viewStore } from '../model/view-store.ts'
import { markFailure } from '../overview/mark-failure.ts'
import { Overview } from '../overview/Overview.tsx'
import { findMovable, moveWithKey, moveWithPointer } from './arrange-actions.ts'
import {
  closePopover,
  drop,
  findOperation,
  pickUp,
  remove,
  select,
  toHeld,
  watchDrag,
} from './board-actions.ts'
import {
  findDropElement,
  findNeighbor,
  listHandles,
  readDropTarget,
  readTarget,
} from './board-elements.ts'
import { HeldCard } from './HeldCard.tsx'
import { SettingsPopover } from './SettingsPopover.tsx'
import { ViewBar } from './ViewBar.tsx'
import './editing.css'

/** Both pieces of a divided slot accept a part, but only the one on which it will lie opens. */
function opensSlot(design: BoardDesign, held: Held, target: Target): boolean {
  if (held.type === 'connector') return listStepsTo(design, target).length > 0
  if (target.type === 'table' || target.type === 'operation') return false
  if (held.type === 'note' && target.type !== 'board') return false
  if (held.type === 'part' && target.type === 'slot' && target.side)
    if ((target.side === 'owner') !== (partCatalog[held.kind].isAtDatabase === true)) return false
  return 'board' in planDrop(design, held, target)
}

/** The board is one stop of the Tab key, which returns to the handle that last had the focus. */
function setTabStop(stop: HTMLElement | undefined): void {
  for (const handle of listHandles()) handle.tabIndex = handle === stop ? 0 : -1
}

/** Draws a design and handles the pointer and the keyboard for all of its elements. */
export function BoardEditor(props: {
  design: Design
  readings: Readings | null
  calls: readonly CallRate[] | undefined
  isEditable: boolean
  /** The decisions that caused a failure. */
  causes?: readonly BoardPlace[] | undefined
  /** The overview marks the arrow on which this failure has its cause. */
  failure?: DesignFailure | undefined
  /** Rates explain an overload, but no other failure. */
  hidesRates?: boolean | undefined
}) {
  const { design, readings, calls, isEditable, causes, failure, hidesRates } = props
  const [draft, setDraft] = useState<BoardDrawing | null>(null)
  const view = useStore(viewStore, (all) => all)
  const { operation, selected, isOpen, held } = view
  const board = design.mode === 'board' ? design : null
  // The lanes show one operation, so a new drawing has only its overview.
  const hasViews = !board || !isHandDrawn(board.board) || board.operations.length > 0
  const drawing = hasViews ? view.drawing : 'overview'
  const chosen = board?.operations.find(({ name }) => name === operation)
  const current = chosen ?? (drawing === 'routes' ? board?.operations[0] : undefined)
  // A job belongs to no operation, so the lanes always include it.
  const graph = useMemo(
    () =>
      design.mode === 'board'
        ? buildRouteGraph(design, flattenRoutes([...(current?.calls ?? []), ...design.jobs]))
        : buildDesignGraph(design, calls),
    [design, calls, current],
  )
  const lit = new Set(
    current && [`operation/${current.name}`, ...listLitKeys(graph, flattenRoutes(current.calls))],
  )
  const accepts = board && held ? (target: Target) => opensSlot(board, held, target) : undefined
  useEffect(() => {
    if (chosen || !readings) return
    const [busiest] = readings.operations.toSorted((a, b) => b.perSecond - a.perSecond)
    viewStore.set({
      operation:
        findOperation(design, readings.exhausted?.step, readings) ?? busiest?.method ?? null,
    })
  }, [chosen, readings, design])
  useEffect(() => setTabStop(listHandles('[tabindex="0"]')[0] ?? listHandles()[0]))

  const onClick = (event: MouseEvent) => {
    const element = held && event.detail > 0 ? findDropElement(event) : event.target
    const target = board && held ? readDropTarget(board, held, element) : readTarget(element)
    if (target === null) return
    if (board && held) return drop(board, held, target, event.detail > 0 ? event : undefined)
    if (board && target.type === 'connector') return pickUp(toHeld(board, target)!)
    if (board && (event.target as Element).closest('[data-vacant]'))
      return drop(board, { type: 'machine', kind: 'service' }, target)
    select(design, target, true)
    if (viewStore.get().isOpen) leaveResult()
  }
  const onPointerDown = (event: PointerEvent) => {
    const target = readTarget(event.target)
    const item = board && target && !held && toHeld(board, target)
    const movable = board && !held && findMovable(event.target)
    if (item) watchDrag(event, board, item)
    else if (movable) moveWithPointer(event, board.board, movable, setDraft)
  }
  const onFocus = ({ target }: FocusEvent<HTMLElement>) => {
    if (target.dataset.target) setTabStop(target)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const element = event.target as HTMLElement
    const target = readTarget(element)
    const { key } = event
    if (target === null || event.altKey || event.ctrlKey || event.metaKey) return
    const item = board && toHeld(board, target)
    const movable = board && !held && event.shiftKey && findMovable(element)
    if (key.startsWith('Arrow') && movable) moveWithKey(board.board, movable, key)
    else if (key.startsWith('Arrow')) {
      const slots = listHandles('[data-accepts=true]')
      const step = key === 'ArrowRight' || key === 'ArrowDown' ? 1 : -1
      const next =
        slots.at((slots.indexOf(element) + step) % slots.length) ?? findNeighbor(element, key)
      next?.focus()
    } else if (key === ' ' && board && held)
      drop(board, held, readDropTarget(board, held, element)!)
    else if (key === ' ' && item) pickUp(item)
    else if ((key === 'Delete' || key === 'Backspace') && !held) remove(design, target)
    else if (key === 'Escape') closePopover()
    else return
    event.preventDefault()
  }
  const selectedKey = selected ? getTargetKey(selected) : undefined
  const faulty = causes?.map(getTargetKey)
  const mark = useMemo(
    () => (board && failure ? markFailure(board, failure) : undefined),
    [board, failure],
  )
  const shown = readings && hidesRates ? omitRates(readings) : readings
  const scene = { design, readings: shown, lit, isEditable, selectedKey, accepts, faulty, mark }
  return (
    <>
      <ViewBar {...{ design, isEditable, hasViews }} operation={current?.name ?? ''} />
      <section
        className="board-editor"
        aria-label={t('challenge.diagram')}
        data-editable={isEditable}
        {...(isEditable && { onClick, onPointerDown, onFocus, onKeyDown })}
      >
        {isEditable && <p className="hidden-text">{t('board.keyboardHelp')}</p>}
        {drawing === 'overview' ? (
          <Overview scene={scene} calls={calls} draft={draft} />
        ) : (
          <Drawing scene={scene} graph={graph} />
        )}
      </section>
      {board && held && <HeldCard design={board} held={held} />}
      {isEditable && isOpen && selected && <SettingsPopover design={design} target={selected} />}
    </>
  )
}
