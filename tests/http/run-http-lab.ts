/** Runs a small lab in which `client` sends HTTP requests to `server`. */
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { runWithTrace } from '../support/traced-run.ts'

export interface HttpLabSources {
  readonly server: string
  /** The body of the client's handler, which is called once. It can use `log` and `call`. */
  readonly client?: string
  /** Replaces the load that calls the client. */
  readonly load?: string
  readonly checks?: string
  readonly replicas?: number
  readonly endMs?: number
}

function createHttpLab(sources: HttpLabSources): LabFiles {
  const { server, client = '', checks = '', replicas = 1, endMs = 5_000 } = sources
  const { load = "burst({ to: 'client', method: 'go', size: 1, startMs: 10 })" } = sources
  return {
    id: 'http',
    files: {
      'lab.ts': `import { burst, constant, lab, scenario } from 'orrery'
export default lab({
  services: { client: {}, server: { replicas: ${replicas}, routes: ['/users/:name', '/files/*'] } },
  links: [{ from: 'client', to: 'server', latencyMs: 1 }],
  scenarios: { main: scenario({ title: 'Main', about: 'HTTP.', endMs: ${endMs}, load: [${load}] }) },
})`,
      'checks.ts': `import { always, sql } from 'orrery'\nexport default [${checks}]\n`,
      'services/server.ts': server,
      'services/client.ts': `import { call, handle, instances, log, sleep } from 'orrery'
handle('go', async () => {
${client}
})`,
    },
  }
}

export const createHttpRunSpec = (sources: HttpLabSources): RunSpec => ({
  lab: createHttpLab(sources),
  variant: 'pattern',
  scenario: 'main',
  seed: 1,
  knobs: {},
  code: {},
})

export async function runHttpLab(
  supervisor: Supervisor,
  sources: HttpLabSources,
  overrides: Partial<RunSpec> = {},
) {
  const { result, trace } = await runWithTrace(supervisor, {
    ...createHttpRunSpec(sources),
    ...overrides,
  })
  const rows = Array.from({ length: trace.count }, (_, index) => index + 1)
  const findRows = (kind: number) => rows.filter((row) => trace.kind(row) === kind)
  const logs = findRows(EventKind.log).map((row) => String(trace.payload(row)))
  return { result, trace, logs, findRows }
}
