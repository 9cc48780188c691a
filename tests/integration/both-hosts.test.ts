/** Verifies that the service SDK behaves the same in the simulation and on real threads. */

import path from 'node:path'
import { expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { runWithTrace } from '../support/traced-run.ts'

const lab = readLabFiles(path.join(repositoryRoot, 'tests', 'fixtures'), 'sdk-lab')
const hosts = ['simulation', 'threads'] as const
const createSpec = (host: RunSpec['host'] & string): RunSpec => {
  return { lab, variant: 'pattern', scenario: 'all', seed: 1, knobs: {}, host }
}

/** Returns the driver's log lines, the check results, and the error of a run. */
async function runAndSummarize(host: RunSpec['host'] & string) {
  const spec = createSpec(host)
  const { result, trace } = await runWithTrace(supervisor, spec)
  const logged: unknown[] = []
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) === EventKind.log) logged.push(trace.payload(row))
  }
  const checks = result.checks.map(({ held, witness }) => (held ? 'held' : witness?.because))
  return { said: logged, checks, error: result.error?.message }
}

test.each(hosts)(
  'runs the SDK functions correctly on the %s host',
  {
    timeout: 120_000,
  },
  async (host) => {
    expect(await runAndSummarize(host)).toMatchInlineSnapshot(`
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
  'aborts the run and reports an internal error on the %s host',
  {
    timeout: 120_000,
  },
  async (host) => {
    // Users cannot supply this value. It makes the engine throw in the middle of a run.
    const factor = 2n as unknown as number
    const fault = { kind: 'slow', target: 'driver', factor, fromMs: 1, untilMs: 2 } as const
    const { result } = await supervisor.run({ ...createSpec(host), faults: [fault] }).done
    expect(result.error).toMatchObject({ code: 'died' })
  },
)

test('sends the same requests on both hosts, although real timers fire late', async () => {
  const spec = createProgramSpec({
    'app.ts': "import { handle, log } from 'orrery'; handle('go', (shape) => log(shape))",
  })
  const definition = `import { burst, lab, poisson, ramp, scenario } from 'orrery'
const common = (shape) => ({ to: 'app', method: 'go', untilMs: 200, payload: () => shape })
const load = [
  burst({ ...common('burst'), size: 1, everyMs: 100 }),
  poisson({ ...common('poisson'), rate: 500 }),
  ramp({ ...common('ramp'), fromRate: 200, toRate: 500 }),
]
export default lab({
  services: { app: {} },
  scenarios: { calls: scenario({ title: 'Loads', about: 'Three loads.', endMs: 2_000, load }) },
})`
  const loadLab = { ...spec.lab, files: { ...spec.lab.files, 'lab.ts': definition } }
  const listRequests = async (host: (typeof hosts)[number]) =>
    (await runProgram(supervisor, { ...spec, lab: loadLab, host })).texts.sort()
  const requests = await listRequests('threads')
  expect(requests.filter((shape) => shape === 'burst')).toHaveLength(3)
  expect(requests).toEqual(await listRequests('simulation'))
})
