import type { PointerEvent as ReactPointerEvent } from 'react'

/** A pointer that moves less than this is clicking. */
const thresholdPx = 5

interface DragHandlers {
  onStart(): void
  onMove?(event: PointerEvent): void
  /** Receives null if the drag is canceled. */
  onEnd(event: PointerEvent | null): void
}

export function trackDrag(start: ReactPointerEvent, handlers: DragHandlers): void {
  if (start.button !== 0) return
  const listeners = new AbortController()
  const options = { signal: listeners.signal, capture: true }
  let phase: 'pressed' | 'dragging' | 'ended' = 'pressed'
  const move = (event: PointerEvent) => {
    const distancePx = Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY)
    if (phase === 'pressed' && distancePx >= thresholdPx) {
      phase = 'dragging'
      // The browser reports the end of a drag as a click too.
      addEventListener('click', (click) => click.stopPropagation(), options)
      handlers.onStart()
    }
    if (phase === 'dragging') handlers.onMove?.(event)
  }
  const end = (event: PointerEvent | null) => {
    if (phase === 'dragging') handlers.onEnd(event)
    phase = 'ended'
  }
  const release = (event: PointerEvent) => {
    setTimeout(() => listeners.abort())
    end(event.type === 'pointerup' ? event : null)
  }
  addEventListener('pointermove', move, options)
  addEventListener('pointerup', release, options)
  addEventListener('pointercancel', release, options)
  addEventListener('keydown', ({ key }) => key === 'Escape' && end(null), options)
}
