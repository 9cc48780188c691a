import { describe, expect, test } from 'vitest'
import { runOnNode } from './run-on-node.ts'
import { createSocketRunner } from './socket-lab.ts'
import { clientHelpers, serverSource, sharedPrograms, wsPrograms } from './socket-programs.ts'

const run = createSocketRunner()

function listFaults(program: string): string {
  if (program.includes("'kill'")) return "crash('server').at(5000, { restartAfterMs: 9000 })"
  if (!program.includes("'partition'")) return ''
  const untilMs = program.includes("'heal'") ? 10_000 : 20_000
  return `partition('client', 'server').from(5000).until(${untilMs})`
}

describe.each([
  ['the standard client', '', sharedPrograms],
  ['the client of ws', "import WebSocket from 'ws'", { ...sharedPrograms, ...wsPrograms }],
])('%s behaves as on Node.js', (_, imports, programs) => {
  test.each(Object.keys(programs))('with %s', async (name) => {
    const client = clientHelpers + programs[name]
    const faults = listFaults(client)
    const simulated = await run({ server: serverSource, imports, client, faults })
    expect(simulated.problem).toBeUndefined()
    const real = await runOnNode(serverSource, imports + client)
    expect(simulated.client).toEqual(real.client)
    // Node.js can report the server's closure before that of its last socket.
    const order = (lines: string[]) => (client.includes("'stop'") ? lines.toSorted() : lines)
    await expect.poll(() => order(real.server), { timeout: 5_000 }).toEqual(order(simulated.server))
  })
})
