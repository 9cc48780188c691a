/**
 * Withholds a verdict that depends on a replaced name in a way that the watched paths do not show.
 * Suppose that the status `paid` has become `settled`, and the handler `acquire` is now `lease`:
 *
 * - A check compares the status. Its verdict then changes if the rename is undone.
 * - A SQL check has one of those names in its query.
 * - The scenario crashes a worker before its third `acquire`, which now never happens.
 */

import { containsName } from '../../../model/lab/name-uses.ts'
import type { ReplacedName } from '../../../model/lab/replaced-names.ts'
import { type CheckResult, isCheckViolated } from '../../../model/protocol/run-types.ts'
import { isInvariant } from '../../../model/protocol/system-description.ts'
import type { Check, Fault, LabSpec, Run } from '../../../model/sdk/orrery.d.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import { formatRenamePlace, isNameGone, listTraceNames } from './find-renames.ts'
import { RenameUndoer, selectUndoableRenames } from './undo-renames.ts'

export interface RenamedRun {
  readonly renames: readonly ReplacedName[]
  readonly reader: TraceReader
  /** The view that checks receive. */
  readonly view: Run
  /** Creates the same view of another trace. */
  createView(reader: TraceReader): Run
  readonly spec: LabSpec
  listIdleFaults(): readonly Fault[]
}

/** Either a result, or the reason why there is none. */
export type Guarded<Result> = { readonly result: Result } | { readonly reason: string }

const describeRename = (subject: string, rename: ReplacedName): string =>
  `${subject} \`${rename.name}\`, but your edit has put \`${rename.newName}\` in its place (${formatRenamePlace(rename)})`

export class RenameGuard {
  readonly #run: RenamedRun
  readonly #undoable: readonly ReplacedName[]
  readonly #traceNames: readonly string[]
  readonly #undoneViews = new Map<number, Run>()

  constructor(run: RenamedRun) {
    this.#run = run
    this.#traceNames = listTraceNames(run.reader)
    this.#undoable = selectUndoableRenames(run.renames, this.#traceNames)
  }

  /** Evaluates a function of the run. Two results agree if `summarize` gives the same text. */
  evaluate<Result>(
    read: (view: Run) => Result,
    summarize: (result: Result) => string,
  ): Guarded<Result> {
    const result = read(this.#run.view)
    const differsAfterUndoing = (count: number): boolean =>
      summarize(read(this.#getUndoneView(count))) !== summarize(result)
    const missed =
      this.#undoable.length > 0 && differsAfterUndoing(this.#undoable.length)
        ? this.#undoable.find((_, index) => differsAfterUndoing(index + 1))
        : undefined
    return missed ? { reason: describeRename('this requirement looks for', missed) } : { result }
  }

  evaluateCheck(
    check: Check,
    read: (view: Run) => CheckResult | null,
  ): Guarded<CheckResult | null> {
    const guarded = this.evaluate(read, summarizeVerdict)
    if ('reason' in guarded || guarded.result === null) return guarded
    const inQuery = this.#findInQuery(check.sql ?? '')
    if (inQuery) return { reason: describeRename('this requirement looks for', inQuery) }
    // A violated invariant is a fact about the code, whatever the scenario has become.
    if (isInvariant(check) && isCheckViolated(guarded.result)) return guarded
    const reason = this.#describeLostSetup(check)
    return reason === undefined ? guarded : { reason }
  }

  /** Returns the view in which the first `count` renames are undone. */
  #getUndoneView(count: number): Run {
    const known = this.#undoneViews.get(count)
    if (known !== undefined) return known
    const undoer = new RenameUndoer(this.#undoable.slice(0, count))
    const view = this.#run.createView(undoer.undoInTrace(this.#run.reader))
    const undone: Run = { ...view, table: (...args) => undoer.undoInValue(view.table(...args)) }
    this.#undoneViews.set(count, undone)
    return undone
  }

  /** A query names routes, queues, and fields in its string constants. */
  #findInQuery(sql: string): ReplacedName | undefined {
    const constants = (sql.match(/'[^']*'/g) ?? []).filter((it) => /^'(?:[A-Z]+ )?\S+'$/.test(it))
    return this.#run.renames.find(({ kind, name }) =>
      kind === 'table' ? containsName(sql, name) : constants.some((it) => containsName(it, name)),
    )
  }

  /** Returns a reason if `lab.ts` configures the run by a replaced name. */
  #describeLostSetup(check: Check): string | undefined {
    const { spec, listIdleFaults } = this.#run
    const findRename = (texts: readonly string[]) =>
      this.#run.renames.find(
        (rename) =>
          rename.kind === 'name' &&
          texts.some((text) => containsName(text, rename.name)) &&
          isNameGone(rename, this.#traceNames),
      )
    const ofFault = findRename(listIdleFaults().flatMap(listFaultNames))
    if (ofFault) return describeRename('a fault of this run never occurred. It waits for', ofFault)
    const ofTopic = findRename(Object.keys(spec.topics ?? {}))
    if (ofTopic) return describeRename('the lab configures the topic', ofTopic)
    if (isInvariant(check)) return undefined
    const services = Object.values(spec.services)
    const ofCost = findRename(services.flatMap(({ cpuMs = {} }) => Object.keys(cpuMs)))
    return (
      ofCost && describeRename('the timing of this run depends on the modeled CPU time of', ofCost)
    )
  }
}

function summarizeVerdict(result: CheckResult | null): string {
  if (result === null) return 'does not apply'
  return JSON.stringify([result.judged, result.held, result.count, result.witness?.event])
}

function listFaultNames(fault: Fault): string[] {
  if (fault.kind === 'overtake') return fault.to.split('/').slice(1)
  return fault.kind === 'crash' && 'point' in fault.when ? fault.when.point.split(':').slice(1) : []
}
