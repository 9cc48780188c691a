/** The SDK functions for `lab.ts`, `checks.ts`, and `exercises.ts`. Each one returns plain data. */
import type { SdkName } from '../../model/sdk/manifest.ts'
import type {
  Check,
  CheckOptions,
  CheckTest,
  Comparison,
  Exercise,
  LabSpec,
  Load,
  LoadBase,
  NamedComparison,
  ScenarioSpec,
  SqlQuery,
} from '../../model/sdk/orrery.d.ts'
import { evidence } from '../judging/checks/check-evidence.ts'
import { atMost, formatMs, forRequirement } from '../judging/checks/check-messages.ts'
import { checkLinearizability } from '../judging/linearizability/check-linearizability.ts'
import { rejectExtraArguments } from './extra-arguments.ts'
import { faultBuilders } from './fault-builders.ts'
import { createHttpLoadPayload } from './http-load.ts'

const same = <T>(value: T): T => value

function createLoadBuilder(shape: Load['shape'], requiredOptions: readonly string[]) {
  return (spec: LoadBase & Record<string, unknown>): Load => {
    for (const name of requiredOptions) {
      const value = spec[name]
      if (typeof value !== 'number' || !(value >= 0) || !Number.isFinite(value)) {
        throw new TypeError(
          `The ${shape} load for '${spec.method}' is invalid: ${name} must be a finite, non-negative number, but is ${value}.`,
        )
      }
    }
    if ('rate' in spec && !((spec.rate as number) > 0)) {
      throw new TypeError(
        `The ${shape} load for '${spec.method}' is invalid: rate must be greater than 0.`,
      )
    }
    if (spec.http === undefined) return { shape, ...spec }
    const createError = (problem: string) =>
      new TypeError(`The ${shape} load for '${spec.method}' is invalid: ${problem}`)
    return { shape, ...spec, payload: createHttpLoadPayload(spec, createError) }
  }
}

function createCheckBuilder(kind: Check['kind']) {
  return (name: string, test: CheckTest, options: CheckOptions = {}): Check => {
    if (typeof test === 'function') return { kind, name, test, ...options }
    const query = (test as SqlQuery | undefined)?.sql
    if (typeof query !== 'string') {
      throw new TypeError(
        `${kind}('${name}') requires a function or a query such as sql\`select …\`.`,
      )
    }
    return { kind, name, test: askedInSql, sql: query, ...options }
  }
}

/** Declares a claim about several runs. */
function compare(name: string, spec: Comparison): NamedComparison {
  const { runs, measure, holds } = spec ?? {}
  const createError = (requirement: string) =>
    new TypeError(`compare('${name}') requires ${requirement}.`)
  if (runs === null || typeof runs !== 'object' || Object.keys(runs).length < 2) {
    throw createError(
      "at least two runs, such as runs: { pattern: {}, naive: { variant: 'naive' } }",
    )
  }
  if (typeof measure !== 'function')
    throw createError('a measure function that returns the number to compare')
  if (typeof holds !== 'function')
    throw createError('a holds function that returns whether the claim is true')
  return { kind: 'compare', name, ...spec }
}

function askedInSql(): never {
  throw new Error('This check is a SQL query, so it cannot be called as a function.')
}

/** Interpolates values as SQL literals. Strings are quoted and escaped, and numbers are not. */
function sql(text: TemplateStringsArray, ...values: (string | number)[]): SqlQuery {
  const literals = values.map((value) =>
    typeof value === 'number' ? String(value) : `'${String(value).replaceAll("'", "''")}'`,
  )
  return { sql: String.raw({ raw: text }, ...literals) }
}

/** Everything that a lab's own files can import from `orrery`. */
export const labDefinitionBuilders: Readonly<Record<string, unknown>> = Object.freeze({
  lab: same<LabSpec>,
  scenario: same<ScenarioSpec>,
  exercise: same<Exercise>,
  constant: createLoadBuilder('constant', ['rate']),
  poisson: createLoadBuilder('poisson', ['rate']),
  burst: createLoadBuilder('burst', ['size']),
  ramp: createLoadBuilder('ramp', ['fromRate', 'toRate']),
  closedLoop: createLoadBuilder('closed', ['users', 'thinkMs']),
  ...(Object.fromEntries(
    Object.entries(faultBuilders).map(([kind, build]) => [
      kind,
      rejectExtraArguments(`${kind}()`, build as (...args: unknown[]) => unknown),
    ]),
  ) as Record<keyof typeof faultBuilders, unknown>),
  always: createCheckBuilder('always'),
  sometimes: createCheckBuilder('sometimes'),
  eventually: createCheckBuilder('eventually'),
  compare,
  sql,
  atMost,
  evidence,
  formatMs,
  forRequirement,
  checkLinearizability,
} satisfies Record<SdkName<{ scope: 'lab' }>, unknown>)
