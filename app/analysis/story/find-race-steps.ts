/** Finds the steps of both sides of a deadlock or of a race that the search has found. */

import { findHolderRow } from '../../model/trace/lock-waits.ts'
import { isReadOnlyCall } from '../../model/trace/rpc-rows.ts'
import type { Step } from './collect-steps.ts'
import { findBest } from './collect-steps.ts'
import type { Focus } from './find-focus.ts'

const lockingPattern =
  /^(insert|update|delete|merge|lock|alter|with)\b|\bfor (no key )?(update|share)|_lock\(/i
const maxLocksPerTransaction = 3
const maxRivalSteps = 4

/** Lists the statement with which each transaction waits, and those with which it took locks. */
export function listDeadlockSteps({ trace, index, anchor, message }: Focus): Step[] {
  const isVictim = ({ kind, output }: Step) =>
    kind === 'statement' && output === 'deadlock detected'
  const victim =
    index.byActivity.get(anchor.activity)!.find(isVictim) ??
    (/deadlock/i.test(message) ? index.steps.find(isVictim) : undefined)
  if (victim === undefined) return []
  const findBlock = ({ blocks, endEvent }: Step) =>
    endEvent === 0 || endEvent >= victim.endEvent
      ? blocks?.findLast((row) => row < victim.endEvent)
      : undefined
  // The iteration includes the waits that it adds, so it follows the whole cycle.
  const waits = new Set([victim])
  for (const wait of waits) {
    const block = findBlock(wait)
    const holder = block && index.findStep(findHolderRow(trace, block))
    const next = holder && index.byActivity.get(holder.activity)!.find(findBlock)
    if (next) waits.add(next)
  }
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
  /call|statement|publish/.test(kind) && !index.isClient(from) && !/^begin\b/i.test(input)

/** Returns the steps of the work that ran during a hold and is most like the held work. */
function findRival(focus: Focus, held: Step, own: readonly Step[]): Step[] {
  const { trace, index, keys, anchor } = focus
  const getTarget = ({ kind, to }: Step) => `${kind} ${trace.lane(to).service}`
  const targets = new Set(own.map(getTarget))
  const rowKeys = new Set(own.flatMap((step) => step.rowKeys))
  const during = index.steps.filter(
    (step) =>
      step.activity !== held.activity &&
      step.event > held.event &&
      step.event < (held.endEvent || trace.count) &&
      touchesData(focus, step) &&
      targets.has(getTarget(step)),
  )
  const rate = (step: Step) =>
    Number(step.rowKeys.some((key) => rowKeys.has(key))) +
    Number(keys[0]?.steps.has(step) === true) +
    Number(step.activity === anchor.activity) +
    Number(step.commits.length > 0) +
    // Of a read and a write, only the write can have changed what the held work has seen.
    Number(step.kind === 'call' && !isReadOnlyCall(step.name))
  const best = findBest(during.toReversed(), rate)
  const steps = best ? index.byActivity.get(best.activity)! : []
  const others = steps.filter((step) => during.includes(step) && step !== best)
  return best ? [...others.slice(0, maxRivalSteps - 1), best] : []
}

/** Lists each held step, what ran meanwhile, and what the held work did next. */
export function listHeldSteps(focus: Focus): Step[] {
  const { steps, byActivity } = focus.index
  return steps
    .filter(({ faults }) => faults.some(({ kind }) => kind === 'held'))
    .flatMap((held) => {
      const own = byActivity.get(held.activity)!.filter((step) => touchesData(focus, step))
      const next = own.find(({ event }) => event > held.endEvent)
      return [held, ...findRival(focus, held, own), ...(next ? [next] : [])]
    })
}
