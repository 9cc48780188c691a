/** Finds the steps that a witness refers to, and those without which its subject makes no sense. */

import { getLastEvent, getSignature, overlaps, type Step } from './collect-steps.ts'
import type { Focus } from './find-focus.ts'
import { listLostUpdateSteps } from './find-lost-update.ts'
import { listDeadlockSteps, listHeldSteps } from './find-race-steps.ts'

type Rule = (focus: Focus) => readonly (Step | undefined)[]

const findOvertaken: Rule = ({ trace, index, anchor, keys }) => {
  if (anchor.kind !== 'delivery') return []
  const getPublish = ({ event }: Step) => index.findStep(trace.parent(event))
  const overtaken = [...(keys[0]?.steps ?? [])].find(
    (step) =>
      getSignature(trace, step) === getSignature(trace, anchor) &&
      step.event > anchor.event &&
      (getPublish(step)?.event ?? Infinity) < (getPublish(anchor)?.event ?? 0),
  )
  return overtaken ? [getPublish(overtaken), overtaken] : []
}

const findEndsOfCount: Rule = ({ counted, anchor, isNamed }) =>
  isNamed || counted.includes(anchor) ? [counted[0], counted.at(-1)] : [counted.at(-1)]

/** A response from memory depends on what the machine has last polled. */
const findPoll: Rule = ({ trace, index, anchor, files }) => {
  if (index.byActivity.get(anchor.activity)!.length > 1) return []
  const isPoll = (step: Step) =>
    step.kind === 'call' &&
    step.from === anchor.to &&
    trace.request(step.event) === 0 &&
    getLastEvent(step) < anchor.event &&
    files.rateOwnership(step) === 1
  return [index.steps.findLast(isPoll)]
}

/** A repeated call is shown with the call that it repeats. */
const findOriginal: Rule = ({ trace, index, anchor }) => {
  if (trace.request(anchor.event) === 0) return []
  const isSame = ({ kind, event, from, name, input }: Step) =>
    kind === 'call' &&
    event < anchor.event &&
    from === anchor.from &&
    name === anchor.name &&
    input === anchor.input
  return [index.byActivity.get(anchor.activity)!.findLast(isSame)]
}

/** Finds the concurrent request that wrote each further key of the message to the subject. */
const findOrigins: Rule = ({ index, anchor, terms, keys, isNamed }) => {
  const central = index.byActivity.get(anchor.activity)![0]!
  const requests = [...(isNamed ? (keys[0]?.steps ?? []) : [])].filter(
    (step) => index.isClient(step.from) && overlaps(step, central),
  )
  return terms.keys
    .filter(({ label, pattern }) => label !== keys[0]?.label && !pattern.test(central.input))
    .map(({ pattern }) => requests.findLast(({ input }) => pattern.test(input)))
}

/** A duplicate often starts with a redelivery further upstream. */
const findRedelivery: Rule = ({ index, anchor, counted }) => {
  const steps =
    anchor.kind === 'delivery' || counted[0]?.commits.length
      ? index.byActivity.get(anchor.activity)!
      : []
  return [steps.find(({ event, notes }) => event < anchor.event && notes[0]?.kind === 'redelivery')]
}

/** If the learner's code logs only once, that line records the decision that ended a total. */
const findDecision: Rule = ({ index, files, curve }) => {
  const logs = index.steps.filter((step) => step.kind === 'log' && files.rateOwnership(step) === 1)
  return curve?.bound && logs.length === 1 ? logs : []
}

/** A call can fail because the instance that it needs was stopped on purpose. */
const findShutdown: Rule = ({ index, anchor, terms }) => {
  const failed = index.byActivity
    .get(anchor.activity)!
    .find(({ to, output }) => terms.lanes.includes(to) && / is down\b/.test(output))
  const last = index.steps.findLast(
    ({ kind, name, to, event }) =>
      kind === 'platform' && name !== 'stop' && to === failed?.to && event < failed.endEvent,
  )
  return last?.name === 'drain' ? [last] : []
}

/** Finds the earlier request that the failed one repeats, because it has all the same keys. */
const findNamesake: Rule = ({ index, anchor, terms, isNamed }) => {
  const central = index.byActivity.get(anchor.activity)![0]!
  const isAlike = (step: Step) =>
    step.name === central.name && terms.keys.every(({ pattern }) => pattern.test(step.input))
  if (!isNamed || terms.keys.length < 2 || !index.isClient(central.from) || !isAlike(central))
    return []
  const first = index.steps.find((step) => index.isClient(step.from) && isAlike(step))!
  const steps = first === central ? [] : index.byActivity.get(first.activity)!
  return [steps[0], steps.find(({ commits }) => commits.length > 0)]
}

/** The state of a column follows from the last migration. */
const findMigration: Rule = ({ index, terms, harmEvent }) => {
  const isNamed = (step: Step): boolean => {
    // A migration can begin with a setting, such as its lock timeout.
    const change = /(?:^|; *)alter table(.*)/is.exec(step.input)?.[1]
    if (step.event > harmEvent || change === undefined) return false
    return terms.values.some(({ steps }) => steps.has(step)) || terms.countWords(change) > 0
  }
  return [index.steps.findLast(isNamed)]
}

/** A call whose effect was never confirmed can have that effect again when it is repeated. */
const findRepeatedEffect: Rule = ({ trace, keys, isNamed, harmEvent }) => {
  const steps = [...(isNamed && harmEvent === trace.count ? (keys[0]?.steps ?? []) : [])]
  const findEffect = (call: Step) =>
    steps.find(
      ({ event, from, activity, commits }) =>
        event > call.event &&
        event < call.replyEvent &&
        from === call.to &&
        activity === call.activity &&
        commits.length > 0,
    )
  const calls = steps.filter(({ kind }) => kind === 'call')
  const first = calls.find((call) => (call.isError || call.endEvent === 0) && findEffect(call))
  const second =
    first &&
    calls.find(
      (call) =>
        call.event > first.event &&
        call.name === first.name &&
        call.to === first.to &&
        call.activity === first.activity &&
        findEffect(call),
    )
  return second ? [first, findEffect(first), second, findEffect(second)] : []
}

const rules: readonly Rule[] = [
  ({ related }) => related,
  ({ lostUpdate }) => (lostUpdate ? listLostUpdateSteps(lostUpdate) : []),
  findOvertaken,
  findEndsOfCount,
  findPoll,
  findOriginal,
  findRedelivery,
  findRepeatedEffect,
  findDecision,
  findShutdown,
  listDeadlockSteps,
  listHeldSteps,
  findOrigins,
  findNamesake,
  findMigration,
  ({ lastRequest }) => [lastRequest],
]

export function findCounterparts(focus: Focus): Step[] {
  if (focus.message === '') return []
  return rules.flatMap((rule) => rule(focus)).filter((step) => step !== undefined)
}
