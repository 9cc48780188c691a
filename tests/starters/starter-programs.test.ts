// @module-tag real-time
/** Builds every starter and solution with the printed commands, and judges one per language. */

import { exec } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, describe, expect, test } from 'vitest'
import { starterToolchains } from '../../app/content/starters/starter-toolchains.ts'
import {
  type StarterContract,
  type StarterLanguage,
  starterLanguages,
} from '../../app/content/starters/starter-types.ts'
import type { ProgramReport } from '../../app/simulation/judging/exercise/program-report.ts'
import { listStarters } from '../../workers/starters.ts'
import { runOrreryCli } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { hasToolchain } from '../support/toolchains.ts'

const timeout = 1_200_000
const contracts = listStarters(path.join(repositoryRoot, 'patterns'))
const temporaryFolder = mkdtempSync(path.join(os.tmpdir(), 'orrery-starters-'))
afterAll(() => rmSync(temporaryFolder, { recursive: true, force: true }))

/** Together, they use the server, the publisher, and the consumer. */
const judgedExercises: Record<StarterLanguage, { exercise: string; reason: RegExp }> = {
  python: { exercise: 'build-the-outbox', reason: /is stored, but 0 events were published/ },
  go: { exercise: 'reject-late-authorization', reason: /its payment is authorized/ },
  java: { exercise: 'count-votes-once', reason: /ballots; expected/ },
}

/** Python has no build, so Ruff also finds its syntax errors and undefined names. */
const lintCommands: Record<StarterLanguage, string> = {
  python:
    '.venv/bin/pip install ruff==0.17.9 && .venv/bin/ruff check --select E,F,I && .venv/bin/ruff format --check',
  go: 'go vet && test -z "$(gofmt -l .)"',
  java: 'mvn -q spotless:check',
}

async function runShell(command: string, cwd: string): Promise<string> {
  try {
    return (await promisify(exec)(command, { cwd, maxBuffer: 2 ** 26 })).stdout
  } catch (error) {
    // Maven and Ruff print their errors to the standard output.
    const { message, stdout } = error as Error & { stdout: string }
    throw new Error(`${message}\n${stdout}`)
  }
}

describe.for(starterLanguages)('%s', (language) => {
  const { setupCommands, buildCommand } = starterToolchains[language]
  const isInstalled = hasToolchain(language)
  const folder = path.join(temporaryFolder, language)
  let isSetUp = false

  /** Returns the check command. The projects share a folder, so Python is set up only once. */
  async function writeProject({ lab, exercise }: StarterContract, ...flags: string[]) {
    for (const name of isSetUp ? readdirSync(folder) : [])
      if (name !== '.venv') rmSync(path.join(folder, name), { recursive: true })
    const options = ['--language', language, '--json', ...flags]
    const { out, error } = await runOrreryCli('starter', lab, exercise, folder, ...options)
    expect(error).toBe('')
    if (!isSetUp) await runShell(setupCommands.join(' && '), folder)
    isSetUp = true
    return JSON.parse(out).checkCommand as string
  }

  /** A busy computer can withhold a verdict, but it must never cause a wrong one. */
  async function judge(checkCommand: string): Promise<ProgramReport['verdict']> {
    const command = `${checkCommand} --json --no-fail-on-violation`
    for (let attempt = 1; ; attempt++) {
      const { verdict }: ProgramReport = JSON.parse(
        // Some versions of Maven print color codes even if they are quiet.
        (await runShell(command, folder)).replace(/^[^{]*/, ''),
      )
      if (verdict.result !== 'withheld' || attempt === 3) return verdict
    }
  }

  test.runIf(isInstalled).for(contracts)(
    '$exercise and its solution build and are formatted',
    { timeout },
    async (contract) => {
      for (const flags of [[], ['--solution']]) {
        await writeProject(contract, ...flags)
        if (buildCommand !== undefined) await runShell(buildCommand, folder)
        await runShell(lintCommands[language], folder)
      }
    },
  )

  const { exercise, reason } = judgedExercises[language]
  test.runIf(isInstalled)(
    `${exercise} fails for the lab's reason, and its solution passes`,
    { timeout },
    async () => {
      const contract = contracts.find((it) => it.exercise === exercise)!
      expect(await judge(await writeProject(contract))).toMatchObject({
        result: 'failed',
        failure: { because: expect.stringMatching(reason) },
      })
      const verdict = await judge(await writeProject(contract, '--solution'))
      expect(verdict).toEqual({ result: 'passed' })
    },
  )
})
