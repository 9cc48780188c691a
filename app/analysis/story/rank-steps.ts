/**
 * Orders steps by how much they explain. A step's score is the relevance of its request times its
 * own importance. Repetition lowers both, so that a history shows each different thing once.
 */
import { findCausalChain } from '../../model/trace/causal-chain.ts'
import { groupBy } from '../../model/trace/collections.ts'
import { readFrame } from '../../model/trace/websocket-frames.ts'
import {
  findBest,
  getDurationMs,
  getLastEvent,
  getSignature,
  hasFailed,
  overlaps,
  type Step,
} from './collect-steps.ts'
import { findCounterparts } from './find-counterparts.ts'
import type { Focus } from './find-focus.ts'

const minScore = 0.26

/** Rates how closely a request or a round of background work is related to the subject. */
function createRelationRating(focus: Focus): (steps: readonly Step[]) => number {
  const { trace, index, anchor, keys, terms, isNamed, message } = focus
  const central = index.byActivity.get(anchor.activity)!
  const rowKeys = new Set(central.flatMap((step) => step.rowKeys))
  const lanes = new Set(central.flatMap(({ from, to }) => [from, to]))
  const rareValues = terms.values.filter(({ steps }) => steps.size <= 20)
  const handled = new Set([...(keys[0]?.steps ?? [])].map((step) => getSignature(trace, step)))
  return (steps) => {
    const has = (term: { steps: ReadonlySet<Step> }) => steps.some((step) => term.steps.has(step))
    const sharesRow = steps.some((step) => step.rowKeys.some((key) => rowKeys.has(key)))
    const isConcurrent = overlaps(steps[0]!, central[0]!)
    const extra = 0.08 * Math.min(3, [...terms.keys.slice(1), ...rareValues].filter(has).length)
    if (keys[0] && has(keys[0])) return (isNamed ? 0.75 : 0.6) + extra + (isConcurrent ? 0.15 : 0)
    if (message === '') return 0
    if (sharesRow && isConcurrent) return 0.9
    if (sharesRow || keys.some(has)) return 0.35 + extra
    const isOwn = steps.some((step) => focus.files.rateOwnership(step) === 1)
    const isNear = steps.some(({ to }) => lanes.has(to) || terms.lanes.includes(to))
    if (!isOwn && !isNear) return extra
    // Background work, such as a health check or a cleanup, affects requests without naming them.
    const isBackground = !index.isClient(steps[0]!.from) && trace.request(steps[0]!.event) === 0
    const isForOthers =
      isNamed &&
      steps.some((step) => step.kind !== 'state' && handled.has(getSignature(trace, step)))
    if (isBackground && isOwn && !isForOthers) return 0.45 + extra
    if (isNamed) return 0.1 + extra / 4
    const isComparable =
      steps[0]!.name === central[0]!.name ||
      steps.some((step) => step.isError || step.commits.length > 0) ||
      terms.countWords(steps[0]!.name) > 0
    return (isComparable ? 0.32 : 0.2) + extra + (isConcurrent ? 0.05 : 0)
  }
}

function rateActivities(focus: Focus): Map<number, number> {
  const { trace, index, anchor, harmEvent } = focus
  const rateRelation = createRelationRating(focus)
  const related = [...index.byActivity].map(([activity, steps]) => {
    const signatures = steps
      .filter(({ kind }) => kind !== 'state')
      .map((step) => getSignature(trace, step) + step.faults[0]?.kind)
    const shape = [
      /^\W*(\d{3} |[a-z]*)/i.exec(steps[0]!.output)![0],
      ...[...new Set(signatures)].sort(),
    ].join()
    const relation = rateRelation(steps) * (activity > harmEvent ? 0.15 : 1)
    const kind = getSignature(trace, steps[0]!)
    return { activity, shape, kind, relation, distance: Math.abs(activity - anchor.event) }
  })
  related.sort((a, b) => b.relation - a.relation || a.distance - b.distance)
  const ratings = new Map([[anchor.activity, 1]])
  const shapes = new Map<string, number>()
  const kinds = new Map<string, number>()
  const central = related.find(({ activity }) => activity === anchor.activity)!
  for (const { activity, shape, kind, relation } of related) {
    if (activity === anchor.activity) continue
    const [alike, akin] = [shapes.get(shape) ?? 0, kinds.get(kind) ?? 0]
    shapes.set(shape, alike + 1)
    if (alike === 0) kinds.set(kind, akin + 1)
    // Another request that fares like the central one adds little, unless they share their data.
    const novelty = shape === central.shape && relation < 0.6 ? 0.65 : 1
    ratings.set(activity, novelty * relation * 0.65 ** alike * 0.88 ** akin)
  }
  return ratings
}

