// @module-tag real-time
/** Follows the README of each template for an outside program. */
import { exec } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { programTemplateNames } from '../../workers/cli/args/template.ts'
import { runOrreryCli } from '../support/build.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { hasToolchain } from '../support/toolchains.ts'

const options = { tags: ['slow'], timeout: 1_200_000, skip: !hasToolchain('python') }
const lintCommand =
  '.venv/bin/pip install ruff==0.17.9 && .venv/bin/ruff check --select E,F,I && .venv/bin/ruff format --check'

test.for(programTemplateNames)(
  '%s fails when flawed, and passes when corrected',
  options,
  async (template, { skip }) => {
    const cwd = path.join(createTestFolder('orrery-template-'), template)
    await runOrreryCli('new', cwd, '--template', template)
    const run = (command: string) =>
      new Promise<{ code: number; text: string }>((resolve) =>
        exec(command, { cwd }, (error, out, messages) =>
          resolve({ code: Number(error?.code ?? 0), text: out + messages }),
        ),
      )
    const readme = readFileSync(path.join(cwd, 'README.md'), 'utf8')
    const [setup, sweep] = /```sh\n(.*?)\n```/s.exec(readme)![1]!.split('\n') as [string, string]
    expect(await run(`${setup} && ${lintCommand}`)).toMatchObject({ code: 0 })
    expect(await run(sweep)).toMatchObject({
      code: 3,
      text: expect.stringMatching(/Not met.*(twice|negative)/),
    })
    const corrected = await run(sweep.replace('flawed.py', 'corrected.py'))
    skip(
      corrected.code === 4 &&
        /Inconclusive: (This computer|A client timed out)/.test(corrected.text),
    )
    expect(corrected).toMatchObject({ code: 0 })
  },
)
