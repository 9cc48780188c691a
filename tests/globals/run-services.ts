/** A test helper that runs service code and returns its log output. */
import type { LabFiles, RunProblem, RunWarning } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { runWithTrace } from '../support/traced-run.ts'

const lab: LabFiles = {
  id: 'sayings',
  files: {
    'lab.ts': `import { constant, lab, scenario } from 'orrery'

export default lab({
  services: { first: {}, second: {} },
  scenarios: {
    calls: scenario({
      title: 'Two calls',
      about: 'At 100 and at 200 ms, to each.',
      endMs: 1_000,
      load: ['first', 'second'].map((to) =>
        constant({ to, method: 'go', rate: 10, count: 2, startMs: 100 })),
    }),
  },
})
`,
    'checks.ts': 'export default []\n',
    'services/first.ts': '',
    'services/second.ts': '',
  },
}

/** The log lines of each service, and the run's error and warnings. */
export interface ServiceLogResult {
  readonly first: readonly string[]
  readonly second: readonly string[]
  readonly error: RunProblem | null
  readonly fingerprint: string
  readonly remarks: readonly RunWarning[]
}

/** Runs two services and calls the `go` method of each one twice. */
export async function runServicesAndCollectLogs(
  supervisor: Supervisor,
  first: string,
  second = "import { handle } from 'orrery'\nhandle('go', () => 1)\n",
): Promise<ServiceLogResult> {
  const code = { 'first.ts': first, 'second.ts': second }
  const base = { lab, variant: 'pattern', scenario: 'calls', seed: 1, knobs: {} }
  const { result, trace } = await runWithTrace(supervisor, { ...base, code })
  const { error, fingerprint, remarks } = result
  const lines = { first: [] as string[], second: [] as string[] }
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) !== EventKind.log) continue
    const lane = trace.lane(trace.instance(row)).name as keyof typeof lines
    lines[lane].push(String(trace.payload(row)))
  }
  return { ...lines, error, fingerprint, remarks }
}
