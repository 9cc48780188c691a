/** Each word of a service does the same in simulated time and on real threads. */
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { RunSpec } from '../../app/protocol/run.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { Kind } from '../../app/trace/format.ts'
import { TraceReader } from '../../app/trace/reader.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { build, realSupervisor } from '../support/build.ts'
import { root } from '../support/source-files.ts'

let supervisor: Supervisor
beforeAll(() => {
  build()
  supervisor = realSupervisor()
})
afterAll(() => supervisor.close())

const lab = readLabFiles(path.join(root, 'tests', 'fixtures'), 'sdk-lab')
const hosts = ['simulation', 'threads'] as const
const specOn = (host: RunSpec['host'] & string): RunSpec => {
  return { lab, variant: 'pattern', scenario: 'all', seed: 1, knobs: {}, host }
}

/** What the driver logs, and the run's result. */
async function told(host: RunSpec['host'] & string) {
  const spec = specOn(host)
  const trace = new TraceReader()
  const { result } = await supervisor.run(spec, (report) => {
    if (report.type === 'trace') trace.append(report)
  }).done
  const said: unknown[] = []
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) === Kind.log) said.push(trace.payload(row))
  }
  const checks = result.checks.map(({ held, witness }) => (held ? 'held' : witness?.because))
  return { said, checks, error: result.error?.message }
}

test.each(hosts)(
  'words: all do what they say on the host %s',
  {
    timeout: 120_000,
  },
  async (host) => {
    expect(await told(host)).toMatchInlineSnapshot(`
    {
      "checks": [
        "held",
        "held",
      ],
      "error": undefined,
      "said": [
        "started shop#2 ["shop#1","shop#2"] ["shop#2"]",
        "shop#1 v1 eu | shop#2 v2 us, the new one",
        "stopped finished ["shop#1"]",
        "refused",
        "["lens","unwanted","unwanted given up by orders.eu after 1: nobody wants it"]",
        "refused",
        "refused",
        "refused",
        "one partition a key true",
        "in order true b",
        "["one"] ["two"]",
        "the same request true",
      ],
    }
  `)
  },
)

test.each(hosts)(
  'hosts: a mistake of our own ends a run at once, and is told: %s',
  {
    timeout: 120_000,
  },
  async (host) => {
    // Nobody can ask for this: it is how the engine is brought to throw in the middle of a run.
    const factor = 2n as unknown as number
    const fault = { kind: 'slow', target: 'driver', factor, fromMs: 1, untilMs: 2 } as const
    const { result } = await supervisor.run({ ...specOn(host), faults: [fault] }).done
    expect(result.error).toMatchObject({ code: 'died' })
  },
)