const importanceByKind: Readonly<Record<Step['kind'], number>> = {
  error: 1.2,
  platform: 0.8,
  publish: 0.55,
  call: 0.5,
  delivery: 0.5,
  broker: 0.45,
  statement: 0.3,
  log: 0.25,
  state: 0.1,
  sleep: 0.1,
  work: 0.05,
}

/** At the start of a run, services load their data, which mentions every key. */
const isStartup = ({ trace, index, anchor }: Focus, { activity }: Step): boolean =>
  activity !== anchor.activity &&
  trace.time(activity) === 0 &&
  !index.isClient(trace.instance(activity))

/** Returns whether a machine receives its own message without acting on it, as from its own log. */
export function isEcho({ trace, index }: Focus, step: Step): boolean {
  if (step.kind !== 'delivery' || step.output !== 'ack' || step.notes.length > 0) return false
  return (
    index.findStep(trace.parent(step.event))?.from === step.to && getDurationMs(trace, step) < 1
  )
}

function rateImportance(focus: Focus, step: Step): number {
  const { trace, terms, keys, index } = focus
  const { kind, input } = step
  if (kind === 'statement' && !step.isError) {
    if (/^(begin$|set local|set "?\w+"? = [^;]*$)/i.test(input)) return 0
    if (/^create /i.test(input)) return 0
    if (step.transaction?.end === step && step.commits.length === 0) return 0
  }
  const isHeartbeat = /^p[io]ng$/.test(readFrame(trace, step.event)?.type ?? '')
  if (isHeartbeat && !step.isError && step.faults.length === 0) return 0
  const totalMs = getDurationMs(trace, index.byActivity.get(step.activity)![0]!)
  const isSlow = step.endEvent > 0 && getDurationMs(trace, step) > Math.max(5, totalMs / 4)
  const isAboutTime = focus.isTimed
  if (kind === 'statement' && input === 'connect' && !hasFailed(step) && !isSlow) return 0
  if (kind === 'work' && !(isSlow && isAboutTime)) return 0
  const holds = ({ steps }: { steps: ReadonlySet<Step> }) => steps.has(step)
  const ownership = focus.files.rateOwnership(step)
  if (step.notes[0]?.kind === 'timer' && !(ownership === 1 && isAboutTime)) return 0
  const isRoutine = /statement|publish|delivery/.test(kind) || (kind === 'call' && ownership < 1)
  if (isRoutine && !step.isError && isStartup(focus, step)) return 0
  if (kind === 'state' && ownership === 0 && !keys.some(holds)) return 0
  const bonuses: readonly (readonly [boolean, number])[] = [
    [step.commits.length > 0, ownership === 0.5 ? 0.15 : 0.4],
    // The commit shows the effect of a write.
    [step.transaction?.end !== undefined && step.output.endsWith('1 row'), -0.25],
    [step.faults.length > 0, 0.4],
    [
      step.isError ||
        /^(rejected|error|[45]\d\d)\b/.test(step.output) ||
        (step.endEvent === 0 && kind !== 'sleep'),
      0.25,
    ],
    [isSlow && isAboutTime, 0.3],
    [keys.slice(0, 1).some(holds), 0.15],
    [terms.keys.slice(1).some(holds) || terms.values.some(holds), 0.15],
    [
      terms.countWords(step.name) > 0 ||
        step.commits.slice(0, 3).some((text) => terms.countWords(text.slice(0, 24)) > 0),
      0.15,
    ],
    [terms.lanes.includes(step.to), 0.1],
  ]
  const base = importanceByKind[kind] + ownership * (kind === 'state' ? 0.15 : 0.45)
  return bonuses.reduce((sum, [applies, bonus]) => sum + (applies ? bonus : 0), base)
}

