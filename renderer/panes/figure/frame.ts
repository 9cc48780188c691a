/** A frame is everything that a drawing needs besides its data: a size and a moment of a run. */

import type { ReactNode } from 'react'
import { inputLaneName } from '../../../app/model/protocol/user-inputs.ts'
import { collectFaultMarks, type FaultMarks } from '../../../app/model/trace/fault-marks.ts'
import { isSeparatedByPartition } from '../../../app/model/trace/fault-target-names.ts'
import type { TraceLane } from '../../../app/model/trace/format.ts'
import { OutageIndex, type OutageKind } from '../../../app/model/trace/indexes/outages.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { getServiceColorByName } from '../../base/theme/colors.ts'

export interface Period {
  readonly fromMs: number
  readonly toMs: number
}

/** The margins of the time axis, which the scrubber shares so that both playheads line up. */
export const axisLeftPx = 170
export const marginPx = 20

/** Every kind must fit into the smallest size. A smaller pane scales or scrolls the drawing. */
export const drawingSize = { minWidth: 800, minHeight: 460, maxWidth: 1_100, maxHeight: 680 }

/** A real hop is too short to see, so every hop is drawn as this share of the period. */
export const hopShare = 0.06

/** The facts about a run that do not depend on the playhead. */
export class FigureRun {
  readonly reader: TraceReader
  readonly endMs: number
  readonly #services: readonly string[]
  readonly #outages: OutageIndex
  #faultMarks: FaultMarks | undefined

  /** `services` is in the order that determines their colors. */
  constructor(reader: TraceReader, endMs: number, services: readonly string[]) {
    this.reader = reader
    this.endMs = endMs
    this.#services = services
    this.#outages = new OutageIndex(reader)
    this.#outages.extend(reader.count)
  }

  /** Returns the time of an event. An event that is missing or never occurs is at infinity. */
  getMs(event: number | undefined): number {
    if (event === undefined || event > this.reader.count) return Number.POSITIVE_INFINITY
    return event < 1 ? 0 : this.reader.time(event) / 1_000
  }

  /** Returns the last event at or before a time. */
  getRowAt(ms: number): number {
    return this.reader.rowAt(Math.round(ms * 1_000))
  }

  /** Returns the ID of the end-to-end request that an event belongs to, or 0. */
  getRequest(event: number): number {
    const { reader } = this
    if (event < 1 || event > reader.count) return 0
    // A figure follows an input from its first row, which does not name its own request.
    return reader.request(event) || (this.isInput(event) ? event : 0)
  }

  /** Returns whether the user sent this event. */
  isInput(event: number): boolean {
    const { reader } = this
    if (event < 1 || event > reader.count) return false
    return reader.lane(reader.instance(event)).name === inputLaneName
  }

  /** Returns the name of the machine on which an event occurred. */
  getMachine(event: number | undefined): string | undefined {
    if (event === undefined || event < 1 || event > this.reader.count) return undefined
    const { kind, name } = this.reader.lane(this.reader.instance(event))
    // A request of a load belongs to the machine that receives it.
    return (kind === 'load' ? this.reader.lane(this.reader.peer(event)).name : name) || undefined
  }

  /** Returns the color of a service, or of an instance such as `server#2`. */
  getColor(name: string): string {
    return getServiceColorByName(this.#services, name.replace(/#.*/, ''))
  }

  get faultMarks(): FaultMarks {
    this.#faultMarks ??= collectFaultMarks(this.reader)
    return this.#faultMarks
  }

  /** Returns whether a partition separates two machines at a row. `*` stands for all others. */
  isCut(a: string, b: string, row: number): boolean {
    const getLane = (name: string): TraceLane =>
      this.reader.lanes.find((lane) => lane.name === name) ?? {
        name,
        service: name,
        kind: 'service',
      }
    return this.faultMarks.faults.some(
      ({ kind, target, peer, from, to }) =>
        kind === 'partition' &&
        from <= row &&
        row < to &&
        isSeparatedByPartition({ a: target, b: peer }, getLane(a), getLane(b)),
    )
  }

  /** Returns the outages of an instance as ranges of events. `to` is infinite if it never ends. */
  listOutages(instance: string): { kind: OutageKind; from: number; to: number; peer: string }[] {
    const getName = (lane: number) => this.reader.lane(lane).name
    return this.#outages.all.flatMap(({ kind, lane, peer, from, to }) => {
      const sides = [getName(lane), getName(peer)]
      const side = sides.indexOf(instance)
      return side < 0 ? [] : { kind, from, to, peer: sides[1 - side]! }
    })
  }
}

