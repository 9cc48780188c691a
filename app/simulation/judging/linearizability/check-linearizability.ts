/** The SDK function `checkLinearizability`: validates a history and searches each key's part. */
import type {
  HistoryOperation,
  LinearizabilityOptions,
  LinearizabilityResult,
  SequentialModel,
} from '../../../model/sdk/orrery.d.ts'
import { type IndexedOperation, searchLinearization } from './search-linearization.ts'

/** The limit counts steps and not time, so that every machine reaches the same verdict. */
const defaultMaxSteps = 2_000_000

export function checkLinearizability(
  operations: readonly HistoryOperation[],
  model: SequentialModel,
  options: LinearizabilityOptions = {},
): LinearizabilityResult {
  const problem = findArgumentProblem(operations, model, options)
  if (problem !== undefined) throw new TypeError(`checkLinearizability: ${problem}`)
  const budget = { remaining: options.maxSteps ?? defaultMaxSteps }
  let linearizable: true | undefined = true
  // Short histories go first, so that one expensive key does not hide another key's violation.
  const parts = [...splitByKey(operations, options)].sort(([, a], [, b]) => a.length - b.length)
  for (const [key, part] of parts) {
    const result = searchLinearization(part, model, budget)
    if (result.linearizable === false) {
      const { index, placed, state } = result
      return { linearizable: false, violation: { index, key, placed, state } }
    }
    if (result.linearizable === undefined) linearizable = undefined
  }
  return { linearizable }
}

function splitByKey(operations: readonly HistoryOperation[], options: LinearizabilityOptions) {
  const parts = new Map<string | number | undefined, IndexedOperation[]>()
  for (const [index, { input, output, startMs, endMs }] of operations.entries()) {
    const key = options.key?.(input)
    if (options.key !== undefined && typeof key !== 'string' && typeof key !== 'number') {
      throw new TypeError(
        'checkLinearizability: options.key must return a string or a number, ' +
          `but returned a value of type ${typeof key} for operations[${index}].`,
      )
    }
    const part = parts.get(key) ?? []
    part.push({ input, output, startMs, endMs, index })
    parts.set(key, part)
  }
  return parts
}

function findArgumentProblem(
  operations: readonly HistoryOperation[],
  model: SequentialModel,
  { key, maxSteps }: LinearizabilityOptions,
): string | undefined {
  if (!Array.isArray(operations)) return 'operations must be an array.'
  if (typeof model?.step !== 'function') return 'the model must have a step function.'
  if (key !== undefined && typeof key !== 'function')
    return "options.key must be a function that returns the key of an operation's input."
  if (maxSteps !== undefined && !(maxSteps >= 1)) return 'options.maxSteps must be at least 1.'
  for (const [index, operation] of operations.entries()) {
    const { startMs, endMs } = operation ?? {}
    if (!Number.isFinite(startMs))
      return `operations[${index}].startMs must be a finite number, but is ${startMs}.`
    if (endMs !== undefined && !(Number.isFinite(endMs) && endMs >= startMs)) {
      return (
        `operations[${index}].endMs must be a finite number of at least ${startMs}, but is ` +
        `${endMs}. Omit it if the outcome is unknown.`
      )
    }
  }
  return undefined
}
