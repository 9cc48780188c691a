/**
 * Encodes a model's state as a string, so that the search can recognize a state that it has seen.
 * Two states that a model could tell apart must never have the same encoding. The order of object
 * keys is the one exception, so that equal records that were built in different ways match.
 */
export function encodeState(state: unknown): string {
  if (typeof state === 'string') return JSON.stringify(state)
  if (typeof state === 'bigint') return `${state}n`
  if (typeof state === 'function' || typeof state === 'symbol') throw createError(typeof state)
  if (typeof state !== 'object' || state === null) return Object.is(state, -0) ? '-0' : `${state}`
  if (Array.isArray(state)) return `[${state.map(encodeState).join()}]`
  if (state instanceof Date) return `Date(${state.getTime()})`
  if (state instanceof Set) return `Set${encodeState([...state])}`
  if (state instanceof Map) return `Map${encodeState([...state])}`
  const prototype = Object.getPrototypeOf(state)
  if (prototype !== null && prototype !== Object.prototype) throw createError('class instance')
  const entries = Object.entries(state).sort(([a], [b]) => (a < b ? -1 : 1))
  return `{${entries.map(([key, value]) => `${JSON.stringify(key)}:${encodeState(value)}`).join()}}`
}

function createError(found: string): TypeError {
  return new TypeError(
    `checkLinearizability: the model's state contains a ${found}. ` +
      'Use only primitives, arrays, plain objects, dates, maps, and sets.',
  )
}
