/** Runs a small lab whose service `app` is called three times, and returns what it logged. */
import type { LabFiles, RunResult, RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { runWithTrace } from '../support/traced-run.ts'

export interface LoggedLine {
  readonly text: string
  readonly instance: string
  readonly module: string | undefined
  readonly line: number
  readonly request: number
}

/** Paths are relative to `services/`. `go` is called with 1, 2, and 3, at 200, 300, and 400 ms. */
export function createProgramSpec(
  files: Record<string, string>,
  services = '{ app: {} }',
  endMs = 1_500,
): RunSpec {
  const lab: LabFiles = {
    id: 'program',
    files: {
      'lab.ts': `import { constant, lab, scenario } from 'orrery'
export default lab({
  services: ${services},
  scenarios: {
    calls: scenario({
      title: 'Three calls',
      about: 'The client calls the app three times.',
      endMs: ${endMs},
      load: [constant({ to: 'app', method: 'go', rate: 10, count: 3, startMs: 100, payload: (n) => n })],
    }),
  },
})`,
      'checks.ts': 'export default []\n',
      ...Object.fromEntries(
        Object.entries(files).map(([name, text]) => [`services/${name}`, text]),
      ),
    },
  }
  return { lab, variant: 'pattern', scenario: 'calls', seed: 1, knobs: {} }
}

export async function runProgram(
  supervisor: Supervisor,
  spec: RunSpec,
): Promise<{ result: RunResult; trace: TraceReader; logs: LoggedLine[]; texts: string[] }> {
  const { result, trace } = await runWithTrace(supervisor, spec)
  const logs: LoggedLine[] = []
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) !== EventKind.log) continue
    const instance = trace.lane(trace.instance(row)).name
    const text = String(trace.payload(row))
    const location = { module: trace.module(row), line: trace.line(row) }
    logs.push({ text, instance, ...location, request: trace.request(row) })
  }
  return { result, trace, logs, texts: logs.map(({ text }) => text) }
}
