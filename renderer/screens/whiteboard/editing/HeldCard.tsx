import { useEffect, useMemo, useState } from 'react'
import { createPortal } from 'react-dom'
import type { Point } from '../../../../app/design/whiteboard/board-types.ts'
import { t } from '../../../base/i18n/translate.ts'
import { PartIcon } from '../drawing/PartIcon.tsx'
import { analyzeBoard, type BoardDesign } from '../model/design.ts'
import { labelService } from '../model/label-machine.ts'
import { labelStep } from '../model/label-step.ts'
import { getItemName } from '../model/place-items.ts'
import { type Held, planDrop } from '../model/plan-drop.ts'
import { findRouteId, getTargetKey, type Target } from '../model/targets.ts'
import { viewStore } from '../model/view-store.ts'
import { findDropElement, readDropTarget } from './board-elements.ts'

const [cardWidthPx, cardHeightPx] = [260, 120]

function describeDrop(design: BoardDesign, held: Held, target: Target | null): string {
  const plan = target && planDrop(design, held, target)
  if (!plan) return t('board.dropHelp')
  if ('refusal' in plan) return plan.refusal
  const { bill } = analyzeBoard(design.kit, plan.board, design.stage)
  const amount = Math.max(0, (bill ?? 0) - (design.bill ?? 0))
  return [
    labelStep(design, findRouteId(held.type === 'connector' ? plan.place : target) ?? ''),
    amount > 0 ? t('board.addedCost', { amount }) : t('board.dropHere'),
  ]
    .filter(Boolean)
    .join(' · ')
}

/** Follows the pointer or the focus, and states the price or the refusal of the place below it. */
export function HeldCard({ design, held }: { design: BoardDesign; held: Held }) {
  const [position, setPosition] = useState<{ x: number; y: number; element: Element } | null>(null)
  useEffect(() => {
    const origin = document.activeElement as HTMLElement | null
    const listeners = new AbortController()
    const options = { signal: listeners.signal, capture: true }
    let followsPointer = false
    const followPointer = (event: PointerEvent) => {
      followsPointer = true
      const element = findDropElement(event) ?? (event.target as Element)
      setPosition({ x: event.clientX, y: event.clientY, element })
    }
    const followFocus = ({ target }: FocusEvent) => {
      const element = target as Element
      const { left, width, bottom } = element.getBoundingClientRect()
      if (!followsPointer) setPosition({ x: left + width / 2, y: bottom - 12, element })
    }
    const cancel = (event: KeyboardEvent) => {
      followsPointer = false
      if (event.key !== 'Escape') return
      event.stopPropagation()
      viewStore.set({ held: null })
      origin?.focus()
    }
    addEventListener('pointermove', followPointer, options)
    addEventListener('focusin', followFocus, options)
    addEventListener('keydown', cancel, options)
    return () => listeners.abort()
  }, [])
  const element = position?.element ?? null
  const text = useMemo(
    () => describeDrop(design, held, readDropTarget(design, held, element)),
    [design, held, element],
  )
  const style = position
    ? {
        left: Math.min(position.x + 14, innerWidth - cardWidthPx),
        top: Math.min(position.y + 14, innerHeight - cardHeightPx),
      }
    : { opacity: 0 }
  return createPortal(
    <>
      {held.type === 'connector' && position && <HeldArrow service={held.service} end={position} />}
      <div className="board-held" role="status" style={style}>
        <b>
          <PartIcon name={held.kind === 'operation' ? 'grip' : held.kind} size={18} />{' '}
          {held.type === 'table' || held.type === 'operation'
            ? getItemName(held)
            : held.type === 'connector'
              ? labelService(design, held.service)
              : t(`boardPart.${held.kind}`)}
        </b>
        {text}
      </div>
    </>,
    document.body,
  )
}

function HeldArrow({ service, end }: { service: string; end: Point }) {
  const key = getTargetKey({ type: 'connector', service })
  const start = document.querySelector(`.board-editor [data-key="${key}"]`)?.getBoundingClientRect()
  if (start === undefined) return null
  return (
    <svg className="board-held-arrow" aria-hidden="true">
      <line x1={start.x + start.width / 2} y1={start.y + start.height / 2} x2={end.x} y2={end.y} />
    </svg>
  )
}
