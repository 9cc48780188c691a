/**
 * What a statement may leave in its session, as far as its text tells. The rest is told in-band:
 * see `session-sql.ts`.
 */
import { kindOf, statementWords } from './tokenizer.ts'

/** What a session can have of its own besides settings. */
export type Thing = 'channels' | 'cursors' | 'locks' | 'prepared' | 'sequences' | 'tables'

/** Settings by name, and kinds of things; too many do no harm but cost time. */
export interface Possessions {
  readonly settings: readonly string[]
  readonly things: readonly Thing[]
}

const named = String.raw`set\s+(?:session\s+)?("?[a-z_][\w.$"]*)`
const set = new RegExp(String.raw`\b${named}`, 'gi')
/** What precedes a command in a script, in the body of a function, or in a string for EXECUTE. */
const beforeCommand = String.raw`(?:;|\$|'|\bbegin|\bthen|\belse|\bloop)\s*`
/** In a body `set` also stands in the middle of an UPDATE. */
const setInBody = new RegExp(`${beforeCommand}${named}`, 'gi')
const thingsInBody: readonly (readonly [Thing, RegExp])[] = [
  ['prepared', new RegExp(String.raw`${beforeCommand}prepare\s`, 'i')],
  ['channels', new RegExp(String.raw`${beforeCommand}listen\s`, 'i')],
  ['cursors', /\bwith\s+hold\b/i],
]

/** Whether SQL or service code reads the last value that a session took from a sequence. */
export const readsSequences = (text: string): boolean => /\b(?:currval|lastval)\b/i.test(text)

/** What is not called by its name behind `set`. */
const settingsBehind: Readonly<Record<string, readonly string[]>> = {
  time: ['timezone'],
  names: ['client_encoding'],
  schema: ['search_path'],
  characteristics: ['isolation', 'read_only', 'deferrable'].map(
    (it) => `default_transaction_${it}`,
  ),
  // These end with their transaction, or are the session's own: a service keeps its role.
  local: [],
  transaction: [],
  constraints: [],
  role: [],
  authorization: [],
}

const settingsIn = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].flatMap(([, name]) => {
    const setting = name!.toLowerCase().replaceAll('"', '')
    return Object.hasOwn(settingsBehind, setting) ? settingsBehind[setting]! : [setting]
  })

/** What the statements of a text may leave in their session; null for nothing, as most do. */
export function possessionsOf(text: string, statements = statementWords(text)): Possessions | null {
  const settings: string[] = []
  const things = new Set<Thing>()
  for (const words of statements) {
    const kind = kindOf(words)
    if (kind === 'session' && words[0] === 'set') settings.push(...settingsIn(text, set))
    else if (words[0] === 'prepare') things.add('prepared')
    else if (words[0] === 'declare' && words.includes('hold')) things.add('cursors')
    else if (words[0] === 'listen') things.add('channels')
    else if (kind === 'schema') {
      settings.push(...settingsIn(text, setInBody))
      for (const [thing, pattern] of thingsInBody) if (pattern.test(text)) things.add(thing)
      if (/(?:\b|pg_)temp(?:orary)?\b/i.test(text)) things.add('tables')
    }
  }
  if (readsSequences(text)) things.add('sequences')
  return settings.length + things.size === 0 ? null : { settings, things: [...things] }
}
