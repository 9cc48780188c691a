// @module-tag real-time
/** Follows the README of each template for an outside program. */
import { readFileSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { programTemplateNames } from '../../workers/cli/args/template.ts'
import { findOrreryCommand } from '../../workers/orrery-command.ts'
import { judgeProgramIn } from '../live/run-program.ts'
import { runCommand } from '../support/run-command.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'
import { isThoroughTestRun } from '../support/test-scope.ts'
import { hasToolchain, runToolchain } from '../support/toolchains.ts'

const suiteFolder = createSuiteFolder('orrery-template-')
/** The first virtual environment that each setup has created. */
const environments = new Map<string, string>()

async function setUp(folder: string, command: string): Promise<void> {
  const key = command + readFileSync(path.join(folder, 'requirements.txt'), 'utf8')
  const environment = path.join(folder, '.venv')
  if (environments.has(key)) return symlinkSync(environments.get(key)!, environment)
  await runToolchain(command, folder)
  environments.set(key, environment)
}

test.runIf(hasToolchain('python')).for(programTemplateNames)(
  '%s fails when flawed, and passes when corrected',
  { tags: ['slow'], timeout: 1_200_000 },
  async (template, context) => {
    const folder = path.join(suiteFolder, template)
    await runCommand('new', folder, '--template', template)
    const readme = readFileSync(path.join(folder, 'README.md'), 'utf8')
    const [setup, sweep] = /```sh\n(.*?)\n```/s.exec(readme)![1]!.split('\n') as [string, string]
    await setUp(folder, setup)
    const [, orrery, service, program] = /^(.*) sweep \. --service (\w+)="(.*)"$/.exec(sweep)!
    expect(orrery).toBe(findOrreryCommand())
    const judge = (command: string, ...flags: string[]) =>
      judgeProgramIn(context, folder, 'sweep', '.', '--service', `${service}=${command}`, ...flags)

    expect((await judge(program!)).verdict).toMatchObject({
      result: 'failed',
      failure: { check: expect.stringMatching(/twice|negative/) },
    })
    // One seed leaves every race test, crash, and pause in the sweep.
    const seeds = isThoroughTestRun ? [] : ['--seeds=1']
    const corrected = await judge(program!.replace('flawed.py', 'corrected.py'), ...seeds)
    expect(corrected.verdict).toEqual({ result: 'passed' })
  },
)
