/** The usual drivers of other languages use a live lab with their default settings. */
import path from 'node:path'
import { expect, test } from 'vitest'
import type { StarterLanguage } from '../../app/content/starters/starter-types.ts'
import { buildProject, hasToolchain } from '../support/toolchains.ts'
import { runShell } from './run-shell.ts'
import { serveLab } from './serve-lab.ts'

const options = { timeout: 600_000 }
const languages = (['python', 'go', 'java'] as const).filter(hasToolchain)
const commands: Readonly<Record<StarterLanguage, readonly string[]>> = {
  python: ['.venv/bin/python use_psycopg.py', '.venv/bin/python use_asyncpg.py'],
  go: ['./program'],
  java: [
    "java -XX:TieredStopAtLevel=1 -ea -Duser.timezone=Asia/Tokyo -cp 'target/classes:target/dependency/*' UseJdbc",
  ],
}

function runProgram(language: StarterLanguage, command: string, url = ''): Promise<string> {
  const folder = buildProject(language, path.join(import.meta.dirname, 'drivers', language))
  return runShell(`cd ${folder} && ${command} ${url}`)
}

test.skipIf(languages.length === 0)('PostgreSQL drivers work and replay', options, async () => {
  const lab = await serveLab('transactional-outbox')
  for (const language of languages)
    for (const command of commands[language])
      expect.soft(await runProgram(language, command, lab.postgres.order), command).toMatch(/^ok$/m)
  await lab.stop()
})

test.skipIf(!languages.includes('python'))('redis-py stores binary values', options, async () => {
  const lab = await serveLab('caching')
  const [url] = Object.values(lab.redis)
  expect(await runProgram('python', '.venv/bin/python use_redis.py', url)).toBe('ok\n')
  await lab.stop()
})