export interface FrameInput {
  readonly run: FigureRun
  readonly width: number
  readonly height: number
  readonly period: Period
  readonly nowMs: number
  /** The last event that has happened. */
  readonly row: number
  /** While a prediction is unanswered, the last event that may be shown. Otherwise, null. */
  readonly coverRow: number | null
  /** The event that the lesson or a failure points to, or 0. */
  readonly focusEvent: number
  /** The part that the lesson highlights. */
  readonly part: string | null
  /** True if the figure draws parameters that the edited code might not obey. */
  readonly hasSettings?: boolean
}

export interface Frame extends FrameInput {
  /** Returns the position of a time on the axis. It stays within the axis. */
  getX(ms: number): number
  /** Returns the position of an event on the axis. */
  getEventX(event: number | undefined): number
  /** Returns the position of an event or, until it happens, that of the playhead. */
  getElapsedX(event: number | undefined): number
  /** Returns whether an event has happened. */
  has(event: number | undefined): boolean
  /**
   * Returns how far something has traveled that arrives at an event, from 0 to 1. Motion ends at
   * the event, so a frame that stops there shows the result. `hops` scales the duration.
   */
  approach(event: number | undefined, hops?: number): number
  /** Returns how far something has traveled that left at an event, from 0 to 1. */
  depart(event: number | undefined, hops?: number): number
  /** Returns whether an event is, or belongs to the same request as, the event in focus. */
  isFocus(event: number): boolean
  /** Returns the fault or lifecycle state of an instance now, apart from partitions. */
  getOutage(instance: string): OutageKind | null
  /** Returns whether a partition separates two machines now. `*` stands for all others. */
  isCut(a: string, b: string): boolean
}

export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value))

export const interpolate = (from: number, to: number, share: number): number =>
  from + (to - from) * share

/** Starts and ends a motion gently. */
export const ease = (share: number): number => share * share * (3 - 2 * share)

export function createFrame(input: FrameInput): Frame {
  const { run, period, nowMs, row, coverRow, focusEvent } = input
  const spanMs = Math.max(0.001, period.toMs - period.fromMs)
  const hopMs = spanMs * hopShare
  const has = (event: number | undefined) => event !== undefined && event <= row
  const focusRequest = run.getRequest(focusEvent)
  const getX = (ms: number) =>
    interpolate(axisLeftPx, input.width - marginPx, clamp((ms - period.fromMs) / spanMs, 0, 1))
  return {
    ...input,
    getX,
    getEventX: (event) => getX(run.getMs(event)),
    getElapsedX: (event) => getX(Math.min(nowMs, run.getMs(event))),
    has,
    approach(event, hops = 1) {
      if (has(event)) return 1
      if (event === undefined || (coverRow !== null && event > coverRow)) return 0
      return clamp(1 - (run.getMs(event) - nowMs) / (hopMs * hops), 0, 0.999)
    },
    depart: (event, hops = 1) =>
      has(event) ? clamp((nowMs - run.getMs(event)) / (hopMs * hops), 0, 1) : 0,
    isFocus: (event) =>
      focusEvent > 0 &&
      (event === focusEvent || (focusRequest > 0 && run.getRequest(event) === focusRequest)),
    isCut: (a, b) => run.isCut(a, b, row),
    getOutage: (instance) =>
      run
        .listOutages(instance)
        .findLast(({ kind, from, to }) => kind !== 'partition' && from <= row && row < to)?.kind ??
      null,
  }
}

export interface DrawingProps<Data> {
  readonly data: Data
  readonly frame: Frame
}

/** How the app shows one kind of view. */
export interface FigureKind<Data> {
  /** Returns the children of an `<svg>` of the frame's size. It must be a pure function. */
  readonly Drawing: (props: DrawingProps<Data>) => ReactNode
  /** Returns one sentence of measured values, for a run or a moment without a written caption. */
  describe(data: Data, frame: Frame): string
  /** If the figure shows one item at a time, returns the item that it shows for an event. */
  chooseSubject?(data: Data, run: FigureRun, event: number): object | undefined
  /** If items replace each other within a period, returns when the frame's item appeared. */
  getSceneStartMs?(data: Data, frame: Frame): number
  /** Returns the number of instances for which the drawing has no room, unless it counts them. */
  countHidden?(data: Data): number
  /** Chooses the period to play, if it depends on the event in focus. */
  choosePeriod?(data: Data, run: FigureRun, focusEvent: number): Period | undefined
}
