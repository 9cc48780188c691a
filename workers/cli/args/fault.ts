import { formatList, suggestAlternatives } from '../../../app/lab/name-suggestions.ts'
import { faultSchema } from '../../../app/protocol/input-schemas.ts'
import { faultKinds } from '../../../app/sdk/fault-kinds.ts'
import type { Fault } from '../../../app/sdk/orrery.d.ts'
import { UsageError } from './usage-error.ts'

/**
 * Parses the JSON value of `--fault`. Throws a {@link UsageError} that names the invalid fields.
 */
export function parseFaultArg(text: string): Fault {
  let data: unknown
  try {
    data = JSON.parse(text)
  } catch {
    throw new UsageError(
      `--fault must be a JSON object in the format that sweep prints, but it is "${text}".`,
    )
  }
  const parsed = faultSchema.safeParse(data)
  if (parsed.success) return parsed.data
  const { kind } = (data ?? {}) as { kind?: unknown }
  if (typeof kind !== 'string' || !(faultKinds as readonly string[]).includes(kind)) {
    throw new UsageError(
      `The fault has no valid "kind": ${suggestAlternatives(String(kind ?? ''), faultKinds)}`,
    )
  }
  const where = parsed.error.issues.map((issue) => issue.path.join('.') || issue.message)
  throw new UsageError(`This ${kind} fault has missing or invalid fields: ${formatList(where)}.`)
}
