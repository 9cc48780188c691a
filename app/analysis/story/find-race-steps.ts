/** Finds the steps of both sides of a deadlock or of a race that the search has found. */

import type { StoryFaultKind } from '../../model/protocol/story-types.ts'
import { findHolderRow } from '../../model/trace/lock-waits.ts'
import { isReadOnlyCall } from '../../model/trace/rpc-rows.ts'
import type { Step } from './collect-steps.ts'
import { findBest } from './collect-steps.ts'
import type { Focus } from './find-focus.ts'

const lockingPattern =
  /^(insert|update|delete|merge|lock|alter|with)\b|\bfor (no key )?(update|share)|_lock\(/i
const maxLocksPerTransaction = 3
const maxRivalSteps = 4
const maxHeldCommits = 2

/** Lists the statement with which each transaction waits, and those with which it took locks. */
export function listDeadlockSteps({ trace, index, anchor, message }: Focus): Step[] {
  const isVictim = ({ kind, output }: Step) =>
    kind === 'statement' && output === 'deadlock detected'
  const own = index.byActivity.get(anchor.activity)!
  const victim =
    own.find(isVictim) ??
    (/deadlock/i.test(message) ? index.steps.find(isVictim) : undefined) ??
    // A run can end before PostgreSQL looks for a deadlock.
    own.find(({ blocks, endEvent }) => blocks !== undefined && endEvent === 0)
  if (victim === undefined) return []
  const lastEvent = victim.endEvent || trace.count + 1
  const findBlock = ({ blocks, endEvent }: Step) =>
    endEvent === 0 || endEvent >= lastEvent ? blocks?.findLast((row) => row < lastEvent) : undefined
  // The iteration includes the waits that it adds, so it follows the whole cycle.
  const waits = new Set([victim])
  for (const wait of waits) {
    const block = findBlock(wait)
    const holder = block && index.findStep(findHolderRow(trace, block))
    const next = holder && index.byActivity.get(holder.activity)!.find(findBlock)
    if (next) waits.add(next)
  }
  if (waits.size === 1 && !isVictim(victim)) return []
  return [...waits].flatMap((wait) => {
    const takesLock = ({ transaction, event, input }: Step) =>
      transaction !== undefined &&
      transaction === wait.transaction &&
      event < wait.event &&
      lockingPattern.test(input)
    return [
      ...index.byActivity.get(wait.activity)!.filter(takesLock).slice(-maxLocksPerTransaction),
      wait,
    ]
  })
}

const touchesData = ({ index }: Focus, { kind, from, input }: Step): boolean =>
  /call|statement|publish/.test(kind) && !index.isClient(from) && !/^(begin|connect)\b/i.test(input)

const isRead = ({ kind, name, input }: Step): boolean =>
  kind === 'call' ? isReadOnlyCall(name) : /^select\b/i.test(input)

const hasFault = ({ faults }: Step, kind: StoryFaultKind): boolean =>
  faults.some((fault) => fault.kind === kind)

/** A duplicate belongs to the same request as its original. */
const hasDuplicate = ({ index }: Focus, { activity }: Step): boolean =>
  index.byActivity.get(activity)!.some((step) => hasFault(step, 'duplicate'))

/** Returns the steps of the work that ran during a hold and is most like the held work. */
function findRival(focus: Focus, held: Step, own: readonly Step[]): Step[] {
  const { trace, index, keys, anchor } = focus
  const getTarget = ({ kind, to }: Step) => `${kind} ${trace.lane(to).service}`
  const targets = new Set(own.map(getTarget))
  const rowKeys = new Set(own.flatMap((step) => step.rowKeys))
  const isDuplicated = hasDuplicate(focus, held)
  const during = index.steps.filter(
    (step) =>
      (isDuplicated || step.activity !== held.activity) &&
      step.event > held.event &&
      step.event < (held.endEvent || trace.count) &&
      touchesData(focus, step) &&
      targets.has(getTarget(step)),
  )
  const writes = ({ activity }: Step) =>
    index.byActivity.get(activity)!.some((it) => touchesData(focus, it) && !isRead(it))
  const rate = (step: Step) =>
    2 * Number(writes(step)) +
    Number(step.rowKeys.some((key) => rowKeys.has(key))) +
    Number(keys[0]?.steps.has(step) === true) +
    Number(step.activity === anchor.activity) +
    Number(step.commits.length > 0) +
    // Of a read and a write, only the write can have changed what the held work has seen.
    Number(step.kind === 'call' && !isReadOnlyCall(step.name))
  const best = findBest(during.toReversed(), rate)
  if (best === undefined) return []
  const steps = index.byActivity.get(best.activity)!
  const others = steps.filter((step) => during.includes(step) && step !== best)
  // What it has read during the hold can reach the data only afterward.
  const effect = steps.find(({ event, commits }) => event >= best.event && commits.length > 0)
  return [...others.slice(0, maxRivalSteps - 1), best, ...(effect ? [effect] : [])]
}

/** Lists each held step, the read on which it relies, the concurrent steps, and what came next. */
export function listHeldSteps(focus: Focus): Step[] {
  const { steps, byActivity } = focus.index
  const commits = steps.filter((step) => hasFault(step, 'hold'))
  // A race test can also delay commits at intervals, most of which do no harm.
  const aimed = commits.length <= maxHeldCommits ? commits : []
  return [...steps.filter((step) => hasFault(step, 'held')), ...aimed].flatMap((held) => {
    const own = byActivity.get(held.activity)!.filter((step) => touchesData(focus, step))
    const reads = own.filter((step) => step.event <= held.event && isRead(step))
    const outdated = reads.slice(hasDuplicate(focus, held) ? -2 : -1)
    const next = own.find(({ event }) => event > held.endEvent)
    return [...outdated, held, ...findRival(focus, held, own), ...(next ? [next] : [])]
  })
}
