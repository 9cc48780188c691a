/** Compares single decisions with the reference board, which is known to pass. */
import { findStore } from '../whiteboard/board-lookup.ts'
import type { Board, BoardPlace } from '../whiteboard/board-types.ts'
import type { Evidence } from './failure-evidence.ts'

const sortEntries = (record: object) => Object.entries(record).sort()

/** Returns the settings at a place without the names of machines, which the learner chooses. */
function readSettings(board: Board, place: BoardPlace): unknown {
  const readRoute = (route: string) =>
    (board.routes[route] ?? []).map(({ service, store, log, ...hop }) => sortEntries(hop))
  switch (place.type) {
    case 'choice':
      return board.choices[place.choice]
    case 'hop':
      return readRoute(place.route)
    case 'step':
      return readRoute(place.step)
    case 'shardKey':
      return Object.values(board.shardKeys)
    case 'table': {
      const { at, unique = [], indexes = [] } = board.tables[place.table] ?? {}
      return [findStore(board.system, at)?.kind, unique.toSorted(), indexes.toSorted()]
    }
    case 'machine': {
      const { entry, services } = board.system
      return place.machine.kind === 'service' && (services[entry]?.replicas ?? 1)
    }
    default:
      return undefined
  }
}

/** Returns the places at which a board differs from its reference. A learner's model has none. */
export function findDeviations(
  { run, drawn }: Evidence,
  places: readonly BoardPlace[],
): BoardPlace[] {
  if (drawn === undefined || drawn.board.model !== undefined) return []
  const { id, library } = run.design.challenge
  const reference: Board = JSON.parse(library[`${id}/whiteboard/stage-${drawn.stage}.json`]!)
  const format = (board: Board, place: BoardPlace) => JSON.stringify(readSettings(board, place))
  return places.filter((place) => format(drawn.board, place) !== format(reference, place))
}
