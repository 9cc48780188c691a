/** Presents a run with the learner's edits and inputs to checks that were written without them. */

import { getCheckId } from '../../model/lab/check-ids.ts'
import type { CodeChanges } from '../../model/lab/code-changes.ts'
import type { ReplacedName } from '../../model/lab/replaced-names.ts'
import { hasAddedTraffic, hasScenarioTraffic } from '../../model/protocol/input-settings.ts'
import type { CheckResult } from '../../model/protocol/run-types.ts'
import { isInvariant } from '../../model/protocol/system-description.ts'
import type {
  Check,
  Fault,
  Load,
  NamedComparison,
  Run,
  UserInput,
} from '../../model/sdk/orrery.d.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { type CheckScope, findCheckScope, isPartOfRequests } from '../judging/checks/check-scope.ts'
import {
  type CheckEvaluationContext,
  createUnevaluatedResult,
  evaluateCheck,
  evaluateRunMeasurement,
} from '../judging/checks/evaluate-check.ts'
import { findRenames } from '../judging/checks/find-renames.ts'
import { followRenames } from '../judging/checks/original-names.ts'
import { RenameGuard } from '../judging/checks/rename-guard.ts'
import { createScopedView } from '../judging/checks/scoped-view.ts'
import type { DataSource, ReadRequest, RecordedReads } from '../judging/paths/path-types.ts'
import { ReadRecorder } from '../judging/paths/read-recorder.ts'
import type { ReadWatcher } from '../judging/paths/read-watcher.ts'
import { ExpectedRequests, listAllLoads } from './expected-requests.ts'
import { nothingToJudge } from './inputs/attribute-to-inputs.ts'
import type { SentInput } from './inputs/input-context.ts'
import type { RunInputs } from './run-inputs.ts'

interface RunChanges {
  readonly settings: RunInputs
  readonly reader: TraceReader
  readonly loads: readonly Load[]
  readonly code: CodeChanges | undefined
  readonly sent: readonly SentInput[]
  readonly metricNames: readonly string[]
  readonly reads: ReadRequest | undefined
  /** Creates another complete view of this run. */
  createView(reader: TraceReader, watcher?: ReadWatcher): Run
  listTables(): DataSource[]
  listIdleFaults(): readonly Fault[]
}

export class ChangedRun {
  readonly #context: CheckEvaluationContext
  readonly #changes: RunChanges
  /** Both are undefined if the learner has added no request, route, or subscriber. */
  readonly #scope: CheckScope | undefined
  readonly #expected: ExpectedRequests | undefined
  readonly #checkView: Run
  readonly #recorder: ReadRecorder | undefined
  #renames: readonly ReplacedName[] | undefined
  #guard: RenameGuard | undefined

  constructor(context: CheckEvaluationContext, changes: RunChanges) {
    const { settings, reader, loads, code, sent } = changes
    const { knobs } = context.view
    this.#context = context
    this.#changes = changes
    const additions = code && [
      ...code.addedHandlers,
      ...code.addedCalls,
      ...code.addedSubscriptions,
    ]
    if (sent.length > 0 || settings.original !== undefined || additions?.length) {
      const lab = settings.original ?? settings.definition
      const labLoads = listAllLoads(lab, settings.scenario, knobs, settings.seed)
      const known = new Set(labLoads.map((load) => JSON.stringify(load)))
      const addedLoads = settings.original
        ? loads.filter((load) => !known.has(JSON.stringify(load)))
        : []
      const expected = new ExpectedRequests({
        loads: labLoads,
        rules: settings.definition.requestRules ?? {},
        liveRoutes: settings.liveRecording?.routes ?? [],
        knobs,
      })
      const inputRows = new Set(sent.map(({ event }) => event))
      this.#expected = expected
      this.#scope = findCheckScope({ reader, expected, addedLoads, inputRows, endpoints: code })
    }
    const createView = (watcher: ReadWatcher) => this.#adapt(changes.createView(reader, watcher))
    this.#recorder = changes.reads && new ReadRecorder({ ...changes, createView }, changes.reads)
    this.#checkView = this.#recorder?.view ?? this.#adapt(context.view)
  }

