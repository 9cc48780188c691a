/**
 * Runs a command of the built command line in the test's process, with the shared lab process. A
 * test of signals, pipes, prompts, or other programs needs `runOrreryCli`, which starts a process.
 */
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { Terminal } from '../../workers/cli/output/terminal.ts'
import { loadBundle } from '../../workers/code-cache.ts'
import type * as CommandLine from '../../workers/command-line.bundle.ts'
import type { CliTestOutput } from './build.ts'
import { supervisor } from './shared-supervisor.ts'
import { repositoryRoot } from './source-files.ts'

const bundleUrl = pathToFileURL(path.join(repositoryRoot, 'out/workers/command-line.cjs'))
/** The bundle decides once whether its advice uses npm's scripts, which work only in the root. */
const bundles = new Map<boolean, typeof CommandLine>()
/** Commands run one at a time, because the working directory belongs to the process. */
let previous: Promise<unknown> = Promise.resolve()

function createStream() {
  const stream = {
    text: '',
    write(text: string) {
      stream.text += text
      return true
    },
    once() {},
  }
  return stream
}

/** Runs a command in the current working directory, without waiting for other commands. */
export async function runCommandWith(
  supervisor: Supervisor,
  args: readonly string[],
): Promise<CliTestOutput> {
  const isRoot = process.cwd() === path.resolve(repositoryRoot)
  if (!bundles.has(isRoot)) bundles.set(isRoot, loadBundle<typeof CommandLine>(bundleUrl))
  const [out, error] = [createStream(), createStream()]
  const code = await bundles.get(isRoot)!.executeCommand(args, {
    terminal: new Terminal(out, error, process.env),
    supervisor,
    folder: path.join(repositoryRoot, 'patterns'),
    setActiveJob() {},
  })
  return { code, out: out.text, error: error.text }
}

async function execute(cwd: string, args: readonly string[]): Promise<CliTestOutput> {
  process.chdir(cwd)
  return runCommandWith(supervisor, args).finally(() => process.chdir(repositoryRoot))
}

export function runCommandIn(cwd: string, ...args: readonly string[]): Promise<CliTestOutput> {
  const result = previous.then(() => execute(path.resolve(cwd), args))
  previous = result.catch(() => {})
  return result
}

export const runCommand = (...args: readonly string[]): Promise<CliTestOutput> =>
  runCommandIn(repositoryRoot, ...args)
