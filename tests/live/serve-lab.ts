/** Starts `orrery serve` on free ports. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { expect, onTestFinished } from 'vitest'
import type { LiveActivity, LiveAddresses } from '../../app/model/protocol/live-types.ts'
import { runCommand } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createTestFolder } from '../support/temporary-files.ts'

export async function serveLab(lab: string, ...flags: string[]) {
  const file = path.join(createTestFolder('orrery-live-'), 'run.orrery')
  const child = spawn(process.execPath, [
    path.join(repositoryRoot, 'out/workers/cli.js'),
    'serve',
    lab,
    '--json',
    '--port',
    '0',
    '--save',
    file,
    ...flags,
  ])
  onTestFinished(() => void child.kill('SIGKILL'))
  let errors = ''
  child.stderr.on('data', (text) => {
    errors += text
  })
  const exited = once(child, 'close')
  const lines = createInterface({ input: child.stdout })
  const [first] = await Promise.race([once(lines, 'line'), exited])
  if (typeof first !== 'string') throw new Error(errors)
  const activity: LiveActivity[] = []
  lines.on('line', (line) => activity.push(JSON.parse(line)))
  const waitFor = (pattern: RegExp) =>
    expect.poll(() => JSON.stringify(activity), { timeout: 60_000 }).toMatch(pattern)
  return {
    ...(JSON.parse(first) as LiveAddresses),
    file,
    child,
    exited,
    readErrors: () => errors,
    activity,
    waitFor,
    /** Types a command, and waits until a crash or a restart has happened. */
    async type(line: string) {
      const [kind, target] = line.split(' ')
      child.stdin.write(`${line}\n`)
      if (target) await waitFor(new RegExp(`"kind":"${kind}","to":"${target}"`))
    },
    /** Stops the run, checks that its replay is identical, and returns the command's messages. */
    async stop() {
      child.kill('SIGINT')
      setTimeout(() => child.kill('SIGINT'), 5)
      expect((await exited)[0], errors).toBe(0)
      const replayed = await runCommand('replay', file, '--approve-code')
      expect(replayed.code, replayed.out + replayed.error).toBe(0)
      return errors
    },
  }
}
