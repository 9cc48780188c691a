/** Runs a lab in which `client` starts its code at 10 ms and connects to `server`. */

import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

export interface SocketLab {
  readonly server: string
  readonly client: string
  /** The imports of the client. */
  readonly imports?: string
  /** The source of the server's declaration. */
  readonly options?: string
  readonly faults?: string
  readonly checks?: string
}

/** The nth call of `fault` returns just after 5n seconds. */
const prelude = `import { handle, log as write, self, sleep } from 'orrery'
const log = (...values) => write(JSON.stringify(values))
const origin = 'ws://server:8080'
const port = 8080
const announce = () => {}
const settle = () => sleep(50)
let faults = 0
const fault = () => sleep(++faults * 5000 + 10 - performance.now())
`

function createSpec(lab: SocketLab): RunSpec {
  const { server, client, imports = '', options = '', faults = '', checks = '' } = lab
  const files = {
    'lab.ts': `import { burst, crash, lab, partition, pause, scenario, stop } from 'orrery'
export default lab({
  services: { client: {}, server: { ${options} } },
  links: [{ from: 'client', to: 'server', latencyMs: [1, 5], reordering: 0.5 }],
  scenarios: {
    main: scenario({
      title: 'One client',
      about: 'The client runs once.',
      endMs: 20_000,
      load: [burst({ to: 'client', method: 'go', size: 1, startMs: 10 })],
      faults: [${faults}],
    }),
  },
})`,
    'checks.ts': `import { always } from 'orrery'\nexport default [${checks}]`,
    'services/server.ts': prelude + server,
    'services/client.ts': `${prelude}${imports}\nhandle('go', async () => { ${client} })`,
  }
  return { lab: { id: 'sockets', files }, variant: 'pattern', scenario: 'main', seed: 1, knobs: {} }
}

/** Call this at the top level of a test file. */
export function createSocketRunner() {
  return async (lab: SocketLab, overrides: Partial<RunSpec> = {}) => {
    const { result, logs } = await runProgram(supervisor, { ...createSpec(lab), ...overrides })
    const read = (service: string): string[] =>
      logs.filter(({ instance }) => instance.startsWith(service)).map(({ text }) => text)
    const problem = (result.error ?? result.uncaught[0])?.message
    return { result, problem, logs, client: read('client'), server: read('server') }
  }
}
