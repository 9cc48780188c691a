/** Stops the programs of a test command at its time limit. */
import { spawn, spawnSync } from 'node:child_process'

/** A stopped runner has this long to close its windows and servers. */
const graceMs = 15_000
let stopAtMs = Infinity

/** @param {number} deadlineMs The time by which programs that start from now on must have ended. */
export function setDeadline(deadlineMs) {
  stopAtMs = deadlineMs - graceMs
}

export const getRemainingSeconds = () => (stopAtMs - Date.now()) / 1_000

/**
 * Starts Node.js, and interrupts it and its children at the time limit.
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} options
 * @param {() => void} onStop Runs before the program receives a signal.
 */
export function spawnWithTimeLimit(args, options, onStop) {
  if (stopAtMs === Infinity) return spawn(process.execPath, args, options)
  const isWindows = process.platform === 'win32'
  const child = spawn(process.execPath, args, { ...options, detached: !isWindows })
  /** @param {NodeJS.Signals} signal */
  const signalGroup = (signal) => {
    if (child.pid === undefined) return
    try {
      if (isWindows) spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f'])
      else process.kill(-child.pid, signal)
    } catch {
      // The group has already ended.
    }
  }
  let timer = setTimeout(
    () => {
      onStop()
      signalGroup('SIGINT')
      timer = setTimeout(() => signalGroup('SIGKILL'), graceMs - 2_000)
    },
    Math.max(0, stopAtMs - Date.now()),
  )
  // The child has its own process group, which does not receive the terminal's signals.
  /** @param {NodeJS.Signals} signal */
  const forward = (signal) => {
    signalGroup(signal)
    process.kill(process.pid, signal)
  }
  const signals = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])
  for (const signal of signals) process.once(signal, forward)
  return child.once('close', () => {
    clearTimeout(timer)
    for (const signal of signals) process.off(signal, forward)
  })
}
