/** Notices the unused arguments of a fault, as in `stop('web').at(500, options)`. */
import type { RunWarning } from '../../../model/protocol/run-types.ts'
import { findErrorSourceLocation } from '../locate-error.ts'
import { describeValue } from './call-site.ts'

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

const warningsByFault = new WeakMap<object, readonly RunWarning[]>()

/** Returns the warnings about the calls that built a fault. */
export const listIgnoredArguments = (fault: object): readonly RunWarning[] =>
  warningsByFault.get(fault) ?? []

/** Wraps a builder and the methods of its results. `chain` is a name like `stop().at()`. */
export function watchArguments(
  chain: string,
  build: Builder,
  earlier: readonly RunWarning[] = [],
): Builder {
  const count = parameterCounts[chain] ?? build.length
  return (...args) => {
    // As the callback of `map`, a builder also receives an index and the array.
    const isCallback = typeof args[1] === 'number' && Array.isArray(args[2])
    const ignored = isCallback ? undefined : args.slice(count).find((it) => it !== undefined)
    const warnings = ignored === undefined ? earlier : [...earlier, describe(chain, count, ignored)]
    const result = build(...args) as Record<string, unknown>
    if ('kind' in result) {
      if (warnings.length > 0) warningsByFault.set(result, warnings)
      return result
    }
    for (const [name, method] of Object.entries(result))
      result[name] = watchArguments(`${chain}.${name}()`, method as Builder, warnings)
    return result
  }
}

function describe(chain: string, count: number, ignored: unknown): RunWarning {
  const { file = 'lab.ts', line = 1 } = findErrorSourceLocation(new Error())
  const expected = count === 1 ? '1 argument' : `${count} arguments`
  const advice = adviceByKind[chain.split('(')[0]!] ?? 'Remove it.'
  const message = `${chain} takes ${expected}, so it ignores the next one, which is ${describeValue(ignored)}. ${advice}`
  return { message, file, line, service: '' }
}
