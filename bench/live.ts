/** Measures the live outbox, with the lesson's polling interval, from a client in this process. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout } from 'node:timers/promises'
import { parseReplay } from '../app/analysis/replay/parse-replay.ts'
import { type Replay, replayToRunSpec } from '../app/analysis/replay/replay-format.ts'
import { createSupervisor } from '../app/judge/create-supervisor.ts'
import type { RunResult, RunSpec } from '../app/model/protocol/run-types.ts'
import { createLabProcessForker, systemClock } from '../workers/fork-lab-process.ts'
import { readLabFiles } from '../workers/read-labs.ts'
import { measureProcessTreeCpuMs, readProcessTreeMb } from './process-tree.ts'
import type { Sample } from './suites.ts'

const lab = 'transactional-outbox'
/** The relay can keep up with one order in this time. */
const orderIntervalMs = 15

async function placeOrders(url: string, count: number, latenciesMs: number[]): Promise<void> {
  for (let n = 0; n < count; n++) {
    const [startMs, pause] = [performance.now(), setTimeout(orderIntervalMs)]
    const response = await fetch(`${url}/orders`, {
      method: 'POST',
      body: JSON.stringify({ id: `b-${n}`, item: 'lens', quantity: 1 }),
    })
    await response.text()
    if (response.status !== 201) throw new Error(`An order got the status ${response.status}.`)
    latenciesMs.push(performance.now() - startMs)
    await pause
  }
}

async function repeat(file: string): Promise<RunResult> {
  const fork = createLabProcessForker(path.resolve('out/workers/lab.process.js'), 'cold')
  const supervisor = createSupervisor({ fork, clock: systemClock, spares: 0 })
  const spec = replayToRunSpec(
    parseReplay(readFileSync(file, 'utf8')) as Replay,
    readLabFiles('patterns', lab),
  ) as RunSpec
  const { result } = await supervisor.run({ ...spec, history: true }).done
  supervisor.close()
  if (result.error || result.checks.some(({ held }) => !held))
    throw new Error('The recording did not pass its checks.')
  return result
}

async function measureOrders(count: number, suffix: string): Promise<Sample> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-bench-'))
  const file = path.join(folder, 'live.orrery')
  const child = spawn(process.execPath, [
    'out/workers/cli.js',
    'serve',
    lab,
    '--json',
    '--port',
    '0',
    '--set',
    'pollMs=100',
    '--save',
    file,
  ])
  const exited = once(child, 'close')
  try {
    const [line] = await Promise.race([
      once(createInterface({ input: child.stdout }), 'line'),
      exited,
    ])
    await setTimeout(5_000)
    const idleMs = await measureProcessTreeCpuMs(child.pid!, 10_000)
    const idleMb = readProcessTreeMb(child.pid!)
    const latenciesMs: number[] = []
    const cpuMs = await measureProcessTreeCpuMs(child.pid!, () =>
      placeOrders(JSON.parse(line).http.order, count, latenciesMs),
    )
    const memoryMb = readProcessTreeMb(child.pid!) - idleMb
    child.kill('SIGINT')
    await exited
    const { metrics, wallMs } = await repeat(file)
    return {
      'live-latency':
        latenciesMs.sort((a, b) => a - b)[count >> 1]! - metrics['you.POST /orders']!.p50!,
      'live-idle': idleMs,
      [`live-cpu${suffix}`]: cpuMs,
      [`live-memory${suffix}`]: memoryMb,
      [`live-replay${suffix}`]: wallMs,
    }
  } finally {
    child.kill()
    rmSync(folder, { recursive: true, force: true })
  }
}

/** The latency and the idle time are those of the shorter run, whose code is less warm. */
export async function measure(): Promise<Sample> {
  return { ...(await measureOrders(2_000, '')), ...(await measureOrders(200, '-200')) }
}
