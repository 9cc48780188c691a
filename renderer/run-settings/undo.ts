/** An immutable undo and redo history. The caller holds the current state. */

export interface History<State> {
  /** Earlier states, oldest first. */
  readonly past: readonly State[]
  /** Undone states, starting with the next one to redo. */
  readonly future: readonly State[]
  /**
   * A change with this gesture name merges with the previous change. An empty name never merges.
   */
  readonly gesture: string
}

const maxUndoSteps = 200

export function emptyHistory<State>(): History<State> {
  return { past: [], future: [], gesture: '' }
}

/** Records a change from the state `before`. */
export function changed<State>(
  { past, gesture: last }: History<State>,
  before: State,
  gesture: string,
): History<State> {
  if (gesture !== '' && gesture === last) return { past, future: [], gesture }
  return { past: [...past, before].slice(-maxUndoSteps), future: [], gesture }
}

/** Returns null if there is nothing to undo. */
export function undone<State>(
  { past, future }: History<State>,
  present: State,
): { history: History<State>; present: State } | null {
  const before = past.at(-1)
  if (before === undefined) return null
  const history = { past: past.slice(0, -1), future: [present, ...future], gesture: '' }
  return { history, present: before }
}

/** Returns null if there is nothing to redo. */
export function redone<State>(
  { past, future }: History<State>,
  present: State,
): { history: History<State>; present: State } | null {
  const [after, ...rest] = future
  if (after === undefined) return null
  return { history: { past: [...past, present], future: rest, gesture: '' }, present: after }
}
