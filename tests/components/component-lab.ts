/** Builds and runs a lab with every component, whose service `api` receives one call of `run`. */

import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

export interface ComponentLab {
  readonly code: string
  readonly faults?: string
  /** The source of further properties of the lab. */
  readonly options?: string
  /** The source of the declaration of `api`. */
  readonly api?: string
  /** A condition on the `result` of the call that violates the lab's invariant. */
  readonly violation?: string
}

const imports = `import { db, handle, log, sleep } from 'orrery'
import { createCdnClient, createObjectStoreClient } from 'orrery/storage'
import { createClient, defineScript, WatchError } from 'redis'
`

export const connect = (options = '', name = 'cache'): string =>
  `const ${name} = await createClient({ url: 'redis://cache', ${options} }).on('error', () => {}).connect()\n`

/** Returns a service that runs `setup` when it starts, and logs the result of `body` at 600 ms. */
export const createService = (setup: string, body: string): string =>
  `${imports}${setup}\nhandle('run', async () => {
  const result = await (async () => { ${body} })()
  log(JSON.stringify(result ?? null))
  return result
})`

export function createComponentSpec(lab: ComponentLab): RunSpec {
  const { code, faults = '', options = '', api = '', violation = 'false' } = lab
  const files = {
    'lab.ts': `import { burst, crash, lab, partition, pause, scenario } from 'orrery'
export default lab({
  services: {
    api: { ${api} },
    cache: { component: { kind: 'cache', memoryKb: 8 } },
    objects: { component: { kind: 'object-store' } },
    cdn: { component: { kind: 'cdn', origin: 'objects' } },
  },
  ${options}
  scenarios: {
    main: scenario({
      title: 'One call',
      about: 'The client calls the service once.',
      endMs: 20_000,
      load: [burst({ to: 'api', method: 'run', size: 1, startMs: 600 })],
      faults: [${faults}],
    }),
  },
})`,
    'checks.ts': `import { always } from 'orrery'
export default [always('The result is valid', (run) =>
  run.requests().filter(({ result }) => ${violation}).map(({ event }) => ({ event, because: 'It is not.' })))]`,
    'services/api.ts': code,
  }
  return { lab: { id: 'parts', files }, variant: 'pattern', scenario: 'main', seed: 1, knobs: {} }
}

/** Call this at the top level of a test file. */
export function createComponentRunner() {
  async function run(lab: ComponentLab) {
    const { result, texts } = await runProgram(supervisor, createComponentSpec(lab))
    const problem = result.error ?? result.uncaught[0]
    if (problem) throw new Error(problem.message)
    const value: unknown = texts.length === 0 ? undefined : JSON.parse(texts.at(-1)!)
    return { value, texts, result, warnings: result.remarks.map(({ message }) => message) }
  }
  return { supervisor, run }
}
