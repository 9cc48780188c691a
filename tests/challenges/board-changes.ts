/** Describes the test boards as small changes to the reference boards. */
import type { Board, Hop } from '../../app/design/whiteboard/board-types.ts'

/** New values by their path in a board, such as `routes.findLink.0.ttlMs`. Null removes a value. */
export type BoardChanges = Readonly<Record<string, unknown>>

export interface BoardCase {
  readonly name: string
  /** The stage that is judged. Its reference board is the starting point, unless `base` is set. */
  readonly stage: number
  /** The stage of another reference board, or 0 for the starting board. */
  readonly base?: number
  readonly changes?: BoardChanges
  /** The trial and the requirement that reject the board. Otherwise, the board must pass. */
  readonly fails?: readonly [trial: string, requirement: string]
  /** A pattern for the reason of that failure. */
  readonly reason?: RegExp
}

export function changeBoard(board: Board, changes: BoardChanges): Board {
  const copy = JSON.parse(JSON.stringify(board))
  for (const [path, value] of Object.entries(structuredClone(changes))) {
    const keys = path.split('.')
    const last = keys.pop()!
    const parent = keys.reduce((object, key) => object[key], copy)
    if (value !== null) parent[last] = value
    else if (Array.isArray(parent)) parent.splice(Number(last), 1)
    else delete parent[last]
  }
  return copy
}

export function sharedCache(key: string, ttlMs: number): Hop {
  return { part: 'cache', store: 'cache', key, ttlMs, onOutage: 'skip' }
}

export function memoryCache(key: string, ttlMs: number, maxEntries = 60): Hop {
  return { part: 'cache', store: '(memory)', key, ttlMs, maxEntries }
}

export function queue(service: string, concurrency: number): Hop {
  return { part: 'queue', service, concurrency, onDuplicate: 'apply' }
}
