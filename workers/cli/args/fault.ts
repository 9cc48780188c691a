import { parseFaultArgument } from '../../../app/analysis/formats/fault-argument.ts'
import { formatList, suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import { faultListEntrySchema } from '../../../app/model/protocol/input-schemas.ts'
import { faultKinds } from '../../../app/model/sdk/fault-kinds.ts'
import type { FaultListEntry } from '../../../app/model/sdk/orrery.d.ts'
import { UsageError } from './usage-error.ts'

/**
 * Parses the value of `--fault`. Throws a {@link UsageError} that names the invalid fields.
 */
export function parseFaultArg(text: string): FaultListEntry {
  const data = /^\w+:[\w.]+=/.test(text) ? parseFaultArgument(text) : parseJson(text)
  if (data === null) {
    throw new UsageError(
      `--fault must be JSON or have the form stop:target=shop:atMs=500, with each field once, but it is "${text}".`,
    )
  }
  const parsed = faultListEntrySchema.safeParse(data)
  if (parsed.success) return parsed.data
  const { kind } = data as { kind?: unknown }
  if (typeof kind !== 'string' || !(faultKinds as readonly string[]).includes(kind)) {
    throw new UsageError(
      `The fault has no valid "kind": ${suggestAlternatives(String(kind ?? ''), faultKinds)}`,
    )
  }
  const where = parsed.error.issues.map((issue) => issue.path.join('.') || issue.message)
  throw new UsageError(`This ${kind} fault has missing or invalid fields: ${formatList(where)}.`)
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}
