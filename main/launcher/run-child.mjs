/** Programs that `orrery` and `npm start` run to their end. */
import { spawn } from 'node:child_process'

/** npm and the terminal both tell of one Ctrl-C; a second one by the reader is later, ms. */
const sameMs = 500
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP']

/**
 * Runs a program to its end. It has a group of its own, so that it hears Ctrl-C once and from us:
 * at the second Electron dies at once, with whatever was not saved. Answers its exit code, and
 * whether it was asked to end.
 */
export function run(program, words, options = {}) {
  return new Promise((resolve) => {
    // On Windows a group of its own is a console of its own, and a signal is the end.
    const isWindows = process.platform === 'win32'
    const child = spawn(program, words, { stdio: 'inherit', detached: !isWindows, ...options })
    let toldMs = 0
    const pass = (signal) => {
      const isAgain = Date.now() - toldMs < sameMs
      toldMs = Date.now()
      if (!isAgain && !isWindows) child.kill(signal)
    }
    for (const signal of signals) process.on(signal, pass)
    const end = (code) => {
      for (const signal of signals) process.off(signal, pass)
      resolve({ code, wasAsked: toldMs > 0 })
    }
    child.once('error', () => end(1))
    child.once('exit', (code, signal) => end(code ?? (signal === 'SIGINT' ? 130 : 1)))
  })
}