/** Lists the commits that left the subject's rows as the check saw them, the most telling first. */
function listFinalWrites({ trace, keys: [subject], terms, harmEvent }: Focus): Step[] {
  const latest = new Map<string, { step: Step; text: string }>()
  for (const step of subject?.steps ?? []) {
    if (step.event > harmEvent) break
    for (const [at, text] of step.commits.entries())
      if (subject!.pattern.test(text))
        latest.set(`${step.from} ${step.rowKeys[at]}`, { step, text })
  }
  // A write matters if the check concerns its table or cites one of its values.
  const rate = ({ text }: { text: string }) =>
    terms.countWords(String(text.match(/^\W*\w+|'[a-z]+'/g))) +
    terms.values.filter(({ pattern }) => !text.startsWith('−') && pattern.test(text)).length
  // A check of the final state also depends on each status that has changed.
  const isStatus = (text: string) => harmEvent === trace.count && /\b(status|state): '/.test(text)
  const writes = [...latest.values()]
    .filter((write) => rate(write) > 0 || isStatus(write.text))
    .reverse()
    .sort((a, b) => rate(b) - rate(a))
  return [...new Set(writes.map(({ step }) => step))]
}

/**
 * Lists the subject's last writes of an outside program that changed nothing. No commit shows them,
 * and the reader cannot step through the program to see that they ran.
 */
function listEmptyWrites({ trace, keys: [subject], isNamed, harmEvent }: Focus): Step[] {
  const writes = [...(isNamed ? (subject?.steps ?? []) : [])].filter(
    ({ from, event, input, output }) =>
      trace.lane(from).isProgram &&
      event <= harmEvent &&
      /^(insert|update|delete)/i.test(input) &&
      /\b0 rows/.test(output),
  )
  return writes.filter(({ activity }) => activity === writes.at(-1)!.activity).slice(-2)
}

/** Returns whether a step belongs to another user's request that has no key of the message. */
export function isBystander({ index, anchor, keys, terms, isNamed }: Focus, step: Step): boolean {
  const steps = index.byActivity.get(step.activity)!
  if (!isNamed || step.activity === anchor.activity || !index.isClient(steps[0]!.from)) return false
  // An operator's request can start or stop the machines that the subject uses.
  if (steps.some(({ kind }) => kind === 'platform')) return false
  const named = [...keys.slice(0, 1), ...terms.keys]
  // If the keys identify the failed request together, one that has only some of them is another.
  const [root, central] = [steps[0]!, index.byActivity.get(anchor.activity)![0]!]
  const hasAll = ({ input }: Step) => named.every(({ pattern }) => pattern.test(input))
  const isRival = root.name === central.name && hasAll(central) && !overlaps(root, central)
  if (terms.keys.length > 1 && isRival) return !hasAll(root)
  return !named.some((key) => steps.some((it) => key.steps.has(it)))
}

