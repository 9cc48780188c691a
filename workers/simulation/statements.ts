/** Statements found in services' code, so that a sweep's databases can hold them ready. */
import type { Expected } from '../../app/lab/realm.ts'
import type { RunParts } from '../../app/lab/run-parts.ts'

/**
 * `query(` or `$query(31,` and a text without parts of its own. What only looks like a statement
 * does no harm: Postgres refuses it, and nobody is told.
 */
const asked = /\bquery\(\s*(?:\d+,\s*)?(?:'([^'\\\n]+)'|"([^"\\\n]+)"|`([^`\\$]+)`)/g

/**
 * What shows how Postgres came to its answers: pages read, plans kept, statements counted, numbers
 * of transactions and places of rows.
 */
const looksInside =
  /\bexplain\b|\bpg_(?!sleep)|\btxid_|\btrack_|\b(?:xmin|xmax|cmin|cmax|ctid|oid|tableoid)\b/i

/** Numbers that go on from run to run on a server whose tables are only filled anew. */
const numbers = /\btxid_|\bpg_(?:current_(?:xact|snapshot)|xact)|\b(?:xmin|xmax|cmin|cmax)\b/i

/** Whether code asks for the numbers that a server gives to its transactions. */
export const seesNumbers = ({ services }: RunParts): boolean =>
  Object.values(services).some(({ code }) => numbers.test(code))

/**
 * The statements each service's code spells out, each once, in order. None where code looks at how
 * Postgres works, or where pages cost time: there it would show that somebody was there before.
 */
export function statementsOf({ definition, services }: RunParts): Expected {
  if (definition.spec.database?.pageMs) return {}
  if (Object.values(services).some(({ code }) => looksInside.test(code))) return {}
  const expected: Record<string, string[]> = {}
  for (const [program, { code }] of Object.entries(services)) {
    const texts = [...code.matchAll(asked)].map(([, a, b, c]) => a ?? b ?? c ?? '')
    const service = program.replace(/@.*/, '')
    expected[service] = [...new Set([...(expected[service] ?? []), ...texts])]
  }
  return expected
}
