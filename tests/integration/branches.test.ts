/**
 * A fault pointed at an event of a run changes nothing before it: every lab's run and its branches,
 * event by event.
 */
import path from 'node:path'
import { beforeAll, expect, test, vi } from 'vitest'
import { firstDivergence } from '../../app/compare/divergence.ts'
import { defaultLimits } from '../../app/protocol/limits.ts'
import type { RunSpec } from '../../app/protocol/run.ts'
import type { Recording } from '../../app/runtime/run-inputs.ts'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { Kind } from '../../app/trace/format.ts'
import { Messages } from '../../app/trace/indexes/link-messages.ts'
import type { TraceReader } from '../../app/trace/reader.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { isProblem } from '../../workers/simulation/compile-lab.ts'
import { Host, sha256 } from '../../workers/simulation/simulation-runner.ts'
import { build } from '../support/build.ts'
import { root } from '../support/source-files.ts'

vi.setConfig({ testTimeout: 240_000 })

/** With a database, a broker, loss on the way, and random latencies between them. */
const stories = [
  ['transactional-outbox', 'pattern', 'crash-between'],
  ['delivery-semantics', 'pattern', 'lost-answers'],
  ['saga-orchestrated', 'pattern', 'answer-lost'],
  ['circuit-breaker', 'pattern', 'outage'],
] as const

let host: Host
beforeAll(() => {
  build()
  const out = (...parts: string[]) => path.join(root, 'out', ...parts)
  host = new Host({ realm: out('workers', 'realm.js'), image: out('postgres', 'image.bin') })
})

function recording(): Recording {
  const { traceRows: rows, payloadBytes } = defaultLimits
  return {
    options: { rows, payloadBytes, hash: sha256() },
    ports: { allocate: (_kind, size) => new ArrayBuffer(size), named: () => {}, joined: () => {} },
    header: new Float64Array(8),
    history: false,
  }
}

/** A finished run, in this process. */
async function made(spec: RunSpec): Promise<{ trace: TraceReader; messages: Messages }> {
  const prepared = await host.prepare(spec)
  if (isProblem(prepared)) throw new Error(prepared.message)
  const ready = await host.begin(prepared, recording())
  if (isProblem(ready)) throw new Error(ready.message)
  await host.advance(ready.session)
  const trace = ready.session.reader()
  return { trace, messages: new Messages(trace, ready.session.sim.messageLog!.bytes()) }
}

/** So many rows spread over a trace, the same each time, that something can be done at. */
function rowsOf(trace: TraceReader, fits: (row: number) => boolean, wanted: number): number[] {
  const all = Array.from({ length: trace.count }, (_, at) => at + 1).filter(fits)
  let state = 20260101
  const draw = () => {
    state = (state * 1103515245 + 12345) % 2147483648
    return state
  }
  return Array.from({ length: wanted }, () => all[draw() % all.length]!)
}

test.for(stories)('branches: %s %s %s', async ([id, variant, scenario]) => {
  const lab = readLabFiles(path.join(root, 'patterns'), id)
  const spec: RunSpec = { lab, variant, scenario, seed: 7, knobs: {} }
  const { trace, messages } = await made(spec)
  const branch = async (fault: Fault) => (await made({ ...spec, faults: [fault] })).trace

  const isService = (row: number) => trace.lane(trace.instance(row)).kind === 'service'
  for (const event of rowsOf(trace, isService, 10)) {
    const target = trace.lane(trace.instance(event)).name
    const other = await branch({ kind: 'crash', target, when: { event } })
    const parted = firstDivergence(trace, other)
    // One that is down already stays so.
    if (parted !== null) expect([event, parted.row > event]).toEqual([event, true])
  }

  const kinds = ['drop', 'duplicate', 'deliver'] as const
  let parted = 0
  for (const [at, row] of rowsOf(trace, (row) => messages.at(row) !== null, 10).entries()) {
    const { after, ...message } = messages.at(row)!
    const late: Fault = { kind: 'delay', ...message, byMs: 5 }
    const fault: Fault = at % 4 === 3 ? late : { kind: kinds[at % 4]!, ...message }
    const other = await branch(fault)
    const first = firstDivergence(trace, other)?.row ?? Number.POSITIVE_INFINITY
    expect([row, fault, first > after]).toEqual([row, fault, true])
    if (fault.kind !== 'deliver') {
      parted++
      // What befalls the message is told in the very next row: it was that message.
      const told = { drop: Kind.drop, duplicate: Kind.duplicate, delay: Kind.delay }[fault.kind]
      // A request that arrived at the door must be sent first.
      const fate = trace.kind(row) === Kind.arrive ? after + 2 : after + 1
      expect([row, fault, other.kind(fate)]).toEqual([row, fault, told])
      const [from, to] = [other.instance(fate), other.peer(fate)].map(
        (lane) => other.lane(lane).name,
      )
      expect([from, to]).toEqual([message.from, message.to])
    }
  }
  expect(parted).toBeGreaterThan(3)
})

test('branches: every message that a run shows as late comes in time when asked', async () => {
  const lab = readLabFiles(path.join(root, 'patterns'), 'delivery-semantics')
  const spec: RunSpec = { lab, variant: 'pattern', scenario: 'lost-answers', seed: 7, knobs: {} }
  const { trace, messages } = await made(spec)
  const late = rowsOf(trace, (row) => trace.kind(row) === Kind.delay, 3)
  expect(late).toHaveLength(3)
  for (const row of late) {
    const { after, ...message } = messages.at(row)!
    expect(after).toBe(row - 1)
    const { trace: other } = await made({ ...spec, faults: [{ kind: 'deliver', ...message }] })
    expect(firstDivergence(trace, other)!.row).toBe(row)
    // What is told there now is of another message.
    expect(other.parent(row)).not.toBe(trace.parent(row))
  }
})
