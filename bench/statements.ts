/** The baseline of rows with SQL: what a run sent its databases, sent again by a bare loop. */
import type { PglitePort } from '../workers/postgres/embedded/port.ts'
import type { Host, Prepared } from '../workers/simulation/simulation-runner.ts'
import { cpuMs } from './measure.ts'

/** Listens to one run of seed 1. The answer repeats its messages, and tells what they took, ms. */
export async function statementsAlone(
  host: Host,
  { databases }: Prepared,
  run: () => Promise<unknown>,
): Promise<() => Promise<number>> {
  const ports = databases.map(({ port }) => port as PglitePort)
  const messages: { port: PglitePort; timeUs: number; bytes: Uint8Array }[] = []
  for (const port of ports) {
    port.watch = (timeUs, bytes) => messages.push({ port, timeUs, bytes: bytes.slice() })
  }
  await run()
  for (const port of ports) port.watch = null
  return async () => {
    await host.pool.restore(databases, 1)
    return cpuMs(async () => {
      for (const { port, timeUs, bytes } of messages) port.repeat(timeUs, bytes)
    })
  }
}