  #adapt(view: Run): Run {
    const { reader, code } = this.#changes
    const scoped = this.#scope ? createScopedView(view, reader, this.#scope) : view
    return followRenames(scoped, code?.names ?? [])
  }

  /** The view for an exercise's targets and its count of failed requests. */
  get checkView(): Run {
    return this.#checkView
  }

  /** The names that the edit has replaced, if their replacement occurs in this run. */
  get renames(): readonly ReplacedName[] {
    const { code, reader, metricNames } = this.#changes
    this.#renames ??= findRenames(code?.replacedNames ?? [], reader, metricNames)
    return this.#renames
  }

  /** Returns the views for a figure to try in order. The second omits all inputs. */
  listFigureViews(): Run[] {
    const { view } = this.#context
    const { reader, sent } = this.#changes
    const scope = this.#scope
    if (scope === undefined) return [view]
    const scoped = createScopedView(view, reader, scope)
    if (sent.length === 0) return [scoped]
    const hide = (isHidden: CheckScope['isHidden']) =>
      createScopedView(view, reader, { ...scope, isHidden })
    const isCausedBy = (inputs: readonly SentInput[]) => {
      const rows = new Set(inputs.map(({ event }) => event))
      return (row: number) => isPartOfRequests(reader, row, rows)
    }
    // A figure derives a cache's entries from its commands. The user's reads are not cache hits.
    const isWrite = isCausedBy(
      sent.filter(({ input }) => /^\s*(set|del)\s/i.test(input.command ?? '')),
    )
    const isInput = isCausedBy(sent)
    return [
      { ...hide((row) => scope.isHidden(row) && !isWrite(row)), requests: scoped.requests },
      hide((row) => scope.isHidden(row) || isInput(row)),
    ]
  }

  /** Lists the inputs that repeat a request of the scenario or an earlier input. */
  listRepeatedInputs(): UserInput[] {
    const expected = this.#expected
    const inputsByRow = new Map(this.#changes.sent.map(({ event, input }) => [event, input]))
    if (expected === undefined || inputsByRow.size === 0) return []
    const requests = this.#checkView.requests()
    const ofScenario = requests.filter(({ event }) => !inputsByRow.has(event))
    const seen = new Set(ofScenario.map((call) => expected.identify(call)))
    const repeated = new Set<UserInput>()
    for (const call of requests.filter(({ event }) => inputsByRow.has(event))) {
      const identity = expected.identify(call)
      if (identity !== undefined && seen.has(identity)) repeated.add(inputsByRow.get(call.event)!)
      seen.add(identity)
    }
    return [...repeated]
  }

  #getGuard(): RenameGuard | undefined {
    const renames = this.renames.filter(({ kind }) => kind !== 'followed')
    if (renames.length === 0) return undefined
    const { settings, reader, createView, listIdleFaults } = this.#changes
    this.#guard ??= new RenameGuard({
      renames,
      reader,
      view: this.#checkView,
      createView: (other) => this.#adapt(createView(other)),
      spec: (settings.original ?? settings.definition).spec,
      listIdleFaults,
    })
    return this.#guard
  }

  /** Returns a number, or the reason why the run does not have it. */
  measure(measure: (view: Run) => number): number | string {
    this.#recorder?.beginReader()
    const read = (view: Run) => evaluateRunMeasurement(measure, { ...this.#context, view })
    const guarded = this.#getGuard()?.evaluate(read, String) ?? { result: read(this.#checkView) }
    return 'reason' in guarded ? guarded.reason : guarded.result
  }

  /** Returns null if the check does not apply to this run. */
  evaluate(check: Check): CheckResult | null {
    this.#recorder?.beginReader()
    const read = (view: Run) => this.#evaluateIn(view, check)
    if (this.#isAddedByLearner(check)) return read(this.#context.view)
    const guard = this.#getGuard()
    if (guard === undefined) return read(this.#checkView)
    const guarded = guard.evaluateCheck(check, read)
    if ('result' in guarded) return guarded.result
    return { ...createUnevaluatedResult(check, this.#context, guarded.reason), isRenamed: true }
  }

  /** A check that the learner has added to a copied lab knows the learner's code. */
  #isAddedByLearner(check: Check): boolean {
    const { original } = this.#changes.settings
    return original?.checks.every((it) => getCheckId(it) !== getCheckId(check)) ?? false
  }

  #evaluateIn(view: Run, check: Check): CheckResult | null {
    return hasScenarioTraffic(this.#changes.settings)
      ? evaluateCheck(check, { ...this.#context, view })
      : this.#evaluateWithoutTraffic(check, view)
  }

  /** Call this after the checks have been evaluated. */
  recordCheckReads(checks: readonly Check[]): RecordedReads {
    const readers = checks
      .filter((check) => !this.#isAddedByLearner(check))
      .map((check) => ({
        id: getCheckId(check),
        read: (view: Run) => this.#evaluateIn(view, check)?.held ?? false,
      }))
    return this.#recorder?.finish(readers) ?? {}
  }

  /** Call this after the comparisons have been measured. */
  recordComparisonReads(comparisons: readonly NamedComparison[]): RecordedReads {
    const readers = comparisons.map(({ name, measure }) => ({
      id: name,
      read: (view: Run) =>
        typeof evaluateRunMeasurement(measure, { ...this.#context, view }) === 'number',
    }))
    return this.#recorder?.finish(readers) ?? {}
  }

  /**
   * Only an invariant applies without the scenario's traffic, and only if it finds data to judge.
   */
  #evaluateWithoutTraffic(check: Check, view: Run): CheckResult | null {
    if (!isInvariant(check)) return null
    const { sent } = this.#changes
    const hasInput =
      view.requests().length > 0 || sent.some(({ input, event }) => event > 0 && !input.method)
    let hasData = check.sql !== undefined
    const watch =
      <Args extends unknown[], Item>(read: (...args: Args) => readonly Item[]) =>
      (...args: Args): readonly Item[] => {
        const items = read(...args)
        hasData ||= items.length > 0
        return items
      }
    const watched: Run = {
      ...view,
      requests: watch(view.requests),
      calls: watch(view.calls),
      published: watch(view.published),
      deliveries: watch(view.deliveries),
      table: watch(view.table),
    }
    const result = evaluateCheck(check, { ...this.#context, view: watched })
    if (result === null) return null
    const isConclusive = result.judged && (!result.held || (hasInput && hasData))
    if (isConclusive) return result
    if (!hasAddedTraffic(this.#changes.settings))
      return createUnevaluatedResult(check, this.#context, nothingToJudge)
    const reason = 'this live run produced none of the data that this requirement reads'
    return result.judged ? createUnevaluatedResult(check, this.#context, reason) : result
  }
}
