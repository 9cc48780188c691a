/** Decides what a story is about: its subject, its central step, and the moment of the harm. */

import type { StoryCurve } from '../../model/protocol/story-types.ts'
import { collectSteps, findBest, getLastEvent, type Step } from './collect-steps.ts'
import type { Evidence } from './evidence.ts'
import { findLostUpdate, type LostUpdate } from './find-lost-update.ts'
import { createTerm, findOwnKeys, findTerms, type Term } from './find-terms.ts'
import { measureObjective } from './measure-objective.ts'
import { SourceFiles } from './source-files.ts'
import type { StoryRun, StoryWitness } from './story-input.ts'

export interface Focus extends Evidence {
  readonly anchor: Step
  /** The subject comes first. */
  readonly keys: readonly Term[]
  /** True if the witness names the subject, which then excludes other requests. */
  readonly isNamed: boolean
  /** True if the failed request has no key, so that no other request is related to it. */
  readonly isAlone: boolean
  /** The event of the harm, or the last event if the check judges the whole run. */
  readonly harmEvent: number
  readonly curve: StoryCurve | null
  /** The unit of the value that the check has measured. */
  readonly unit: string | undefined
  /** True if durations can explain the failure, which is unlikely if it concerns stored data. */
  readonly isTimed: boolean
  /** The steps that the check has counted, unless a curve shows them. */
  readonly counted: readonly Step[]
  /** The steps that the witness asks the history to show. */
  readonly related: readonly Step[]
  /** Present if the check knows which crashes were aimed at the subject. */
  readonly aimedCrashes: readonly number[] | undefined
  /** The request that ends with the run's last event, if the witness can refer to it. */
  readonly lastRequest: Step | undefined
  readonly lostUpdate: LostUpdate | undefined
}

/** Chooses the step that agrees best with the keys of a witness that has no useful event. */
function guessAnchor(evidence: Evidence, candidates: Iterable<Step>): Step | undefined {
  const { trace, index, terms } = evidence
  const all = [...terms.keys, ...terms.values]
  return findBest(candidates, (step) => {
    const held = all.filter(({ steps }) => steps.has(step))
    return (
      held.reduce((sum, { steps }) => sum + 0.3 + 1 / steps.size, 0) +
      Math.min(2, terms.countWords(step.name)) * 0.5 +
      evidence.files.rateOwnership(step) +
      (step.commits.length > 0 || step.isError ? 0.6 : 0) +
      (index.isClient(step.from) ? 0.3 : 0) -
      (/^create /i.test(step.input) || /state|log|sleep/.test(step.kind) ? 1.5 : 0) -
      Math.abs(step.event / trace.count - 0.8) / 10
    )
  })
}

function findHarmEvent({ index }: Evidence, anchor: Step, event: number): number {
  // A repeated delivery does its harm when it is processed.
  const isOriginal = (step: Step) =>
    step.kind === 'delivery' &&
    step.event < anchor.event &&
    step.to === anchor.to &&
    step.input === anchor.input
  if (anchor.kind === 'delivery' && index.steps.some(isOriginal))
    return Math.max(event, anchor.endEvent)
  // A witness often names the start of a request that failed later.
  const isStart = event === anchor.event && index.isClient(anchor.from)
  const steps = isStart ? index.byActivity.get(anchor.activity)! : []
  return steps.reduce((last, step) => Math.max(last, getLastEvent(step)), event)
}

/** A witness without an event also gets the last one, so this request is only a candidate. */
function findLastRequest({ trace, index }: Evidence): Step | undefined {
  const step = index.findStep(trace.count)
  const isEnd = step && [step.event, step.replyEvent, step.endEvent].includes(trace.count)
  return isEnd && index.isClient(step.from) ? step : undefined
}

/**
 * The history of a lab's check never depends on its message. Only the messages that Orrery writes
 * itself, for a challenge or for an error, are searched for keys.
 */
