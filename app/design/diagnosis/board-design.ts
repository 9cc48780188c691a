/** Relates the code and the events of a generated design to its board. */

import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { DesignError } from '../challenge/design-error.ts'
import type { DesignRun } from '../challenge/design-run.ts'
import { toDesignFile } from '../challenge/design-workspace.ts'
import type { Board, BoardPlace } from '../whiteboard/board-types.ts'
import { findPlaces, type GeneratedDesign, generateDesign } from '../whiteboard/generate-design.ts'
import type { Kit } from '../whiteboard/kit-types.ts'
import { boardFile } from '../whiteboard/parse-board.ts'
import { resolveBoard } from '../whiteboard/resolve-board.ts'
import type { ResolvedBoard } from '../whiteboard/route-types.ts'

export interface BoardDesign extends GeneratedDesign {
  readonly kit: Kit
  readonly board: Board
  readonly stage: number
  readonly resolved: ResolvedBoard
}

/** `step` is the ID of a route. Without `hop`, this is the step itself or the call to it. */
export interface RoutePosition {
  readonly step: string
  readonly hop?: number
}

/** Throws a {@link DesignError} if the board is unfinished or has no meaning. */
export function buildBoardDesign(kit: Kit, board: Board, stage: number): BoardDesign {
  const { design, problems } = generateDesign(kit, board, stage)
  if (design === null)
    throw new DesignError(boardFile, undefined, problems.map(({ message }) => message).join(' '))
  return { ...design, kit, board, stage, resolved: resolveBoard(kit, board, stage) }
}

export function toRoutePosition(place: BoardPlace): RoutePosition | undefined {
  if (place.type === 'hop') return { step: place.route, hop: place.index }
  if (place.type === 'call') return { step: place.route }
  return place.type === 'step' ? { step: place.step } : undefined
}

/** Returns a function that finds the part of a route whose code caused an event. */
export function createEventLocator(
  trace: TraceReader,
  drawn: BoardDesign | undefined,
): (row: number) => RoutePosition | undefined {
  const known = new Map<number, RoutePosition | undefined>()
  return (event) => {
    // A delivery has no line, but the CPU work with which its handler starts has one.
    const isDelivery = trace.kind(event) === EventKind.deliver && event < trace.count
    const row = isDelivery && trace.parent(event + 1) === event ? event + 1 : event
    const lane = trace.instance(row)
    const key = lane * 2 ** 16 + trace.encodedLine(row)
    if (drawn !== undefined && !known.has(key)) {
      const file = trace.module(row) ?? toDesignFile(`${trace.lane(lane).service}.ts`)
      const places = findPlaces(drawn.spans, file, trace.line(row))
      known.set(key, places.map(toRoutePosition).find(Boolean))
    }
    return known.get(key)
  }
}

/** The trace rows at which a hop or a step was entered. */
export interface RouteEntries extends RoutePosition {
  readonly rows: readonly number[]
}

/** A hop such as a local cache leaves no event, but the run records each call of its function. */
export function listRouteEntries({ report }: DesignRun, { spans }: BoardDesign): RouteEntries[] {
  const calls = Object.entries(report.functionCalls ?? {}).map(([site, rows]) => {
    const [file, line] = site.split(':')
    return { file: toDesignFile(file!), line: Number(line), rows }
  })
  return spans.flatMap(({ file, functionLine, place }) => {
    const position = toRoutePosition(place)
    if (position === undefined || functionLine === undefined || place.type === 'call') return []
    const own = calls.filter((call) => call.file === file && call.line === functionLine)
    return { ...position, rows: own.flatMap(({ rows }) => rows) }
  })
}
