/** Runs the programs that are compared with Node.js on the servers host, with the real `ws`. */

import { expect, test } from 'vitest'
import { requiresPosix } from '../support/prerequisites.ts'
import { createSocketRunner, type SocketLab } from '../websockets/socket-lab.ts'
import {
  clientHelpers,
  serverSource,
  sharedPrograms,
  wsPrograms,
} from '../websockets/socket-programs.ts'

const run = createSocketRunner()

const programs = [
  sharedPrograms['messages and closing handshakes'],
  sharedPrograms['rejected handshakes'],
  wsPrograms['options and callbacks'],
  wsPrograms['a server that stops listening'],
  "await next(dial(), 'close')",
]
const lab: SocketLab = {
  server: serverSource,
  imports: "import WebSocket from 'ws'",
  client: `${clientHelpers}${programs.map((program) => `{ ${program} }`).join('\n')} log('done')`,
  checks: `always('The frames are traced', (run) => {
    const frames = run.calls('server', 'WS message').map(({ frame }) => frame.base64 || frame.text)
    return [{ event: 1, because: frames.slice(0, 6).join() }]
  })`,
}

test.runIf(requiresPosix())(
  'gives the logs and frames of the simulation',
  { timeout: 300_000 },
  async () => {
    const simulated = await run(lab)
    const first = await run(lab, { host: 'servers' })
    // A run has a fixed length, so on a busy machine it is repeated with a slower clock.
    const real =
      first.client.at(-1) === '["done"]' ? first : await run(lab, { host: 'servers', timeScale: 5 })
    expect(real.problem).toBeUndefined()
    expect(real.client).toEqual(simulated.client)
    expect(real.server).toEqual(simulated.server)
    expect(JSON.stringify(real.result.checks)).toContain('é,,7,AgM=,ping,last')
  },
)
