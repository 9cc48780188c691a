/** What services say when they are run: code in, lines of the log out. */
import type { LabFiles, Problem, Remark } from '../../app/protocol/run.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { Kind } from '../../app/trace/format.ts'
import { TraceReader } from '../../app/trace/reader.ts'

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

/** A run's log by service, and what went wrong. */
export interface Said {
  readonly first: readonly string[]
  readonly second: readonly string[]
  readonly error: Problem | null
  readonly fingerprint: string
  readonly remarks: readonly Remark[]
}

/** Runs two services, each called twice at `go` if it has that. */
export async function said(
  supervisor: Supervisor,
  first: string,
  second = "import { handle } from 'orrery'\nhandle('go', () => 1)\n",
): Promise<Said> {
  const trace = new TraceReader()
  const code = { 'first.ts': first, 'second.ts': second }
  const base = { lab, variant: 'pattern', scenario: 'calls', seed: 1, knobs: {} }
  const work = supervisor.run({ ...base, code }, (report) => {
    if (report.type === 'trace') trace.append(report)
  })
  const { error, fingerprint, remarks } = (await work.done).result
  const lines = { first: [] as string[], second: [] as string[] }
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) !== Kind.log) continue
    const lane = trace.lane(trace.instance(row)).name as keyof typeof lines
    lines[lane].push(String(trace.payload(row)))
  }
  return { ...lines, error, fingerprint, remarks }
}
