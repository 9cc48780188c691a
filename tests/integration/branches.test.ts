/**
 * Verifies, event by event, that a fault injected at an event changes nothing before that event.
 */
import path from 'node:path'
import { beforeAll, expect, test, vi } from 'vitest'
import { findFirstDivergence } from '../../app/analysis/compare/divergence.ts'
import { defaultRunLimits } from '../../app/model/protocol/run-limits.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { LinkMessageIndex } from '../../app/model/trace/indexes/network-link-messages.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import type { TraceRecordingSetup } from '../../app/simulation/session/run-inputs.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { isRunProblem } from '../../workers/simulation/compile-lab.ts'
import { createTraceHash, SimulationRunner } from '../../workers/simulation/simulation-runner.ts'
import { readOutboxLab } from '../fixtures/read-outbox-lab.ts'
import { repositoryRoot } from '../support/source-files.ts'

vi.setConfig({ testTimeout: 240_000 })

/** These runs cover a database, a broker, timeouts, and random latencies. */
const cases = [
  ['transactional-outbox', 'pattern', 'crash-between'],
  ['outbox-lab', 'pattern', 'crash-between'],
  ['saga-orchestrated', 'pattern', 'answer-lost'],
  ['retry', 'pattern', 'blip'],
] as const

let host: SimulationRunner
beforeAll(() => {
  const out = (...parts: string[]) => path.join(repositoryRoot, 'out', ...parts)
  host = new SimulationRunner({
    realm: out('workers', 'realm.js'),
    image: out('postgres', 'image.bin'),
  })
})

function recording(): TraceRecordingSetup {
  const { traceRows: rows, payloadBytes } = defaultRunLimits
  return {
    options: { rows, payloadBytes, hash: createTraceHash() },
    ports: {
      allocate: (_kind, size) => new ArrayBuffer(size),
      onNameAdded: () => {},
      onLaneAdded: () => {},
    },
    header: new Float64Array(8),
    history: false,
  }
}

/** Executes a run in this process. */
async function execute(spec: RunSpec): Promise<{ trace: TraceReader; messages: LinkMessageIndex }> {
  const prepared = await host.prepare(spec)
  if (isRunProblem(prepared)) throw new Error(prepared.message)
  const ready = await host.begin(prepared, recording())
  if (isRunProblem(ready)) throw new Error(ready.message)
  await host.advance(ready.session)
  const trace = ready.session.reader()
  return { trace, messages: new LinkMessageIndex(trace, ready.session.sim.messageLog!.bytes()) }
}

/** Returns a deterministic sample of `wanted` rows that satisfy `fits`. */
function sampleRows(trace: TraceReader, fits: (row: number) => boolean, wanted: number): number[] {
  const all = Array.from({ length: trace.count }, (_, at) => at + 1).filter(fits)
  let state = 20260101
  const draw = () => {
    state = (state * 1103515245 + 12345) % 2147483648
    return state
  }
  return Array.from({ length: wanted }, () => all[draw() % all.length]!)
}

test.for(cases)(
  'keeps the events before an injected fault in %s %s %s',
  async ([id, variant, scenario]) => {
    // The fixture sends its messages through the SDK, whereas the shipped outbox uses a socket.
    const lab =
      id === 'outbox-lab'
        ? readOutboxLab()
        : readLabFiles(path.join(repositoryRoot, 'patterns'), id)
    const spec: RunSpec = { lab, variant, scenario, seed: 7, knobs: {} }
    const { trace, messages } = await execute(spec)
    const branch = async (fault: Fault) => (await execute({ ...spec, faults: [fault] })).trace

    const isService = (row: number) => trace.lane(trace.instance(row)).kind === 'service'
    for (const event of sampleRows(trace, isService, 10)) {
      const target = trace.lane(trace.instance(event)).name
      const other = await branch({ kind: 'crash', target, when: { event } })
      const diverged = findFirstDivergence(trace, other)
      // Crashing an instance that is already down changes nothing.
      if (diverged !== null) expect([event, diverged.row > event]).toEqual([event, true])
    }

    const kinds = ['drop', 'duplicate', 'deliver'] as const
    let diverged = 0
    for (const [at, row] of sampleRows(trace, (row) => messages.at(row) !== null, 10).entries()) {
      const { after, ...message } = messages.at(row)!
      const late: Fault = { kind: 'delay', ...message, byMs: 5 }
      const fault: Fault = at % 4 === 3 ? late : { kind: kinds[at % 4]!, ...message }
      const other = await branch(fault)
      const first = findFirstDivergence(trace, other)?.row ?? Number.POSITIVE_INFINITY
      expect([row, fault, first > after]).toEqual([row, fault, true])
      if (fault.kind !== 'deliver') {
        diverged++
        // A socket retransmits a dropped message, which is recorded as a delay.
        const isOnSocket =
          id === 'transactional-outbox' && [message.from, message.to].includes('broker')
        // The fault appears in the very next row, which shows that it hit the intended message.
        const expectedKind = {
          drop: isOnSocket ? EventKind.delay : EventKind.drop,
          duplicate: EventKind.duplicate,
          delay: EventKind.delay,
        }[fault.kind]
        // A request that arrived directly from a load is recorded as sent first.
        const faultRow = trace.kind(row) === EventKind.arrive ? after + 2 : after + 1
        expect([row, fault, other.kind(faultRow)]).toEqual([row, fault, expectedKind])
        const [from, to] = [other.instance(faultRow), other.peer(faultRow)].map(
          (lane) => other.lane(lane).name,
        )
        expect([from, to]).toEqual([message.from, message.to])
      }
    }
    expect(diverged).toBeGreaterThan(3)
  },
)

test('delivers a delayed message on time when a deliver fault targets it', async () => {
  const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'delivery-semantics')
  const spec: RunSpec = { lab, variant: 'pattern', scenario: 'lost-answers', seed: 7, knobs: {} }
  const { trace, messages } = await execute(spec)
  const late = sampleRows(trace, (row) => trace.kind(row) === EventKind.delay, 3)
  expect(late).toHaveLength(3)
  for (const row of late) {
    const { after, ...message } = messages.at(row)!
    expect(after).toBe(row - 1)
    const { trace: other } = await execute({ ...spec, faults: [{ kind: 'deliver', ...message }] })
    expect(findFirstDivergence(trace, other)!.row).toBe(row)
    // In the branch, that row is the message's arrival or belongs to another message.
    expect([other.kind(row), other.parent(row)]).not.toEqual([EventKind.delay, trace.parent(row)])
  }
})
