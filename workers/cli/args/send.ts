/** Reads the list of inputs that `--send` names. */
import { parseJsonFile } from '../../../app/analysis/formats/json-mistakes.ts'
import { maxReplayCharacters, userInputLimits } from '../../../app/model/protocol/input-limits.ts'
import { userInputSchema } from '../../../app/model/protocol/input-schemas.ts'
import type { UserInput } from '../../../app/model/sdk/orrery.d.ts'
import { readLimitedText } from './read-text-argument.ts'
import { UsageError } from './usage-error.ts'

const example = '[{"atMs": 2000, "to": "order", "method": "POST /orders", "body": "{}"}]'

const fieldRules: Readonly<Record<string, string>> = {
  atMs: `a time in milliseconds from 0 to ${userInputLimits.atMs}`,
  to: 'the name of a service, or "broker"',
  body: 'a string. To send JSON, escape it, as in "{\\"id\\": 1}"',
  headers: 'an object whose values are strings',
  count: `an integer from 1 to ${userInputLimits.copies}`,
  kind: '"send"',
}

export function readInputFile(file: string): UserInput[] {
  let entries: unknown
  try {
    entries = parseJsonFile(file, readLimitedText(file, maxReplayCharacters))
  } catch (error) {
    if (error instanceof UsageError) throw error
    const { message } = error as Error
    const problem = error instanceof SyntaxError ? message : `Could not read ${file}: ${message}.`
    throw new UsageError(`${problem} Write it as in ${example}.`)
  }
  if (!Array.isArray(entries))
    throw new UsageError(`${file} must contain a list, as in ${example}.`)
  if (entries.length > userInputLimits.inputs)
    throw new UsageError(
      `${file} has ${entries.length} inputs, but the limit is ${userInputLimits.inputs}. To repeat an input, use "count".`,
    )
  return entries.map((entry, index) => parseEntry(entry, `Entry ${index + 1} of ${file}`))
}

function parseEntry(entry: unknown, place: string): UserInput {
  if (typeof entry !== 'object' || entry === null || Array.isArray(entry))
    throw new UsageError(`${place} must be an object, as in ${example}.`)
  const parsed = userInputSchema.safeParse({ kind: 'send', ...entry })
  if (parsed.success) return parsed.data
  const problems = parsed.error.issues.map((issue) => {
    if (issue.code === 'unrecognized_keys') {
      const fields = Object.keys(userInputSchema.shape).slice(1).join(', ')
      return `"${issue.keys[0]}" is not a field. The fields are ${fields}.`
    }
    const field = issue.path[0]?.toString()
    return field
      ? `"${field}" must be ${fieldRules[field] ?? 'a string that is not empty'}.`
      : issue.message
  })
  throw new UsageError(`${place} is invalid. ${problems.join(' ')}`)
}
