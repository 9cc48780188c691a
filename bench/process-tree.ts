/** Reads what a process and its descendants use. It needs Linux. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'

function listProcessTree(root: number): number[] {
  if (process.platform !== 'linux') throw new Error('This benchmark needs Linux.')
  const parents = execFileSync('ps', ['-eo', 'pid=,ppid='], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/ +/).map(Number))
  const list = (pid: number): number[] => [
    pid,
    ...parents.filter(([, parent]) => parent === pid).flatMap(([child]) => list(child!)),
  ]
  return list(root)
}

/** Returns 0 if the process or thread has ended since it was listed. */
function readNumber(file: string, pattern: RegExp): number {
  try {
    return Number(pattern.exec(readFileSync(file, 'utf8'))?.[1] ?? 0)
  } catch {
    return 0
  }
}

/** Returns the proportional set size. */
export const readProcessTreeMb = (root: number): number =>
  listProcessTree(root).reduce(
    (sum, pid) => sum + readNumber(`/proc/${pid}/smaps_rollup`, /^Pss: +(\d+)/m) / 1_024,
    0,
  )

/**
 * Waits for a time in ms or for a task, and returns the CPU time that the existing threads have
 * used in the meantime.
 */
export async function measureProcessTreeCpuMs(
  root: number,
  period: number | (() => Promise<void>),
): Promise<number> {
  const files = listProcessTree(root).flatMap((pid) =>
    readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}/schedstat`),
  )
  const readMs = (file: string) => readNumber(file, /^(\d+)/) / 1e6
  const before = files.map(readMs)
  await (typeof period === 'number' ? setTimeout(period) : period())
  return files.reduce((sum, file, index) => sum + Math.max(0, readMs(file) - before[index]!), 0)
}

/** Returns the highest proportional set size that a task causes, from several samples a second. */
export async function measureProcessTreePeakMb(
  root: number,
  task: () => Promise<unknown>,
): Promise<number> {
  let peakMb = 0
  const timer = setInterval(() => (peakMb = Math.max(peakMb, readProcessTreeMb(root))), 400)
  await task().finally(() => clearInterval(timer))
  return Math.max(peakMb, readProcessTreeMb(root))
}
