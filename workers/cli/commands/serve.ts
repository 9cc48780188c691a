/** The `serve` command runs a lab live until Ctrl+C. */
import { spawnSync } from 'node:child_process'
import { createInterface } from 'node:readline'
import { isatty } from 'node:tty'
import { TraceReader } from '../../../app/model/trace/reader.ts'
import { createLivePassword, type LiveRun, startLiveRun } from '../../live/start-live-run.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { escapeControlCharacters } from '../output/input-report.ts'
import {
  controlHelp,
  formatJsonLine,
  formatLiveAccess,
  formatLiveActivity,
} from '../output/live-report.ts'
import { formatProblemLine } from '../output/run-report.ts'
import { openLiveRunFile } from '../output/save-live-run.ts'
import { assertWritableFile } from '../output/write-file.ts'
import { readLabLiveSettings } from '../read-lab-live-settings.ts'
import { type CliCommandContext, resolveCliRun } from '../resolve-run-arguments.ts'

/** The shell would suspend a background job that reads its terminal. */
function isBackgroundJob(): boolean {
  if (!isatty(0) || process.platform === 'win32') return false
  const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', String(process.pid)], {
    encoding: 'utf8',
  })
  return Boolean(stdout) && !stdout.includes('+')
}

/** Returns a message for the user, or null. */
function executeTypedLine(live: LiveRun, line: string): string | null {
  const [kind, target] = line.trim().split(/\s+/)
  if ((kind === 'crash' || kind === 'restart') && target)
    return live.control({ kind, target: target.slice(0, 64) })
  if (kind === 'traffic') return live.control({ kind })
  if (kind === 'pause')
    return live.control({ kind }) ?? 'The run is paused. Clients wait until you type resume.'
  if (kind === 'resume') return live.control({ kind }) ?? 'The run continues.'
  return kind === '' ? null : controlHelp
}

/**
 * Other commands exit at a second Ctrl+C, which npm sends, and when their terminal or pipe closes.
 * This one must first save its run.
 */
function stopInsteadOfExiting({ stop }: LiveRun): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    const others = process.listeners(signal as NodeJS.Signals)
    // Without any listener, even for a moment, the signal would end the process.
    process.on(signal, stop)
    for (const listener of others) process.off(signal, listener)
  }
  for (const stream of [process.stdout, process.stderr])
    stream.removeAllListeners('error').on('error', () => stop())
}

export async function executeServeCommand(
  context: CliCommandContext,
  { run, port, save, json }: Extract<CliRequest, { command: 'serve' }>,
): Promise<number> {
  const { terminal, supervisor } = context
  if (save !== undefined) assertWritableFile(save, '--save')
  const { spec, title } = await resolveCliRun(context, run)
  const file = save === undefined ? undefined : await openLiveRunFile(context, save, spec.lab)
  const trace = new TraceReader()
  const endProgress = terminal.progress(() => `Starting ${spec.lab.id} …`, 'never')
  let keyboard: ReturnType<typeof createInterface> | undefined
  const live = startLiveRun(supervisor, {
    spec,
    settings: readLabLiveSettings(context.folder, spec.lab),
    password: createLivePassword(),
    firstPort: port,
    ports: new Map(),
    onGrowth: (read) => file?.noteGrowth(read),
    onReport: (report) => report.type === 'trace' && save !== undefined && trace.append(report),
    onReady(access) {
      endProgress()
      void terminal.print(
        ...(json
          ? [formatJsonLine(access.addresses)]
          : [`${title} is live.`, ...formatLiveAccess(terminal, access)]),
      )
      if (isBackgroundJob()) return
      keyboard = createInterface({ input: process.stdin }).on('error', () => {})
      keyboard.on('line', (line) => {
        const message = executeTypedLine(live, line)
        if (message !== null) terminal.printError(message)
      })
    },
    onActivity(entries) {
      for (const entry of entries) {
        const line = formatLiveActivity(entry)
        if (line !== null) void terminal.print(json ? formatJsonLine(entry) : line)
      }
    },
  })
  stopInsteadOfExiting(live)
  const { done, recorded, reason } = await live.done
  endProgress()
  keyboard?.close()
  const { error } = done.result
  if (recorded === null && error !== null) terminal.printError(formatProblemLine(error, spec))
  else if (reason !== undefined) terminal.printError(escapeControlCharacters(reason))
  if (recorded === null) return 1
  if (file !== undefined && !(await file.finish(recorded, done, trace))) return 1
  return error === null || error.code === 'stopped' ? 0 : 1
}
