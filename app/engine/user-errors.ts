/** Errors of the learner's code: made plain data, located, counted. */
import type { Problem } from '../protocol/run.ts'
import { Kind } from '../trace/format.ts'
import { toText } from '../trace/text/safe-to-string.ts'
import type { Instance } from './instances/instance.ts'
import type { SimulationPorts } from './simulation-config.ts'
import type { PlainError, Run } from './simulation-context.ts'

/** A problem and how often it came; `thrown`: by a handler, so that its caller knows of it. */
export type CountedProblem = Problem & { count: number; thrown: boolean }

/** Different problems that are kept. */
const maxProblems = 100

const nodeExitNote =
  ' (Node.js would exit on this unhandled error, but the simulated instance keeps running)'

/** A run as its failures see it. */
interface FailingRun extends Pick<Run, 'span' | 'request' | 'record' | 'payload' | 'recorder'> {
  /** What the dying throw nobody hears. */
  readonly crashRows: { holds(instance: Instance): boolean }
}

/** What went wrong in a run without ending it. */
export class Failures {
  /** First of each place, in the order they came. */
  readonly problems = new Map<string, CountedProblem>()
  readonly #sim: FailingRun
  readonly #locate: SimulationPorts['locate']

  constructor(sim: FailingRun, locate: SimulationPorts['locate']) {
    this.#sim = sim
    this.#locate = locate
  }

  /**
   * Records an uncaught error; the run continues. `exitsNode` marks an error that would end a
   * Node.js process. Only the report says so, because the trace's payload is in the fingerprint.
   */
  uncaught(error: unknown, instance: Instance | null, exitsNode = false): Problem {
    const sim = this.#sim
    const problem = this.#problemOf(error, instance, '')
    if (instance !== null && sim.crashRows.holds(instance)) return problem
    const lane = instance?.lane ?? 0
    const line = problem.line ?? 0
    sim.record(Kind.uncaught, lane, 0, 0, line, sim.span, sim.request, 0)
    sim.payload({ message: problem.message })
    const reported = exitsNode ? { ...problem, message: problem.message + nodeExitNote } : problem
    this.#note(reported, false)
    return { ...reported, event: sim.recorder.count }
  }

  /** What a handler threw, as data for its caller. */
  thrown(error: unknown, instance: Instance, handler: string): PlainError {
    // A stack costs more than the rest of the event: read it for mistakes only.
    if (isMistake(error)) this.#note(this.#problemOf(error, instance, handler), true)
    return plainError(error)
  }

  #problemOf(error: unknown, instance: Instance | null, handler: string): Problem {
    const { name, message } = plainError(error)
    const { file, line } = this.#locate(error)
    return {
      code: 'uncaught',
      message: `${name}: ${message}`,
      ...(file === undefined ? {} : { file }),
      ...(line === undefined ? {} : { line }),
      ...(instance === null ? {} : { service: instance.service.name }),
      ...(handler === '' ? {} : { handler }),
      event: this.#sim.recorder.count,
    }
  }

  #note(problem: Problem, thrown: boolean): void {
    const { file, line, handler, message } = problem
    const key = `${file}:${line}:${handler}:${message.slice(0, 40)}`
    const known = this.problems.get(key)
    if (known !== undefined) known.count++
    else if (this.problems.size < maxProblems)
      this.problems.set(key, { count: 1, thrown, ...problem })
  }
}

/** Name, message and own fields of whatever was thrown. */
function plainError(error: unknown): PlainError {
  if (error === null || typeof error !== 'object') return { name: 'Error', message: toText(error) }
  const { name, message } = error as Error
  const fields: Record<string, unknown> = {}
  for (const [key, value] of Object.entries(error)) {
    if (value === null || ['string', 'number', 'boolean'].includes(typeof value))
      fields[key] = value
  }
  fields.name = toText(name ?? 'Error')
  fields.message = toText(message ?? '')
  return fields as unknown as PlainError
}

const mistakes = new Set(['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError', 'EvalError'])
/**
 * Classes of SQLSTATE that only other code mends: a parameter too few or too many, not supported,
 * wrong data, a transaction misused, wrong names or syntax, too complex. Constraints, conflicts and
 * what a trigger raises are answers to be handled.
 */
const sqlMistake = /^(08P01|0A|22|25|42|54)/

/** A programming error, as against an answer a handler meant to give. */
function isMistake(error: unknown): boolean {
  if (error === null || typeof error !== 'object') return false
  const { name, code } = error as { name?: string; code?: string }
  return mistakes.has(toText(name)) || (name === 'DatabaseError' && sqlMistake.test(toText(code)))
}
