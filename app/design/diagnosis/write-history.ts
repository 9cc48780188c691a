/** Turns the steps that a rule has observed into a short history. */

import { chooseSteps } from '../../analysis/story/choose-steps.ts'
import type { Step } from '../../analysis/story/collect-steps.ts'
import { createRow } from '../../analysis/story/create-row.ts'
import { listFaultRows } from '../../analysis/story/fault-rows.ts'
import { listObservedValues } from '../../analysis/story/find-terms.ts'
import { listStepRows } from '../../analysis/story/step-rows.ts'
import type { Story, StoryRow } from '../../model/protocol/story-types.ts'
import {
  type Evidence,
  findPublication,
  listSiblings,
  type Observation,
  summarizeStatement,
} from './failure-evidence.ts'

/** Returns a step with the calls and the delivery that led to it. */
function addCallers(evidence: Evidence, step: Step): Step[] {
  const siblings = listSiblings(evidence, step)
  if (step.kind === 'delivery') {
    const publish = findPublication(evidence, step)
    // A batch belongs to the request of its first item, which can have another key.
    return evidence.named.some(({ steps }) => steps.has(siblings[0]!))
      ? [siblings[0]!, publish ?? step, step]
      : [step]
  }
  const caller = evidence.findCaller(step)
  return caller ? [...addCallers(evidence, caller), step] : [step]
}

function listRows(evidence: Evidence, step: Step, steps: readonly Step[]): StoryRow[] {
  const { index, anchor } = evidence
  // The answer that reveals the failure always has its own row, as if a step preceded it.
  const inner = step === anchor ? [{ ...step, event: step.event + 1, from: step.to }] : []
  const [first, response] = listStepRows(evidence, step, [...steps, ...inner])
  if (step.kind === 'statement') {
    const { verb, table } = summarizeStatement(step)
    return [{ ...first!, label: `${verb} ${table}`.trim() }]
  }
  const isTelling =
    step === anchor ||
    (index.isClient(step.from) ? step.output !== '{}' : step.kind === 'delivery' && step.isError)
  return response && isTelling ? [first!, response] : [first!]
}

/** Returns the crash that ended an open call, or else the one after which nothing more happened. */
function listSilentCrashes(
  { anchor, related, outages }: Evidence,
  steps: readonly Step[],
): number[] {
  const open = steps.find(({ kind, endEvent }) => kind === 'call' && endEvent === 0)
  const isForgotten =
    anchor === related[0] && steps.every(({ activity }) => activity === anchor.activity)
  const [lane, event] = open ? [open.from, open.event] : [anchor.to, anchor.endEvent]
  const crash = outages.all.find((it) => it.kind === 'crash' && it.lane === lane && it.from > event)
  return crash && (open || isForgotten) ? [crash.from] : []
}

function listFaults(
  evidence: Evidence,
  steps: readonly Step[],
  { crashes }: Observation,
): StoryRow[] {
  const { trace, outages, harmEvent } = evidence
  // The message also names machines that these steps did not use.
  const focus = { ...evidence, terms: { ...evidence.terms, lanes: [] } }
  const touching =
    crashes === undefined ? listFaultRows(focus, steps).filter(({ kind }) => kind === 'fault') : []
  const silent = touching.length === 0 ? listSilentCrashes(evidence, steps) : []
  const shown = crashes ?? silent
  const rows = outages.all
    .filter(({ from }) => shown.includes(from))
    .map(({ from, to, lane }) =>
      createRow(evidence, 'fault', from, [lane], {
        notes: [{ kind: 'crash', value: trace.lane(lane).name }],
        untilEvent: Math.min(to, trace.count),
      }),
    )
  return [...touching, ...rows].filter(({ event }) => event <= harmEvent)
}

export function writeHistory(evidence: Evidence, observation: Observation): Story {
  const { index, anchor, related, drawn, message, terms, named, curve, harmEvent } = evidence
  const observed = [...observation.steps, ...related, anchor].flatMap((step) =>
    addCallers(evidence, step),
  )
  // Code can keep its data where no rule looks, so it also gets the steps of an ordinary story.
  const isUnexplained = drawn === undefined && observation.findings.length === 0
  const steps = [...new Set(isUnexplained ? chooseSteps(evidence, false) : observed)].sort(
    (a, b) => a.event - b.event,
  )
  const faults = listFaults(evidence, steps, observation)
  const event = Math.max(harmEvent, ...observation.findings.map((finding) => finding.event))
  const harm = createRow(evidence, 'harm', event, [], {
    notes: [{ kind: 'harm', value: '' }],
    location: null,
  })
  const rows = [...steps.flatMap((step) => listRows(evidence, step, steps)), ...faults, harm]
    .filter((row) => row.kind !== 'response' || row.event <= event)
    .sort((a, b) => a.event - b.event)
  const activities = [...new Set([0, ...rows.map(({ activity }) => activity)])]
  const requests = rows.filter(
    (row) => row.kind === 'request' && index.isClient(evidence.trace.instance(row.event)),
  )
  const names = terms.keys.filter((key) => named.includes(key)).map(({ label }) => label)
  return {
    ...{ message, event, curve, names },
    subject: curve ? '' : (names[0] ?? ''),
    evidence: observation.steps.map((step) => step.event),
    faults: faults.map((row) => row.event),
    machines: [...new Set([...requests, ...rows].flatMap(({ path }) => path))],
    rows: rows.map((row) => ({ ...row, activity: activities.indexOf(row.activity) })),
    omittedCount: activities
      .flatMap((activity) => index.byActivity.get(activity) ?? [])
      .filter((step) => !steps.includes(step) && (step.from !== step.to || step.commits.length > 0))
      .length,
    values: listObservedValues(terms, anchor),
  }
}
