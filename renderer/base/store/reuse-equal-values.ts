/** Returns `fresh` with the values of `shown` that are equal, so that they are not drawn again. */
export function reuseEqualValues<State extends object>(shown: State, fresh: State): State {
  const keys = Object.keys(fresh) as (keyof State)[]
  const equal = keys.filter((key) => JSON.stringify(shown[key]) === JSON.stringify(fresh[key]))
  return { ...fresh, ...Object.fromEntries(equal.map((key) => [key, shown[key]])) }
}
