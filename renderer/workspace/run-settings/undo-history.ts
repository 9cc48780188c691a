/** An immutable undo and redo history. The caller holds the current state. */

export interface UndoHistory<State> {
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

export function createUndoHistory<State>(): UndoHistory<State> {
  return { past: [], future: [], gesture: '' }
}

/** Records a change from the state `before`. */
export function recordUndoStep<State>(
  { past, gesture: last }: UndoHistory<State>,
  before: State,
  gesture: string,
): UndoHistory<State> {
  if (gesture !== '' && gesture === last) return { past, future: [], gesture }
  return { past: [...past, before].slice(-maxUndoSteps), future: [], gesture }
}

/** Returns null if there is nothing to undo. */
export function applyUndo<State>(
  { past, future }: UndoHistory<State>,
  present: State,
): { history: UndoHistory<State>; present: State } | null {
  const before = past.at(-1)
  if (before === undefined) return null
  const history = { past: past.slice(0, -1), future: [present, ...future], gesture: '' }
  return { history, present: before }
}

/** Returns null if there is nothing to redo. */
export function applyRedo<State>(
  { past, future }: UndoHistory<State>,
  present: State,
): { history: UndoHistory<State>; present: State } | null {
  const [after, ...rest] = future
  if (after === undefined) return null
  return { history: { past: [...past, present], future: rest, gesture: '' }, present: after }
}
