/** Rejects the unused arguments of a fault, as in `stop('web').at(500, options)`. */
import { describeValue } from '../platform/sdk/call-site.ts'

type Builder = (...args: unknown[]) => unknown

/** The parameters of the builders whose `length` omits optional ones. */
const parameterCounts: Readonly<Record<string, number>> = {
  'start()': 2,
  'stop()': 2,
  'crash().at()': 2,
  'crash().before()': 3,
  'crash().after()': 3,
  'crash().beforeCall()': 2,
  'crash().afterCall()': 2,
  'crash().afterEvent()': 2,
}

const adviceByKind: Readonly<Record<string, string>> = {
  crash: "Pass the options last, as in crash('web').at(500, { restartAfterMs: 1000 }).",
  start: "Pass the options to start, as in start('web', { version: 'v2' }).at(500).",
  stop: "Pass the options to stop, as in stop('web', { drainMs: 5000 }).at(500).",
}

/** Wraps a builder and the methods of its results. `chain` is a name like `stop().at()`. */
export function rejectExtraArguments(chain: string, build: Builder): Builder {
  const count = parameterCounts[chain] ?? build.length
  return (...args) => {
    // As the callback of `map`, a builder also receives an index and the array.
    const isCallback = typeof args[1] === 'number' && Array.isArray(args[2])
    const extra = isCallback ? undefined : args.slice(count).find((it) => it !== undefined)
    if (extra !== undefined) throw new TypeError(explainExtraArgument(chain, count, extra))
    const result = build(...args) as Record<string, unknown>
    if ('kind' in result) return result
    for (const [name, method] of Object.entries(result))
      result[name] = rejectExtraArguments(`${chain}.${name}()`, method as Builder)
    return result
  }
}

function explainExtraArgument(chain: string, count: number, extra: unknown): string {
  const expected = count === 1 ? '1 argument' : `${count} arguments`
  const advice = adviceByKind[chain.split('(')[0]!] ?? 'Remove it.'
  return `${chain} takes ${expected}, but also received ${describeValue(extra)}. ${advice}`
}
