/** Measures the CPU time of a process and its descendants. It needs the `/proc` of Linux. */
import { readdirSync, readFileSync } from 'node:fs'

const ticksPerSecond = 100
const pollMs = 250

/** @param {number} pid */
function readProcess(pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    // The fields follow the program's name, which can contain spaces.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    /** @param {number} index */
    const addPair = (index) => Number(fields[index]) + Number(fields[index + 1])
    return [{ pid, parent: Number(fields[1]), ownTicks: addPair(11), childTicks: addPair(13) }]
  } catch {
    // The process has just ended.
    return []
  }
}

/**
 * Starts to measure. `at` returns the CPU seconds until a time, or 0 if nothing was measured.
 *
 * The kernel adds a process's time to its parent only if the parent waits for it, which a test
 * worker often does not. Polling finds those processes, but it misses the last moments of each.
 * Both methods can only count too little, so the result is the larger one.
 * @param {number | undefined} rootPid
 * @returns {{ stop: () => void, at: (ms: number) => number }}
 */
export function measureCpuTime(rootPid) {
  if (process.platform !== 'linux' || rootPid === undefined) return { stop: () => {}, at: () => 0 }
  /** The ticks of each running descendant. The system reuses the IDs of processes that end. */
  const ticksByPid = new Map([[rootPid, 0]])
  /** @type {Set<number>} */
  let unrelated = new Set()
  let endedTicks = 0
  /** @type {{ ms: number, ticks: number }[]} */
  const samples = []
  const poll = () => {
    const pids = new Set(readdirSync('/proc').map(Number).filter(Number.isInteger))
    unrelated = unrelated.intersection(pids)
    for (const [pid, ticks] of ticksByPid) {
      if (!pids.has(pid) && ticksByPid.delete(pid)) endedTicks += ticks
    }
    let kernelTicks = 0
    for (const found of [...pids.difference(unrelated)].flatMap(readProcess)) {
      if (ticksByPid.has(found.pid) || ticksByPid.has(found.parent)) {
        ticksByPid.set(found.pid, found.ownTicks)
        kernelTicks += found.ownTicks + found.childTicks
      } else unrelated.add(found.pid)
    }
    const polledTicks = [...ticksByPid.values()].reduce((a, b) => a + b, endedTicks)
    const ticks = Math.max(samples.at(-1)?.ticks ?? 0, kernelTicks, polledTicks)
    samples.push({ ms: Date.now(), ticks })
  }
  const timer = setInterval(poll, pollMs)
  return {
    stop: () => clearInterval(timer),
    at: (ms) => (samples.findLast((sample) => sample.ms <= ms)?.ticks ?? 0) / ticksPerSecond,
  }
}
