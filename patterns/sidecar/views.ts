import type { TapePod, ViewRun, ViewSpec } from 'orrery'
import { findPodDeletion } from './checks.ts'

/** Reduces a line to its step and its order. */
function shorten(message: string | null | undefined): string {
  const [, step, id] = /^(\w+) order o-(\d+)/.exec(message ?? '') ?? []
  return step === undefined ? String(message) : `${step} order ${id}`
}

/** Returns the card at the end of a line. The figure shows it if the code should mask it. */
const getCard = (message: string | null | undefined) => /with (card .*)$/.exec(message ?? '')?.[1]

/** Returns the process that sends the log or, if none does, the sidecar if it does anything. */
function findSender(run: ViewRun): string | undefined {
  const hasSidecar =
    run.isEdited('shipper.ts') || run.events('query').some(({ instance }) => instance === 'shipper')
  return (
    run.calls('collector', 'append')[0]?.from ??
    (hasSidecar ? 'shipper' : run.variant === 'naive' ? 'checkout' : undefined)
  )
}

function describePod(run: ViewRun): TapePod {
  const written = run.rowChanges('checkout', 'log_lines')
  const stored = new Map(
    run.rowChanges('collector', 'stored_lines').map((it) => [it.row.position, it]),
  )
  const deletedEvent = run.stateChanges('pod')[0]?.event
  const showsCards =
    run.failures.some(({ check }) => check === 'card-numbers-are-masked') ||
    [...stored.values()].some(({ row }) => row.message?.includes('card ****'))
  const format = (message: string | null | undefined) =>
    (showsCards && getCard(message)) || shorten(message)
  const lines = written.map(({ event, row }, index) => {
    const copy = stored.get(row.position)
    const text = format(row.message)
    if (copy) return { event, text, storedEvent: copy.event, storedText: format(copy.row.message) }
    const successor = written.slice(index).find((later) => stored.has(later.row.position))
    const lostEvent =
      stored.get(successor?.row.position)?.event ?? deletedEvent ?? run.eventAt(run.endMs)
    return { event, text, lostEvent }
  })
  const lastEvent = Math.max(deletedEvent ?? 0, ...lines.map((it) => it.storedEvent ?? it.event))
  const hasLateLoss = lines.some(({ lostEvent = 0 }) => run.timeOf(lostEvent) > 3_000)
  return {
    layout: 'pod',
    application: 'checkout',
    sender: findSender(run),
    receiver: 'collector',
    deletedEvent,
    lines,
    sends: run.calls('collector', 'append').map(({ event }) => ({ event })),
    period: {
      fromMs: 0,
      toMs: hasLateLoss ? run.endMs : Math.max(3_200, run.timeOf(lastEvent) + 200),
    },
  }
}

const at = (run: ViewRun, ms: number, text: string) => ({ event: run.eventAt(ms), text })
const afterCrash = (run: ViewRun, text: string) => ({ event: run.events('crash')[0]!.event, text })
const sidecarReads = 'Checkout writes a local file, and the sidecar next to it sends the lines.'

const pod = {
  kind: 'tape',
  data: describePod,
  knob: 'pauseMs',
  knobLabel: 'Polling interval',
} as const

export default [
  {
    ...pod,
    title: 'Pod',
    scenarios: ['killed', 'without'],
    variants: { naive: 'Library', pattern: 'Sidecar' },
    captions: {
      'killed/naive': (run) => [
        at(run, 0, 'A library inside checkout sends the log file to the collector.'),
        at(run, run.endMs, 'The library stopped with checkout, so the last lines are not sent.'),
      ],
      'killed/pattern': (run) => [
        at(run, 0, sidecarReads),
        afterCrash(run, 'The sidecar is a separate process, so it keeps sending after the crash.'),
      ],
      'without/unread': (run) => [
        at(run, 0, 'Checkout works without the sidecar, but its lines stay in the pod.'),
      ],
    },
  },
  {
    ...pod,
    title: 'Shutdown',
    scenarios: ['pod-deleted'],
    variants: { 'stop-together': 'Stop together', pattern: 'Sidecar stops last' },
    knob: 'graceMs',
    knobLabel: 'Grace period',
    captions: {
      'pod-deleted/stop-together': (run) => [
        at(run, 0, sidecarReads),
        {
          event: findPodDeletion(run)!,
          text: 'Both processes stop together, so the unsent lines are deleted.',
        },
      ],
      'pod-deleted/pattern': (run) => [
        at(run, 0, sidecarReads),
        at(run, 1_900, 'The sidecar stops last, so it sends every line before the pod is gone.'),
      ],
    },
  },
  {
    ...pod,
    title: 'Sidecar crash',
    scenarios: ['shipper-dies'],
    variants: { 'position-first': 'Checkpoint first', pattern: 'Send first' },
    captions: {
      'shipper-dies/position-first': (run) => [
        afterCrash(run, 'The sidecar crashes and restarts, while checkout keeps running.'),
        at(run, 1_700, 'The checkpoint passed a batch that was never sent.'),
      ],
      'shipper-dies/pattern': (run) => [
        afterCrash(run, 'After each crash, the sidecar resumes at the last acknowledged line.'),
      ],
    },
  },
] satisfies ViewSpec[]
