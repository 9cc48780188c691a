import { spawn } from 'node:child_process'
import { finished } from 'node:stream/promises'

/** npm and the terminal both forward the same Ctrl-C. Signals within this interval count as one. */
const duplicateSignalMs = 500
const maxStderrLength = 16_384
/** A helper process can keep the stream open after Electron has exited. */
const stderrDrainMs = 500
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP']

/**
 * Runs a program until it exits. It gets its own process group so that it receives Ctrl-C exactly
 * once, because Electron exits without saving on a second one. Returns the exit code, whether
 * the program was asked to stop, and how long it ran.
 * @param {string} program
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} options
 * @param {(child: import('node:child_process').ChildProcess) => void} [onSpawn]
 * @returns {Promise<{ code: number, wasAsked: boolean, durationMs: number }>}
 */
export function runChildProcess(program, args, options = {}, onSpawn) {
  return new Promise((resolve) => {
    // On Windows, a detached process opens its own console, and any signal terminates it
    // immediately.
    const isWindows = process.platform === 'win32'
    const child = spawn(program, args, { stdio: 'inherit', detached: !isWindows, ...options })
    onSpawn?.(child)
    const startedMs = Date.now()
    let lastSignalMs = 0
    /** @param {NodeJS.Signals} signal */
    const forwardSignal = (signal) => {
      const isDuplicate = Date.now() - lastSignalMs < duplicateSignalMs
      lastSignalMs = Date.now()
      if (!isDuplicate && !isWindows) child.kill(signal)
    }
    for (const signal of signals) process.on(signal, forwardSignal)
    /** @param {number} code */
    const end = (code) => {
      for (const signal of signals) process.off(signal, forwardSignal)
      resolve({ code, wasAsked: lastSignalMs > 0, durationMs: Date.now() - startedMs })
    }
    child.once('error', () => end(1))
    child.once('exit', (code, signal) => end(code ?? (signal === 'SIGINT' ? 130 : 1)))
  })
}

/**
 * Runs Electron, and also returns the start of its error output, which explains a failed launch.
 * @param {string} program
 * @param {readonly string[]} args
 */
export async function runElectron(program, args, inheritedEnv = process.env) {
  // An editor's terminal can set this variable, with which Electron would run as Node.js.
  const { ELECTRON_RUN_AS_NODE: _, ...env } = inheritedEnv
  let stderr = ''
  /** @type {import('node:stream').Readable | undefined} */
  let stream
  const exit = await runChildProcess(
    program,
    args,
    { env, stdio: ['inherit', 'inherit', 'pipe'] },
    (child) => {
      child.once('error', ({ message }) => {
        stderr += message
      })
      stream = child.stderr?.setEncoding('utf8').on('data', (text) => {
        process.stderr.write(text)
        if (stderr.length < maxStderrLength) stderr += text
      })
    },
  )
  if (stream)
    await finished(stream, { signal: AbortSignal.timeout(stderrDrainMs) }).catch(() =>
      stream?.destroy(),
    )
  return { ...exit, stderr }
}
