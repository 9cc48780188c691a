/** Steps back and forward through the states of something; the present one lives elsewhere. */

/** What was, and what was taken back. */
export interface History<State> {
  /** Oldest first. */
  readonly past: readonly State[]
  /** The next to be made again first. */
  readonly future: readonly State[]
  /** Changes with this name are one with the last; '' is none. */
  readonly gesture: string
}

/** So many steps are remembered. */
const most = 200

/** Nothing was done yet. */
export function emptyHistory<State>(): History<State> {
  return { past: [], future: [], gesture: '' }
}

/** After a change from the state `before`. */
export function changed<State>(
  { past, gesture: last }: History<State>,
  before: State,
  gesture: string,
): History<State> {
  if (gesture !== '' && gesture === last) return { past, future: [], gesture }
  return { past: [...past, before].slice(-most), future: [], gesture }
}

/** One step back from `present`; null where there is none. */
export function undone<State>(
  { past, future }: History<State>,
  present: State,
): { history: History<State>; present: State } | null {
  const before = past.at(-1)
  if (before === undefined) return null
  const history = { past: past.slice(0, -1), future: [present, ...future], gesture: '' }
  return { history, present: before }
}

/** One step forward from `present`; null where there is none. */
export function redone<State>(
  { past, future }: History<State>,
  present: State,
): { history: History<State>; present: State } | null {
  const [after, ...rest] = future
  if (after === undefined) return null
  return { history: { past: [...past, present], future: rest, gesture: '' }, present: after }
}
