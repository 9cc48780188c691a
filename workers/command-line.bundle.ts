/** Parses and executes a command. `cli.ts` loads this bundle. */

import { createSupervisor } from '../app/judge/create-supervisor.ts'
import type { CommandLineHost } from '../app/simulation/supervisor/command-line-host.ts'
import type { LabProcessJobHandle } from '../app/simulation/supervisor/lab-process-job.ts'
import { version } from '../package.json' with { type: 'json' }
import { parseCliArguments, UsageError } from './cli/args/parse.ts'
import type { CliRequest } from './cli/args/parsed-command-types.ts'
import { cliHelpText, formatCommandHelp } from './cli/args/usage.ts'
import { executeBoardCommand } from './cli/commands/board.ts'
import { executeChallengeCommand } from './cli/commands/challenge.ts'
import { executeCompareCommand } from './cli/commands/compare.ts'
import { executeExerciseCommand } from './cli/commands/exercise.ts'
import { executeGradeCommand } from './cli/commands/grade.ts'
import { executeListCommand } from './cli/commands/list.ts'
import { executeMergeCommand } from './cli/commands/merge.ts'
import { executeNewCommand, executeTypesCommand } from './cli/commands/new.ts'
import { executePairNotesCommand } from './cli/commands/pair-notes.ts'
import { executePatchCommand } from './cli/commands/patch.ts'
import { executePostgresCommand } from './cli/commands/postgres.ts'
import { executeRaceCommand } from './cli/commands/race.ts'
import { executeRebaseCommand } from './cli/commands/rebase-patches.ts'
import { executeReplayCommand } from './cli/commands/replay.ts'
import { executeRunCommand } from './cli/commands/run.ts'
import { executeServeCommand } from './cli/commands/serve.ts'
import { executeSqlCommand } from './cli/commands/sql.ts'
import { executeStarterCommand } from './cli/commands/starter.ts'
import { executeStepCommand } from './cli/commands/step.ts'
import { executeSweepCommand } from './cli/commands/sweep.ts'
import { executeTraceCommand } from './cli/commands/trace.ts'
import { executeVerifyCommand } from './cli/commands/verify.ts'
import { executeVerifyCoursesCommand } from './cli/commands/verify-courses.ts'
import { executeVerifyNoteCommand } from './cli/commands/verify-note.ts'
import { formatProblemLine } from './cli/output/run-report.ts'
import { Terminal } from './cli/output/terminal.ts'
import { SaveError } from './cli/output/write-file.ts'
import { countConcurrentTrials } from './cli/program/run-program-trials.ts'
import { type CliCommandContext, InvalidLabError } from './cli/resolve-run-arguments.ts'
import { systemClock } from './fork-lab-process.ts'

/** Runs one command in this process's terminal, and returns its exit code. */
export async function executeCommandLine(
  args: readonly string[],
  host: CommandLineHost,
): Promise<number> {
  let request: CliRequest | undefined
  for (const stream of [process.stdout, process.stderr])
    stream.on('error', (error) => host.exit(getStreamErrorExitCode(error, request)))
  // Most commands need only one process, so no spare is started. The runs of an outside program
  // need several at a time, and starting them again for later runs would delay the current ones.
  const keep = countConcurrentTrials()
  const supervisor = createSupervisor({ fork: host.fork, clock: systemClock, spares: 0, keep })
  let activeJob: LabProcessJobHandle<unknown> | null = null
  process.on('SIGINT', () => interrupt(activeJob, host))
  const context: CliCommandContext = {
    terminal: new Terminal(process.stdout, process.stderr, process.env),
    supervisor,
    folder: host.patternsFolder,
    setActiveJob: (job) => {
      activeJob = job
    },
  }
  const onRequest = (parsed: CliRequest): void => {
    request = parsed
  }
  return executeCommand(args, context, onRequest).finally(() => supervisor.close())
}

/** Runs one command with the given terminal and supervisor, and returns its exit code. */
export async function executeCommand(
  args: readonly string[],
  context: CliCommandContext,
  onRequest?: (request: CliRequest) => void,
): Promise<number> {
  try {
    const request = parseCliArguments(args)
    onRequest?.(request)
    return await dispatch(context, request)
  } catch (error) {
    return reportError(context.terminal, error)
  }
}

async function dispatch(context: CliCommandContext, request: CliRequest): Promise<number> {
  switch (request.command) {
    case 'help':
      await context.terminal.print(
        request.topic ? formatCommandHelp(request.topic) : cliHelpText.trimEnd(),
      )
      return 0
    case 'version':
      await context.terminal.print(version)
      return 0
    case 'list':
      return executeListCommand(context.terminal, context.supervisor, context.folder, request.json)
    case 'new':
      return executeNewCommand(context, request)
    case 'types':
      return executeTypesCommand(context, request)
    case 'patch':
      if (request.direction === 'rebase') return executeRebaseCommand(context, request)
      return executePatchCommand(context, request)
    case 'run':
      return executeRunCommand(context, request)
    case 'exercise':
      return executeExerciseCommand(context, request)
    case 'challenge':
      return executeChallengeCommand(context, request)
    case 'starter':
      return executeStarterCommand(context, request)
    case 'board':
      return executeBoardCommand(context, request)
    case 'grade':
      return executeGradeCommand(context, request)
    case 'note':
      if ('pair' in request) return executePairNotesCommand(context, request)
      return 'subjects' in request
        ? executeVerifyCoursesCommand(context, request)
        : executeVerifyNoteCommand(context, request)
    case 'verify':
      return executeVerifyCommand(context, request)
    case 'merge':
      return executeMergeCommand(context, request)
    case 'postgres':
      return executePostgresCommand(context, request.json)
    case 'replay':
      return executeReplayCommand(context, request)
    case 'sweep':
      return executeSweepCommand(context, request)
    case 'step':
      return executeStepCommand(context, request)
    case 'serve':
      return executeServeCommand(context, request)
    case 'export': {
      // Only this command needs the YAML library.
      const { executeExportCommand } = await import('./cli/commands/export.ts')
      return executeExportCommand(context, request)
    }
    case 'trace':
      return executeTraceCommand(context, request)
    case 'compare':
      return executeCompareCommand(context, request)
    case 'race':
      return executeRaceCommand(context, request)
    case 'sql':
      return executeSqlCommand(context, request)
  }
}

let interrupts = 0

/** The first Ctrl-C stops the job and shows its partial result. The second exits immediately. */
function interrupt(work: LabProcessJobHandle<unknown> | null, host: CommandLineHost): void {
  interrupts++
  if (work === null || interrupts > 1) host.exit(1)
  else work.stop()
}

function reportError(terminal: Terminal, error: unknown): number {
  if (error instanceof UsageError) {
    terminal.printError(error.message)
    return 2
  }
  if (error instanceof SaveError) {
    terminal.printError(terminal.style('red', error.message))
    return 1
  }
  if (error instanceof InvalidLabError) {
    terminal.printError(terminal.style('red', formatProblemLine(error.problem, { lab: error.lab })))
    return 1
  }
  // This is an internal error, so the stack trace is printed.
  terminal.printError(error instanceof Error ? (error.stack ?? error.message) : String(error))
  return 1
}

/**
 * A consumer such as `head` may close the pipe early. That is not an error, unless the exit code
 * would claim that the checks passed.
 */
function getStreamErrorExitCode(error: NodeJS.ErrnoException, request?: CliRequest): number {
  const reportsVerdict =
    request?.command === 'verify' ||
    (request !== undefined && 'failOnViolation' in request && request.failOnViolation)
  return error.code === 'EPIPE' && !reportsVerdict ? 0 : 1
}
