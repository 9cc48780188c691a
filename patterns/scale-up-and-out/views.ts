import type { TiersData, ViewRun, ViewSpec } from 'orrery'
import { growingLoadEndMs, listMachineWork, listRequests } from './checks.ts'

function describeCores(run: ViewRun): TiersData {
  const { crashAtMs, numberMs, cores } = run.knobs
  return {
    layout: 'cores',
    groups: [
      { name: 'invoices', color: 'subject' },
      { name: 'merging peers’ counters', color: 'other' },
    ],
    pools: [
      { name: 'machine', tier: 0 },
      {
        name: 'numbers',
        tier: 1,
        title: 'number service',
        detail: `one call at a time, ${numberMs} ms each`,
      },
    ],
    requests: listRequests(run, 'invoice')
      .filter(({ from }) => from === 'customers')
      .map(({ event, endEvent, failed }) => ({
        event,
        group: 'invoices',
        ...(endEvent > 0 && { endEvent, isFailure: failed }),
      })),
    work: listMachineWork(run).map(({ event, isInvoice }) => ({
      event,
      group: isInvoice ? 'invoices' : 'merging peers’ counters',
    })),
    visits: run.visits('numbers').map(({ event, servedMs, call }) => ({
      event,
      pool: 'numbers',
      startMs: servedMs,
      endMs: call.endMs,
    })),
    messages: run.calls('machine', 'merge').map(({ event, from, to }) => ({ event, from, to })),
    // The chart has room for linear scaling, and at least for the lesson's eight cores.
    scale: 10 * Math.max(8, cores),
    period: { fromMs: 0, toMs: run.scenario === 'growing' ? growingLoadEndMs : crashAtMs + 2_000 },
  }
}

const findCrash = (run: ViewRun) => run.events('crash')[0]!.event
const describeOutage = (run: ViewRun) => ({
  event: findCrash(run),
  text: 'All cores are in one machine, so its crash stops every invoice.',
})

export default [
  {
    kind: 'tiers',
    title: 'Cores',
    exceptions: {
      'exercise send-one-entry': 'The check measures the whole run, so no single request fails it.',
      'exercise less-talk': 'The check measures the whole run, so no single request fails it.',
      'exercise while-waiting': 'The check measures the whole run, so no single request fails it.',
      'exercise blocks': 'The check measures the whole run, so no single request fails it.',
    },

    knob: 'cores',
    knobLabel: 'Total cores',
    variants: { naive: 'Send after each invoice', pattern: 'Send every 500 ms' },
    data: describeCores,
    captions: {
      'one-big/pattern?cores=8': (run) => [
        {
          event: 0,
          text: 'One machine renders eight invoices at a time, one on each core.',
        },
        describeOutage(run),
      ],
      'one-big/pattern': (run) => [
        { event: 0, text: 'One machine with 16 cores begins to render invoices.' },
        {
          event: run.eventAt(1_000),
          text: 'The number service is always busy, so the cores are idle while they wait for it.',
        },
        describeOutage(run),
      ],
      'growing/naive': (run) => [
        {
          event: 0,
          text: 'After each invoice, a machine sends its counter to every other machine.',
        },
        {
          event: run.eventAt(4_000),
          text: 'Eight machines spend most of their time merging counters, so throughput falls.',
        },
      ],
      'growing/pattern': (run) => [
        { event: 0, text: 'Twice per second, each machine exchanges counters with machine 1.' },
        {
          event: run.eventAt(4_000),
          text: 'Merging takes little time, so throughput grows with the number of machines.',
        },
      ],
      'machine-crash/pattern?cores=16&readMs=0': () => [
        { event: 0, text: 'All machines wait for the same number service.' },
      ],
      'machine-crash/pattern': (run) => [
        { event: 0, text: 'Four machines share the orders.' },
        { event: findCrash(run), text: 'One machine has crashed, and the other three continue.' },
      ],
    },
  },
] satisfies ViewSpec[]
