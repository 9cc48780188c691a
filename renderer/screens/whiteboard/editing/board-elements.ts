/** Finds the elements of the editable drawing, and moves the focus between them. */
import type { Point } from '../../../../app/design/whiteboard/board-types.ts'
import { limitPoint } from '../model/board-edits.ts'
import type { BoardDesign } from '../model/design.ts'
import { type Held, planDrop } from '../model/plan-drop.ts'
import { getTargetKey, type Target } from '../model/targets.ts'

export const listHandles = (filter = ''): HTMLElement[] => [
  ...document.querySelectorAll<HTMLElement>(`.board-editor button[data-target]${filter}`),
]

/** Returns the target that contains an element, or null if the element is outside the board. */
export function readTarget(element: EventTarget | null): Target | null {
  if (!(element instanceof Element) || !element.closest('.board-editor')) return null
  const text = element.closest<HTMLElement>('[data-target]')?.dataset.target
  return text === undefined ? { type: 'board' } : JSON.parse(text)
}

/** Steps and settings cover much of a box, so the box takes what they refuse, except for parts. */
export function readDropTarget(
  design: BoardDesign,
  held: Held,
  element: EventTarget | null,
): Target | null {
  const target = readTarget(element)
  if (target === null || held.type === 'part') return target
  const box = readTarget((element as Element).closest('[data-kind][data-key]'))
  if (box?.type !== 'machine') return target
  const plan = planDrop(design, held, target)
  return 'refusal' in plan && plan.offer === undefined ? box : target
}

export type Pointer = Pick<MouseEvent, 'clientX' | 'clientY'>

/** Returns the element below the pointer or, on an arrow, its nearest step that takes the part. */
export function findDropElement({ clientX, clientY }: Pointer): Element | null {
  const element = document.elementFromPoint(clientX, clientY)
  const arrow = element?.closest<HTMLElement>('[data-target]')?.dataset.arrow
  if (arrow === undefined) return element
  const measureDistance = (slot: HTMLElement): number => {
    const { left, right, top, bottom } = slot.getBoundingClientRect()
    // The steps form a list with a ragged edge, so their widths must not decide.
    const horizontalPx = Math.max(left - clientX, clientX - right, 0)
    const verticalPx = Math.abs((top + bottom) / 2 - clientY)
    return verticalPx + horizontalPx / 100
  }
  const slots = listHandles('[data-accepts=true]').filter(
    (slot) => slot.closest<HTMLElement>('[data-arrow]')?.dataset.arrow === arrow,
  )
  return slots.sort((a, b) => measureDistance(a) - measureDistance(b))[0] ?? element
}

/** Returns the point of the overview below the pointer, except on "Any empty space". */
export function toDrawingPoint({ clientX, clientY }: Pointer): Point | undefined {
  const plane = document.querySelector<HTMLElement>('.board-editor .overview-plane')
  if (!plane || document.elementFromPoint(clientX, clientY)?.closest('.board-space'))
    return undefined
  const { left, top } = plane.getBoundingClientRect()
  const scale = Number(plane.dataset.scale)
  return limitPoint({ x: (clientX - left) / scale, y: (clientY - top) / scale })
}

export function findHandle(target: Target): HTMLElement | undefined {
  const matches = listHandles().filter(({ dataset }) => dataset.key === getTargetKey(target))
  return matches.find(({ dataset }) => dataset.target === JSON.stringify(target)) ?? matches[0]
}

/** Focuses a target once it is drawn, or the first handle if it no longer exists. */
export function focusTarget(target: Target): void {
  requestAnimationFrame(() =>
    (findHandle(target) ?? listHandles('[data-lit=true]')[0] ?? listHandles()[0])?.focus(),
  )
}

/** Left and Right follow the lit route. Otherwise, an arrow key leads to the nearest handle. */
export function findNeighbor(from: HTMLElement, key: string): HTMLElement | undefined {
  const sign = key === 'ArrowRight' || key === 'ArrowDown' ? 1 : -1
  const isHorizontal = key === 'ArrowLeft' || key === 'ArrowRight'
  // The overview has no rows, so these keys visit every box and then its arrows.
  const route = listHandles(from.closest('.overview') ? '' : '[data-lit=true]')
  if (isHorizontal && route.includes(from)) return route[route.indexOf(from) + sign]
  const measure = (element: HTMLElement) => {
    const { left, right, top, bottom } = element.getBoundingClientRect()
    return isHorizontal
      ? { along: (left + right) / 2, start: top, end: bottom }
      : { along: (top + bottom) / 2, start: left, end: right }
  }
  const origin = measure(from)
  const candidates = listHandles().flatMap((element) => {
    const { along, start, end } = measure(element)
    const distance = (along - origin.along) * sign
    const offset = Math.max(start - origin.end, origin.start - end)
    // A handle in the same row or column is always nearer than any other.
    const penalty = offset < 0 ? 0 : (isHorizontal ? 0 : 1000) + offset * 2
    return distance > 4 ? { element, cost: distance + penalty } : []
  })
  return candidates.sort((a, b) => a.cost - b.cost)[0]?.element
}
