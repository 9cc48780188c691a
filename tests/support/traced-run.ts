import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'

/** Executes a run and returns its final report, the result in that report, and its trace. */
export async function runWithTrace(supervisor: Supervisor, spec: RunSpec) {
  const trace = new TraceReader()
  const done = await supervisor.run(spec, (report) => {
    if (report.type === 'trace') trace.append(report)
  }).done
  return { done, result: done.result, trace }
}

export function listLogLines(trace: TraceReader): string[] {
  const lines: string[] = []
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) === EventKind.log) lines.push(String(trace.payload(row)))
  }
  return lines
}
