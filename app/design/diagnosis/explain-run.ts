/** Describes the decisive run of a submission. */

import { findFocus } from '../../analysis/story/find-focus.ts'
import { toStoryWitness } from '../../analysis/story/story-input.ts'
import { usersService } from '../challenge/count-calls.ts'
import { type DesignRun, readTrace } from '../challenge/design-run.ts'
import { objectiveIds } from '../challenge/list-requirements.ts'
import { isSaturated, measureResourceUsage } from '../challenge/resource-usage.ts'
import type { BoardPlace } from '../whiteboard/board-types.ts'
import type { BoardDesign } from './board-design.ts'
import { collectEvidence, type Observation } from './failure-evidence.ts'
import type { DesignFailure } from './failure-types.ts'
import { listDecisions } from './list-decisions.ts'
import { measureDesign } from './measure-design.ts'
import type { DesignMeasurements } from './measurement-types.ts'
import { observeProbe, type ProbedStep } from './observe-probe.ts'
import {
  followSubject,
  observeBlockedStart,
  observeCopy,
  observeError,
  observeEviction,
  observeLateMessage,
  observeLateOutbox,
  observeLostStore,
  observeMissedPush,
  observeStaleDecision,
  observeWait,
} from './observe-requests.ts'
import {
  observeConflict,
  observeLostEffect,
  observePoisonMessage,
  observeRepetition,
} from './observe-writes.ts'
import { writeHistory } from './write-history.ts'

export interface RunExplanation {
  readonly measurements: DesignMeasurements
  /** Absent if the run passed, or if an overload made its requests slow or fail. */
  readonly failure?: DesignFailure
}

/** Each rule looks for one pattern of events, and the first one that finds it applies. */
const objectiveRules = [
  observeBlockedStart,
  observeError,
  observeWait,
  observeStaleDecision,
  observeLostStore,
]
const invariantRules = [
  observeMissedPush,
  observeEviction,
  observeConflict,
  observePoisonMessage,
  observeRepetition,
  observeLostEffect,
  observeLateOutbox,
  observeLateMessage,
  observeCopy,
]

/** An overload can reveal these mistakes, but it does not cause them. */
const wrongWrites = ['readsEarly', 'secondRow', 'otherShard', 'sameRow', 'sameMessage']

export function explainRun(
  run: DesignRun,
  drawn?: BoardDesign,
  probed?: ProbedStep,
): RunExplanation {
  const trace = readTrace(run)
  const measurements = measureDesign(run, trace, drawn)
  const { exhausted } = measurements
  const { result, shapes, changes } = run.report
  // The earliest failure often caused the others.
  const [check] = result.checks
    .filter(({ held }) => !held)
    .sort((a, b) => a.witness!.event - b.witness!.event)
  if (check === undefined) return { measurements }
  const isObjective = objectiveIds.includes(check.id!)
  // No response waits for a consumer, so a backlog does not explain a slow or failed request.
  const isUnrelated =
    exhausted?.resource === 'cache-memory' ||
    (exhausted?.resource === 'consumers' && check.id !== 'audit')
  if (exhausted && !isUnrelated && isObjective) return { measurements }
  const { files } = run.design
  const source = { ownFiles: Object.keys(files), readFile: (file: string) => files[file] }
  const told = { trace, shapes, changes, client: usersService, ...source }
  const witness = toStoryWitness(check)
  const focus = findFocus(told, witness, witness.because!)
  if (focus === null) return { measurements }
  const collected = collectEvidence(run, check, focus, drawn)
  const probe = drawn && probed && observeProbe(collected, probed)
  const evidence = { ...collected, anchor: probe?.anchor ?? collected.anchor }
  let observation: Observation | undefined = probe?.observation
  for (const rule of isObjective ? objectiveRules : invariantRules) observation ??= rule(evidence)
  observation ??= followSubject(evidence)
  const story = writeHistory(evidence, observation)
  const failure = {
    requirement: check.id!,
    story,
    operation: story.rows.find(({ kind, path }) => kind === 'request' && path[0] === usersService)
      ?.label,
    places: listDecisions(evidence, observation),
    isConclusive: observation.isConclusive === true,
    findings: [...observation.findings],
  }
  const isDelayed =
    result.checks.some(({ id, held }) => !held && objectiveIds.includes(id!)) &&
    isSaturated(measureResourceUsage(run.report, run.design.system)) &&
    !failure.isConclusive &&
    !failure.findings.some(({ kind }) => wrongWrites.includes(kind))
  if (!isDelayed || !exhausted?.costliest) return { measurements, failure }
  const { name, rows } = exhausted.costliest
  const places: BoardPlace[] = []
  if (rows?.isScan && drawn?.board.tables[rows.table])
    places.push({ type: 'table', table: rows.table })
  if (evidence.routes.some(({ id }) => id === name)) places.push({ type: 'step', step: name })
  return { measurements, failure: { ...failure, places, isOverload: true } }
}
