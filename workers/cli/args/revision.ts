import type { CliFlagDefinition } from './flag-definition.ts'
import { type CliFlagValues, UsageError } from './usage-error.ts'

export type RevisionArg = number | 'current'

export const revisionFlag: CliFlagDefinition = {
  value: 'N|current',
  help: 'Use this revision of a shipped lab.',
}

/** Returns an empty object if the flag is absent. Throws a {@link UsageError}. */
export function parseRevisionArg(flagValues: CliFlagValues): { revision?: RevisionArg } {
  const text = flagValues.get('revision')?.[0]
  if (text === undefined) return {}
  if (text === 'current') return { revision: text }
  if (/^[1-9]\d*$/.test(text)) return { revision: Number(text) }
  throw new UsageError(`--revision must be a positive integer or "current", but it is "${text}".`)
}