/** `required` has the steps that every history shows, and `remote` those that only fill a gap. */
export function rankSteps(focus: Focus): Record<'required' | 'optional' | 'remote', Step[]> {
  const { trace, index, anchor, harmEvent, keys, terms } = focus
  const causes = new Set(
    findCausalChain(trace, getLastEvent(anchor), 16).map((row) => index.findStep(row)),
  )
  const scores = new Map<Step, number>()
  const isOfSubject = (step: Step) => keys[0]?.steps.has(step) === true
  for (const [activity, relevance] of rateActivities(focus)) {
    if (relevance < minScore / 5) continue
    const steps = index.byActivity.get(activity)!
    const failed = steps.filter(({ kind, isError }) => kind === 'call' && isError)
    const foreign = new Set<Step | undefined>()
    const groups = [...groupBy(steps, (step) => getSignature(trace, step)).values()]
    // A batch also handles other keys. Those steps and their effects are not part of this history.
    for (const group of groups.filter((alike) => focus.isNamed && alike.some(isOfSubject)))
      for (const step of group) if (!keys.some((key) => key.steps.has(step))) foreign.add(step)
    for (const group of groups) {
      // A message that is sent exactly twice is a retry or a duplicate.
      const byInput = groupBy(group, ({ input }) => input)
      const rated = group.map((step, at) => {
        const importance = foreign.has(step) ? 0 : rateImportance(focus, step)
        const bonus =
          (causes.has(step) ? 1.35 : 1) *
          (at === 0 ? 1.1 : 1) *
          (step.from !== step.to && byInput.get(step.input)!.length === 2 ? 1.2 : 1)
        // What ends after the harm cannot have caused it, but it can show a consequence.
        const isLater = (activity === anchor.activity ? step.event : getLastEvent(step)) > harmEvent
        const isUnconfirmed =
          step.commits.length > 0 &&
          failed.some((call) => call.to === step.from && call.event < step.event)
        return {
          step,
          score:
            (importance && importance + (isUnconfirmed ? 0.4 : 0)) * bonus * (isLater ? 0.5 : 1),
        }
      })
      const getDistance = (step: Step) => Math.abs(step.event - anchor.event)
      rated.sort((a, b) => b.score - a.score || getDistance(a.step) - getDistance(b.step))
      for (const [rank, { step, score }] of rated.entries())
        scores.set(
          step,
          relevance *
            score *
            (step.isError || step.commits.length > 0 || isOfSubject(step) ? 0.8 : 0.6) **
              (rank ** 1.5),
        )
    }
  }
  const rate = (step: Step) =>
    (scores.get(step) ?? 0) - Math.abs(step.event - anchor.event) / trace.count / 100
  for (const step of listFinalWrites(focus).slice(0, 3))
    scores.set(step, (scores.get(step) ?? 0) + 1)
  const required = [anchor, ...findCounterparts(focus), ...listEmptyWrites(focus)]

  for (const { steps } of [...keys.slice(0, 1), ...terms.keys, ...terms.literals])
    if (steps.size > 0 && !required.some((step) => steps.has(step)))
      required.push(findBest(steps, rate)!)
  const own = index.steps.filter(
    (step) =>
      focus.files.rateOwnership(step) === 1 &&
      step.kind !== 'state' &&
      step.event <= harmEvent &&
      !isBystander(focus, step) &&
      !isEcho(focus, step) &&
      (scores.get(step) ?? 0) > 0.15,
  )
  if (own.length > 0 && !required.some((step) => own.includes(step)))
    required.push(
      findBest(
        own,
        (step) => rate(step) + (!focus.isNamed && terms.lanes.includes(step.to) ? 0.5 : 0),
      )!,
    )
  const faulted = index.byActivity
    .get(anchor.activity)!
    .find((step) => step.faults.length > 0 && rate(step) > minScore)
  if (faulted) required.push(faulted)
  const isDeletion = (text: string) => text.startsWith('−') && keys[0]!.pattern.test(text)
  const lastWrite = [...(keys[0]?.steps ?? [])].findLast(({ commits }) => commits.length > 0)
  if (focus.isNamed && harmEvent === trace.count && lastWrite?.commits.some(isDeletion))
    required.push(lastWrite)
  // The cost of a query depends on the indexes that were created at startup.
  const indexing = findBest(
    index.steps.filter(({ input }) => /\bcreate (unique )?index\b/i.test(input)).reverse(),
    ({ input }) => terms.countWords(input),
  )
  if (indexing && focus.unit === 'pages') required.push(indexing)
  const ranked = [...scores.keys()]
    .filter((step) => scores.get(step)! > 0)
    .sort((a, b) => rate(b) - rate(a))
  const optional = ranked.filter((step) => scores.get(step)! >= minScore)
  return {
    required,
    optional,
    remote: ranked.slice(optional.length).filter(({ event }) => event < anchor.event),
  }
}
