/** The parts that plot a value against the time axis. */
import { axisLeftPx, type Frame } from '../frame.ts'
import { type Ink, inks, type Tone, tones } from './colors.ts'
import type { Box } from './geometry.ts'
import { RequestDot } from './shapes.tsx'
import { Label } from './text.tsx'
import { TrackLine } from './tracks.tsx'

/** A value of the vertical scale, to the left of the axis. `y` is the position of the value. */
export function ScaleLabel({ y, text, ink = 'faint' }: { y: number; text: string; ink?: Ink }) {
  return (
    <Label x={axisLeftPx - 8} y={y + 4} anchor="end" ink={ink}>
      {text}
    </Label>
  )
}

/** A labeled level across the chart. A limit is dashed. */
export function ScaleLine(props: { frame: Frame; y: number; text: string; isLimit?: boolean }) {
  const { frame, y, text, isLimit } = props
  const style = isLimit && { stroke: inks.faint, strokeDasharray: '4 4' }
  return (
    <>
      <TrackLine frame={frame} y={y} {...style} />
      <ScaleLabel y={y} text={text} ink={isLimit ? 'normal' : 'faint'} />
    </>
  )
}

/** Returns the path of a value that starts at `y` and changes at events, up to the playhead. */
export function getStepPath<Item extends { event: number }>(
  frame: Frame,
  y: number,
  items: readonly Item[],
  getY: (item: Item, index: number) => number,
): string {
  const steps = items.map((item, i) =>
    frame.has(item.event) ? `H${frame.getEventX(item.event).toFixed(1)}V${getY(item, i)}` : '',
  )
  return `M${axisLeftPx} ${y}${steps.join('')}H${frame.getX(frame.nowMs)}`
}

/** Fills the area between a path, which starts at `left`, and the level `floor`. */
export function Area(props: { d: string; floor: number; left?: number; tone?: Tone }) {
  const { d, floor, left = axisLeftPx, tone = 'subject' } = props
  return <path d={`${d}V${floor}H${left}z`} fill={tones[tone].fill} stroke={tones[tone].line} />
}

/** One value of a bar chart. The point is the middle of its base. */
export function ValueColumn(props: Box & { tone: Tone; event?: number }) {
  const { x, y, width, height, tone, event } = props
  const box = { x: x - width / 2, y: y - height, width, height }
  return <rect data-event={event} {...box} rx={1} fill={tones[tone].line} />
}

const maxPlottedRequests = 800

/**
 * Keeps every `step`th request of each outcome. One count for all of them could skip every failure,
 * because round robin makes failures periodic.
 */
export function thinRequests<Request>(
  requests: readonly Request[],
  step: number,
  getOutcome: (request: Request) => unknown,
): Request[] {
  const counts = new Map<unknown, number>()
  return requests.filter((request) => {
    const count = counts.get(getOutcome(request)) ?? 0
    counts.set(getOutcome(request), count + 1)
    return count % step === 0
  })
}

interface TimedRequest {
  readonly event: number
  readonly endEvent?: number
  readonly isFailure?: boolean
  readonly isRejected?: boolean
  readonly outcome?: 'wrong' | 'failed'
}

const getDotState = ({ outcome, isFailure, isRejected }: TimedRequest) =>
  outcome ?? (isFailure ? 'failed' : isRejected ? 'hollow' : 'normal')

/** Plots the latency of each request that has ended, at the time of its start or its end. */
export function LatencyDots(props: {
  frame: Frame
  requests: readonly TimedRequest[]
  at: 'event' | 'endEvent'
  ceiling: number
  floor: number
  maxMs: number
}) {
  const { frame, requests, at, ceiling, floor, maxMs } = props
  const { run } = frame
  const radii = { normal: requests.length > 60 ? 2.5 : 3.5, hollow: 4, failed: 4, wrong: 6 }
  return thinRequests(requests, Math.ceil(requests.length / maxPlottedRequests), getDotState)
    .filter(({ endEvent }) => frame.has(endEvent))
    .map((request) => {
      const { event, endEvent } = request
      const state = getDotState(request)
      const share = Math.min(1, (run.getMs(endEvent) - run.getMs(event)) / maxMs)
      const [x, y] = [frame.getX(run.getMs(request[at])), floor - (floor - ceiling) * share]
      return (
        <RequestDot
          key={event}
          {...{ event, x, y, state }}
          radius={radii[state]}
          isFocus={frame.isFocus(event)}
        />
      )
    })
}
