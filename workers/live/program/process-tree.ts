/**
 * Starts a shell command so that none of its processes outlives Orrery. A watchdog waits for the
 * end of its standard input, which comes when Orrery closes the pipe or is killed.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { Readable } from 'node:stream'

/** The command does not start until its watchdog exists. */
const launchScript = 'read -r line && exec /bin/sh -c "$1" </dev/null'

/**
 * Controls a process group, and the groups that its descendants have created. It reads `pause` and
 * `resume`, and kills them at the end of its input. They are all stopped first, so that none reacts
 * to the end of another.
 */
const controlScript = `
root=$1
list_groups() {
  ps -A -o pid= -o ppid= -o pgid= | awk -v root="$root" '
    { parent[$1] = $2; group[$1] = $3 }
    END {
      groups[root] = 1
      do {
        grew = 0
        for (pid in parent)
          if (!(pid in tree) && (group[pid] in groups || parent[pid] in tree)) {
            tree[pid] = groups[group[pid]] = grew = 1
          }
      } while (grew)
      for (id in groups) if (id + 0 > 1 && id != root) print id
    }' | sort -n
}
signal_groups() {
  for group in $groups "$root"; do kill -s "$1" -- "-$group"; done
}
stop_groups() {
  groups=
  while signal_groups STOP; found=$(list_groups); [ "$found" != "$groups" ]; do groups=$found; done
}
while read -r action; do
  if [ "$action" = pause ]; then stop_groups; else signal_groups CONT; fi
done
stop_groups
signal_groups KILL`

/** The delay lets the other watchdogs end the processes that write to the folder. */
const removeScript = 'read -r line || { sleep 2; rm -rf "$1"; }'

/** The output of a process that has escaped is not awaited for longer than this. */
const outputDelayMs = 1_000
const maxLineCharacters = 500

function startWatchdog(script: string, argument: string): ChildProcess {
  const watchdog = spawn('/bin/sh', ['-c', script, 'orrery-watchdog', argument], {
    cwd: '/',
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  watchdog.stdin.on('error', () => {})
  return watchdog
}

const waitFor = (child: ChildProcess, event: 'exit' | 'close'): Promise<void> =>
  new Promise((resolve) => child.on(event, () => resolve()).on('error', () => resolve()))

function signalGroup(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(-pid, signal)
  } catch {
    // The group has already ended.
  }
}

/** Keeps only the start of each line, so that the memory does not grow with its length. */
function readLines(input: Readable, onLine: (text: string) => void): void {
  let line = ''
  let endsWithReturn = false
  input.setEncoding('utf8').on('data', (chunk: string) => {
    const text = endsWithReturn ? chunk.replace(/^\n/, '') : chunk
    endsWithReturn = chunk.endsWith('\r')
    for (const [index, part] of text.split(/\r\n|[\r\n]/).entries()) {
      if (index > 0) {
        onLine(line)
        line = ''
      }
      line += part.slice(0, maxLineCharacters - line.length)
    }
  })
  input.on('close', () => line !== '' && onLine(line))
}

export interface ProcessTreeOptions {
  readonly command: string
  readonly folder: string
  readonly env: NodeJS.ProcessEnv
  onLine(text: string): void
  /** Called if the command ends by itself, with a clause such as `exited with code 1`. */
  onExit(reason: string): void
}

export interface ProcessTree {
  /** Sends SIGTERM to the command's process group. */
  terminate(): void
  pause(): void
  resume(): void
  /** Resolves when the processes have ended and their output has been read. */
  kill(): Promise<void>
}

export function startProcessTree(options: ProcessTreeOptions): ProcessTree {
  const { command, folder, env, onLine, onExit } = options
  const child = spawn('/bin/sh', ['-c', launchScript, 'orrery-program', command], {
    cwd: folder,
    env,
    detached: true,
  })
  const { pid } = child
  child.on('error', ({ message }) => onExit(`could not be started (${message})`))
  if (pid === undefined)
    return { terminate() {}, pause() {}, resume() {}, kill: () => Promise.resolve() }
  const closed = waitFor(child, 'close')
  const watchdog = startWatchdog(controlScript, String(pid))
  const watched = waitFor(watchdog, 'exit')
  child.stdin.on('error', () => {}).end(watchdog.pid === undefined ? '' : '\n')
  for (const input of [child.stdout, child.stderr]) readLines(input, onLine)
  let killing: Promise<void> | undefined
  let isTerminating = false
  child.on('exit', async (code, signal) => {
    // SIGTERM can end a shell or a launcher while the program that it started is shutting down.
    if (isTerminating) await closed
    if (killing !== undefined) return
    onExit(signal === null ? `exited with code ${code}` : `was ended by ${signal}`)
  })

  async function kill(groupId: number): Promise<void> {
    // The watchdog needs a moment to find the other groups.
    signalGroup(groupId, 'SIGSTOP')
    watchdog.stdin!.end()
    await watched
    if (watchdog.signalCode !== null) signalGroup(groupId, 'SIGKILL')
    const timer = setTimeout(() => {
      child.stdout.destroy()
      child.stderr.destroy()
    }, outputDelayMs)
    await closed
    clearTimeout(timer)
  }
  return {
    terminate() {
      isTerminating = true
      signalGroup(pid, 'SIGTERM')
    },
    pause: () => void watchdog.stdin!.write('pause\n'),
    resume: () => void watchdog.stdin!.write('resume\n'),
    kill: () => (killing ??= kill(pid)),
  }
}

export interface TemporaryFolder {
  readonly path: string
  remove(): void
}

/** Creates an empty folder that is removed even if Orrery is killed. */
export function createTemporaryFolder(): TemporaryFolder {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-program-'))
  const watchdog = startWatchdog(removeScript, folder).on('error', () => {})
  return {
    path: folder,
    remove() {
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
      watchdog.stdin!.end('\n')
    },
  }
}
