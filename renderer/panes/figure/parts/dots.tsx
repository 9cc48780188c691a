/** Requests on a track, on their way somewhere, or waiting. */
import type { ComponentProps } from 'react'
import type { Frame } from '../frame.ts'
import { type Box, fitDotGrid, getGridPoint, type Point, type Side } from './geometry.ts'
import { RequestDot } from './shapes.tsx'

type DotStyle = Pick<ComponentProps<typeof RequestDot>, 'tone' | 'state' | 'radius'>

interface DotsProps<Item> extends DotStyle {
  readonly frame: Frame
  readonly items: readonly Item[] | undefined
  /** Overrides the common style for one item. */
  readonly getStyle?: (item: Item) => DotStyle
}

/** A request on a track, at the time of the event `at`. That is its own event by default. */
export function TrackDot(
  props: DotStyle & { frame: Frame; event: number; at?: number; y: number },
) {
  const { frame, event, at = event } = props
  return <RequestDot {...props} x={frame.getEventX(at)} isFocus={frame.isFocus(event)} />
}

/** Each item travels along the route, and it disappears when it arrives at its event. */
export function MovingDots<Item extends { event: number }>(
  props: DotsProps<Item> & { hops: number; route: (share: number, item: Item) => Point },
) {
  const { frame, items = [], hops, route, getStyle, ...style } = props
  return items.map((item) => {
    const share = frame.approach(item.event, hops)
    if (share === 0 || share === 1) return null
    const dot = { ...route(share, item), ...style, ...getStyle?.(item) }
    return <RequestDot key={item.event} event={item.event} {...dot} />
  })
}

/** Fills a box from one side. The dots shrink to fit, and those that still do not are omitted. */
export function DotPile<Item extends { event: number }>(
  props: DotsProps<Item> & { box: Box; side: Side; maxPitch?: number },
) {
  const { frame, items = [], box, side, maxPitch, getStyle, ...style } = props
  const grid = fitDotGrid(box, items.length, maxPitch)
  return items.slice(0, grid.capacity).map((item, i) => {
    const { event } = item
    const dot = { ...getGridPoint(box, grid, side, i), ...style, ...getStyle?.(item) }
    return (
      <RequestDot
        key={event}
        event={event}
        radius={grid.radius}
        isFocus={frame.isFocus(event)}
        {...dot}
      />
    )
  })
}
