/**
 * Kills runs on real servers and verifies that nothing remains. `ORRERY_KILLS` sets the number of
 * runs, which are then killed at random moments. Processes are found through /proc.
 */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { requires, requiresLinux } from '../support/prerequisites.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { writeFiles } from '../support/temporary-files.ts'
import { isDeepTestRun } from '../support/test-scope.ts'
import {
  type ExistingServers,
  hasServers,
  serverTestTimeoutMs,
  startExistingServers,
} from './existing-servers.ts'
import { sampleLab } from './sample-lab.ts'

vi.setConfig({ testTimeout: serverTestTimeoutMs, hookTimeout: serverTestTimeoutMs })

const kills = process.env.ORRERY_KILLS ?? (isDeepTestRun ? 20 : undefined)
const isRandom = kills !== undefined
const killMethods = [
  'SIGKILL to Orrery',
  'SIGKILL to the process group',
  'SIGKILL to the lab process',
  'SIGTERM to Orrery',
  'SIGINT to the process group',
] as const
const runs = Array.from({ length: Number(kills ?? 2) }, (_, index) => ({
  number: index + 1,
  servers: index % 2 === 0 ? 'existing' : 'private',
  method: killMethods[index % killMethods.length]!,
}))

/** A stopped process cannot notice that its parent is gone. */
const pause = JSON.stringify({ kind: 'pause', target: 'prices', fromMs: 0, untilMs: 500_000 })

/** Returns the processes whose arguments, directory, or open files mention the folder. */
function findProcesses(folder: string): { pid: number; command: string }[] {
  const attempt = <T>(read: () => T, fallback: T): T => {
    try {
      return read()
    } catch {
      return fallback
    }
  }
  return readdirSync('/proc').flatMap((pid) => {
    if (!/^\d+$/.test(pid)) return []
    const command = attempt(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'), '')
    const files = attempt(() => readdirSync(`/proc/${pid}/fd`), []).map((fd) => `fd/${fd}`)
    const links = ['cwd', ...files].map((name) =>
      attempt(() => readlinkSync(`/proc/${pid}/${name}`), ''),
    )
    const isMatch = [command, ...links].some((text) => text.includes(folder))
    return isMatch ? { pid: Number(pid), command } : []
  })
}

describe.runIf(requiresLinux() && requires(hasServers, 'PostgreSQL and RabbitMQ servers'))(
  'a killed run',
  () => {
    let existing: ExistingServers
    let root: string
    /** The time that a run needed to reach its first event, for each kind of server. */
    const startupMs = new Map<string, number>()
    beforeAll(async () => {
      root = mkdtempSync(path.join(os.tmpdir(), 'orrery-kill-'))
      // A server that root starts runs as another user.
      chmodSync(root, 0o755)
      writeFiles(path.join(root, 'sample'), sampleLab.files)
      existing = await startExistingServers()
    })
    afterAll(async () => {
      await existing?.stop()
      rmSync(root, { recursive: true, force: true })
    })

    test.each(runs)('$number leaves nothing on $servers servers after $method', async (run) => {
      const folder = path.join(root, `run-${run.number}-tmp`)
      mkdirSync(folder)
      chmodSync(folder, 0o1777)
      const { amqp, postgres } = existing.urls
      const args = [
        ...['out/workers/cli.js', 'run', path.join(root, 'sample'), '--host', 'servers', '--watch'],
        ...['--set', 'seconds=600', '--fault', pause],
        ...(run.servers === 'existing' ? ['--amqp', amqp, '--postgres', postgres] : []),
      ]
      const env = { ...process.env, TMPDIR: folder }
      const cli = spawn(process.execPath, args, { cwd: repositoryRoot, env, detached: true })
      const startedMs = performance.now()
      const exited = once(cli, 'exit')
      let output = ''
      for (const stream of [cli.stdout, cli.stderr]) stream.on('data', (text) => (output += text))
      const isRunning = () => /\barrive\b/.test(output)
      // The first run of each kind is killed while it runs, and it shows how long a start takes.
      const knownMs = isRandom ? startupMs.get(run.servers) : undefined
      if (knownMs !== undefined) await sleep(Math.random() * 1.5 * knownMs)
      else {
        while (!isRunning() && cli.exitCode === null) await sleep(50)
        startupMs.set(run.servers, performance.now() - startedMs)
        expect(findProcesses(folder).length, output).toBeGreaterThanOrEqual(5)
        if (run.servers === 'existing') expect(await existing.listRunResources()).not.toEqual([])
      }
      expect(cli.exitCode, output).toBeNull()

      const before = findProcesses(folder)
      const phase = isRunning() ? 'running' : 'starting'
      const moment = `${Math.round(performance.now() - startedMs)} ms, while ${phase}`
      const lab = before.find(({ command }) => command.includes('lab.process.js'))
      const pids = { Orrery: cli.pid!, 'the process group': -cli.pid!, 'the lab process': lab?.pid }
      const [signal, target] = run.method.split(' to ') as [NodeJS.Signals, keyof typeof pids]
      // Private servers must also exit if the process that manages them is killed.
      const manager = before.find(({ command }) => command.includes('infrastructure.process.js'))
      if (run.servers === 'private' && phase === 'running' && run.method === killMethods[1])
        process.kill(manager!.pid, 'SIGKILL')
      // Before its first event, a run whose lab process dies is restarted, so Orrery is killed too.
      process.kill(pids[target] ?? cli.pid!, signal)
      if (target === 'the lab process' && phase === 'starting') cli.kill('SIGKILL')
      await exited

      const patience = { timeout: serverTestTimeoutMs / 2, interval: 500 }
      await expect.poll(() => findProcesses(folder), patience).toEqual([])
      expect(readdirSync(folder)).toEqual([])
      if (run.servers === 'existing') expect(await existing.listRunResources()).toEqual([])
      if (isRandom) console.log(`Killed after ${moment}, with ${before.length} child processes.`)
    })
  },
)