function declareTerms({ client }: StoryRun, witness: StoryWitness): StoryWitness {
  const { terms, checkId, subject } = witness
  if (terms !== undefined || checkId === undefined || client !== undefined) return witness
  return { ...witness, terms: { keys: subject ? [subject] : [], values: [] } }
}

/** Returns null if the run has no steps. */
export function findFocus(run: StoryRun, given: StoryWitness, message: string): Focus | null {
  const witness = declareTerms(run, given)
  const { trace } = run
  const event = witness.event > 0 ? Math.min(witness.event, trace.count) : trace.count
  const index = collectSteps(run, event)
  const { steps } = index
  // A challenge's diagnosis needs every key that its judge names.
  const hasFacts =
    run.client === undefined &&
    [witness.counted, witness.value, witness.curve].some((it) => it !== undefined)
  const text = hasFacts ? '' : message
  const terms = findTerms(trace, index, { ...witness, event }, text)
  const evidence = { trace, index, message, terms, files: new SourceFiles(run, steps) }
  const hasMoment = event < trace.count || message === ''
  const witnessed = hasMoment ? index.findStep(event) : undefined
  const curve =
    witness.curve ?? (run.client ? measureObjective(evidence, witness, run.client) : null)
  // A cited value that is missing identifies one write, whereas its key can have many.
  const missing = [...terms.keys, ...terms.literals].filter(
    ({ label }) => !witness.subject && label === witness.missing?.value,
  )
  // Declared terms already start with the subject.
  const declared =
    witness.subject && !witness.terms ? [createTerm(steps, witness.subject)] : missing
  const named = [...declared, ...terms.keys].filter((term) => term.steps.size > 0)
  const findSteps = (events: readonly number[] = []) => [
    ...new Set(events.flatMap((row) => index.findStep(row) ?? [])),
  ]
  const members = findSteps(witness.counted)
  // If several events belong to one step, numbering the steps would give another total.
  const counted =
    !curve && members.length > 1 && members.length === witness.counted?.length ? members : []
  const last = witness.event < trace.count || curve ? undefined : findLastRequest(evidence)
  const isTotal = witness.isFinal || witness.value !== undefined
  const isAboutLast =
    last !== undefined && (named[0]?.steps.has(last) ?? (!isTotal && last.isError))
  const related = findSteps(witness.related)
  // A missed deadline of a challenge has no step, so its story follows the request that set it.
  const origin = run.client === undefined ? undefined : related[0]
  const anchor =
    witnessed ??
    origin ??
    members.at(curve ? members.length >> 1 : -1) ??
    (isAboutLast ? last : guessAnchor(evidence, named[0]?.steps ?? steps))
  if (anchor === undefined) return null
  const root = index.byActivity.get(anchor.activity)![0]!
  const own = [...new Set([root, anchor])].flatMap((step) => findOwnKeys(steps, step))
  const isWholeRun = !hasMoment || witness.isFinal || message === ''
  const unit = witness.unit ?? witness.measurement?.unit
  // The harm of a duplicate is its commit, which can follow the witness.
  const lastCommit = counted.findLast(({ commits }) => commits.length > 0)?.endEvent ?? 0
  const concernsKey = named.length > 0 || witness.subject === ''
  const concernsData = message !== '' && curve === null && unit !== 'ms'
  const activities = [anchor, ...(named[0]?.steps ?? [])].map(({ activity }) => activity)
  return {
    ...evidence,
    anchor,
    keys: [...named, ...own].filter(
      ({ label }, at, all) => all.findIndex((other) => other.label === label) === at,
    ),
    isNamed: (named.length > 0 && (hasFacts || curve === null)) || message === '',
    isAlone: witness.subject === '',
    harmEvent: isWholeRun
      ? trace.count
      : Math.max(lastCommit, findHarmEvent(evidence, anchor, event)),
    curve,
    unit,
    isTimed: unit ? unit === 'ms' : message !== '' && !witness.isFinal && !concernsKey,
    counted,
    related,
    aimedCrashes: witness.faults,
    lastRequest: isTotal ? undefined : last,
    lostUpdate: concernsData ? findLostUpdate(index, activities) : undefined,
  }
}
