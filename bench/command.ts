/** Runs the requested suites, prints their results, and stores them if asked to. */
import os from 'node:os'
import { setTimeout } from 'node:timers/promises'
import { checkOutCommit, loadSuite, resolveCommit, updateBuild } from './builds.ts'
import { parseOptions, usage } from './options.ts'
import { formatTerminalRow, type SuiteResult, storeResult } from './report.ts'
import type { Sample } from './suites.ts'

function describeEnvironment(): string {
  return [
    `${os.availableParallelism()} cores of ${os.cpus()[0]?.model.trim() ?? 'an unknown processor'}`,
    `${Math.round(os.totalmem() / 2 ** 30)} GB of memory`,
    `${os.type()} ${process.arch}`,
    `Node.js ${process.versions.node}`,
    new Date().toISOString().slice(0, 10),
  ].join(', ')
}

/** Watches the cores briefly, because the load average would include the benchmarks themselves. */
async function isMachineBusy(): Promise<boolean> {
  const periodMs = 500
  const readUsedMs = () =>
    os.cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0)
  const beforeMs = readUsedMs()
  await setTimeout(periodMs)
  return readUsedMs() - beforeMs > 0.3 * periodMs * os.cpus().length
}

/** Returns the samples of each build. The order alternates, so that a drift favors neither. */
export function alternate(samplers: readonly (() => Sample)[], rounds: number): Sample[][] {
  const builds = samplers.map((takeSample) => ({ takeSample, samples: [] as Sample[] }))
  for (let round = 0; round < rounds; round++)
    for (const { takeSample, samples } of round % 2 === 0 ? builds : builds.toReversed())
      samples.push(takeSample())
  return builds.map(({ samples }) => samples)
}

/** Returns the exit code, which does not depend on the measured values. */
export async function runBenchmarks(root: string, args: readonly string[]): Promise<number> {
  let options: ReturnType<typeof parseOptions>
  let commit: string | null
  try {
    options = parseOptions(args)
    commit = options.against === undefined ? null : resolveCommit(root, options.against)
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${usage}`)
    return 2
  }
  const { selected, rounds, writes } = options
  const environment = describeEnvironment()
  console.log(environment)
  const folders = commit === null ? [root] : [root, checkOutCommit(root, commit)]
  const target = selected.some(({ needsWindow }) => needsWindow) ? 'all' : 'workers'
  for (const folder of folders) updateBuild(folder, target)
  let exitCode = 0
  for (const { name, rows } of selected) {
    try {
      const startedMs = Date.now()
      const samplers = await Promise.all(folders.map((folder) => loadSuite(root, folder, name)))
      const wasBusyBefore = await isMachineBusy()
      const [samples = [], others = []] = alternate(samplers, rounds)
      const wasBusy = wasBusyBefore || (await isMachineBusy())
      const against = commit === null ? null : { commit: commit.slice(0, 8), samples: others }
      const result: SuiteResult = { environment, wasBusy, samples }
      const seconds = Math.round((Date.now() - startedMs) / 1_000)
      console.log(`\n${name} (${seconds} s${wasBusy ? ', on a busy machine' : ''})`)
      for (const row of rows) console.log(formatTerminalRow(row, samples, against))
      if (writes) storeResult(root, name, result)
    } catch (error) {
      console.error(`\nThe suite '${name}' failed. ${(error as Error).message}`)
      exitCode = 1
    }
  }
  return exitCode
}
