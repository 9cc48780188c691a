/** The entry point of the command line (`npm run orrery -- …`). */
import { fileURLToPath } from 'node:url'
import { createSupervisor, type JobHandle } from '../app/supervisor/supervisor.ts'
import { parseArguments, UsageError } from './cli/args/parse.ts'
import { usage } from './cli/args/usage.ts'
import { compare } from './cli/commands/compare.ts'
import { exercise } from './cli/commands/exercise.ts'
import { list } from './cli/commands/list.ts'
import { note } from './cli/commands/note.ts'
import { replay } from './cli/commands/replay.ts'
import { run } from './cli/commands/run.ts'
import { sql } from './cli/commands/sql.ts'
import { sweep } from './cli/commands/sweep.ts'
import { trace } from './cli/commands/trace.ts'
import { problemLine } from './cli/output/run-report.ts'
import { Terminal } from './cli/output/terminal.ts'
import { BrokenLab, type CommandContext } from './cli/resolve-run.ts'
import { nodeFork, realClock } from './fork-lab-process.ts'

// Paths are relative to the built file, out/workers/cli.js.
const resolveBuiltPath = (name: string) => fileURLToPath(new URL(name, import.meta.url))

async function main(args: readonly string[]): Promise<number> {
  const terminal = new Terminal(process.stdout, process.stderr, process.env)
  const fork = nodeFork(resolveBuiltPath('lab.process.js'), 'cold')
  // A command needs only one process, so no spare is started.
  const supervisor = createSupervisor({ fork, clock: realClock, spares: 0, keep: 1 })
  const current: { work: JobHandle<unknown> | null } = { work: null }
  const context: CommandContext = {
    terminal,
    supervisor,
    folder: resolveBuiltPath('../../patterns'),
    working: (work) => {
      current.work = work
    },
  }
  process.on('SIGINT', () => interrupt(current.work))
  try {
    return await dispatch(context, args)
  } catch (error) {
    return reportError(terminal, error)
  } finally {
    supervisor.close()
  }
}

async function dispatch(context: CommandContext, args: readonly string[]): Promise<number> {
  const request = parseArguments(args)
  switch (request.command) {
    case 'help':
      await context.terminal.print(usage.trimEnd())
      return 0
    case 'list':
      return list(context.terminal, context.supervisor, context.folder, request.json)
    case 'run':
      return run(context, request)
    case 'exercise':
      return exercise(context, request)
    case 'note':
      return note(context, request)
    case 'replay':
      return replay(context, request)
    case 'sweep':
      return sweep(context, request)
    case 'trace':
      return trace(context, request)
    case 'compare':
      return compare(context, request)
    case 'sql':
      return sql(context, request)
  }
}

let interrupts = 0

/** The first Ctrl-C stops the job and shows its partial result. The second exits immediately. */
function interrupt(work: JobHandle<unknown> | null): void {
  interrupts++
  if (work === null || interrupts > 1) process.exit(1)
  work.stop()
}

function reportError(terminal: Terminal, error: unknown): number {
  if (error instanceof UsageError) {
    terminal.tell(error.message)
    return 2
  }
  if (error instanceof BrokenLab) {
    terminal.tell(terminal.style('red', problemLine(error.problem)))
    return 1
  }
  // This is an internal error, so the stack trace is printed.
  terminal.tell(error instanceof Error ? (error.stack ?? error.message) : String(error))
  return 1
}

/** A consumer such as `head` may close the pipe early, which is not an error. */
function exitOnStreamError(error: NodeJS.ErrnoException): void {
  process.exit(error.code === 'EPIPE' ? 0 : 1)
}
process.stdout.on('error', exitOnStreamError)
process.stderr.on('error', exitOnStreamError)

process.exitCode = await main(process.argv.slice(2))
