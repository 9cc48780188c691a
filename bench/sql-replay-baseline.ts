/**
 * The baseline for SQL benchmarks: the messages that a run sent to its databases, replayed in a
 * plain loop.
 */
import type { DatabaseOperation } from '../workers/postgres/embedded/operation-runner.ts'
import type { PgliteTransport } from '../workers/postgres/embedded/pglite-transport.ts'
import type { PreparedRun, SimulationRunner } from '../workers/simulation/simulation-runner.ts'
import { measureCpuMs } from './measure.ts'

/**
 * Records one run with seed 1. Returns a function that replays its messages and returns their CPU
 * time in ms.
 */
export async function recordSqlReplayBaseline(
  host: SimulationRunner,
  { databases }: PreparedRun,
  run: () => Promise<unknown>,
): Promise<() => Promise<number>> {
  const ports = databases.map(({ port }) => port as PgliteTransport)
  const messages: { port: PgliteTransport; operation: DatabaseOperation }[] = []
  for (const port of ports) {
    port.watch = (operation) => messages.push({ port, operation })
  }
  await run()
  for (const port of ports) port.watch = null
  return async () => {
    await host.pool.restore(databases, 1)
    return measureCpuMs(async () => {
      for (const { port, operation } of messages) port.apply(operation)
    })
  }
}
