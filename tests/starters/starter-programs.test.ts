// @module-tag real-time
/** Sets up one starter for each language with the printed commands, and judges it. */

import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { starterToolchains } from '../../app/content/starters/starter-toolchains.ts'
import { type StarterLanguage, starterLanguages } from '../../app/content/starters/starter-types.ts'
import type { ProgramReport } from '../../app/simulation/judging/exercise/program-report.ts'
import { listStarters } from '../../workers/starters.ts'
import { judgeProgramIn, skipIfBusy } from '../live/run-program.ts'
import { runCommand } from '../support/run-command.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'
import { labsFolder } from '../support/test-scope.ts'
import { hasToolchain, javaVariables, runToolchain } from '../support/toolchains.ts'

/** Together, they use the server, the publisher, and the consumer. */
const judgedExercises: Record<StarterLanguage, { exercise: string; reason: RegExp }> = {
  python: { exercise: 'build-the-outbox', reason: /is stored, but 0 events were published/ },
  go: { exercise: 'reject-late-authorization', reason: /its payment is authorized/ },
  java: { exercise: 'count-votes-once', reason: /ballots; expected/ },
}

for (const language of starterLanguages) {
  const { exercise, reason } = judgedExercises[language]
  const { lab, service } = listStarters(labsFolder).find((it) => it.exercise === exercise)!
  const { buildCommand, startCommand, mainFile } = starterToolchains[language]

  async function writeProject(...flags: string[]) {
    const folder = createTestFolder('orrery-starters-')
    const options = ['--language', language, '--json', ...flags]
    const { out, error } = await runCommand('starter', lab, exercise, folder, ...options)
    expect(error).toBe('')
    const commands: { setupCommands: string[]; checkCommand: string } = JSON.parse(out)
    return { folder, ...commands }
  }

  test.runIf(hasToolchain(language))(
    `${exercise} in ${language} fails for the lab's reason, and its solution passes`,
    { timeout: 1_200_000 },
    async (context) => {
      const { folder, setupCommands, checkCommand } = await writeProject()
      await runToolchain(setupCommands.join(' && '), folder)
      const out = await runToolchain(`${checkCommand} --json --no-fail-on-violation`, folder)
      // Some versions of Maven print color codes even if they are quiet.
      const flawed: ProgramReport = JSON.parse(out.replace(/^[^{]*/, ''))
      skipIfBusy(context, flawed.verdict)
      expect(flawed.verdict).toMatchObject({
        result: 'failed',
        failure: { because: expect.stringMatching(reason) },
      })

      // The solution changes only the main file, and it is judged with warm lab processes.
      const solution = await writeProject('--solution')
      writeFiles(folder, { [mainFile]: readFileSync(path.join(solution.folder, mainFile)) })
      if (buildCommand !== undefined) await runToolchain(buildCommand, folder)
      const { verdict } = await judgeProgramIn(
        context,
        folder,
        ...['exercise', lab, exercise, '--service', `${service}=${startCommand}`],
        ...Object.entries(javaVariables).map(([name, value]) => `--env=${name}=${value}`),
      )
      expect(verdict).toEqual({ result: 'passed' })
    },
  )
}
