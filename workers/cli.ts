/**
 * The entry point of the command line. Node.js runs this file as a program, and the installed
 * desktop app imports it.
 */
import { fileURLToPath } from 'node:url'
import type { CommandLineHost } from '../app/simulation/supervisor/command-line-host.ts'
import { startEarly } from '../app/simulation/supervisor/start-early.ts'
import { loadBundle } from './code-cache.ts'
import type * as CommandLine from './command-line.bundle.ts'
import { createLabProcessForker } from './fork-lab-process.ts'
import { relayCommand, relayLabProcess } from './lab-process-relay.ts'
import { listPermissionFlags, listProgramPaths } from './permission-model.ts'

/** These commands nearly always need a lab process, which can start while their code loads. */
const labCommandPattern =
  /^(run|exercise|sweep|race|step|trace|sql|compare|replay|note|verify|board test|challenge (run|submit)) /

/** Runs one command and returns its exit code. */
export async function runCommandLine(
  args: readonly string[],
  host: CommandLineHost,
): Promise<number> {
  if (args[0] === relayCommand) return relayLabProcess(host.fork()).then(() => 0)
  const early = labCommandPattern.test(args.join(' ')) ? startEarly(host.fork) : null
  const { executeCommandLine, saveCodeCache } = loadBundle<typeof CommandLine>(
    new URL('./command-line.cjs', import.meta.url),
  )
  const code = await executeCommandLine(args, { ...host, fork: early?.fork ?? host.fork })
  early?.killIfUnused()
  // Other commands would leave most of the code out of the cache.
  if (early !== null && code === 0) saveCodeCache()
  return code
}

if (process.versions.electron === undefined) {
  // Paths are relative to the built file, out/workers/cli.js.
  const resolveBuiltPath = (name: string) => fileURLToPath(new URL(name, import.meta.url))
  const args = process.argv.slice(2)
  const runsStudentCode = args[0] === 'grade' || args[0] === relayCommand
  const flags = runsStudentCode ? listPermissionFlags(listProgramPaths()) : []
  process.exitCode = await runCommandLine(args, {
    fork: createLabProcessForker(resolveBuiltPath('lab.process.js'), 'cold', process.env, flags),
    patternsFolder: resolveBuiltPath('../../patterns'),
    exit: (code) => process.exit(code),
  })
}
