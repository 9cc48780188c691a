/** The hand-in files of every release hold correct answers, so none of them may get `failed`. */
import { cpSync, existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { runOrreryCli } from '../support/build.ts'
import { createTestFolder } from '../support/temporary-files.ts'

test('each file passes, or is ungraded with the version to use', { timeout: 600_000 }, async () => {
  const folder = createTestFolder('orrery-class-')
  for (const release of readdirSync(import.meta.dirname)) {
    const source = path.join(import.meta.dirname, release, 'hand-ins')
    if (existsSync(source)) cpSync(source, path.join(folder, release), { recursive: true })
  }
  const output = createTestFolder('orrery-grades-')
  const { out } = await runOrreryCli('grade', folder, '--no-sandbox', '--output', output, '--json')
  const results: Record<'student' | 'status' | 'reason', string>[] = JSON.parse(out).results
  const grades = results.map(({ student, status, reason }) => `${student} ${status} ${reason}`)
  expect(grades.length).toBeGreaterThanOrEqual(8)
  const accepted = /^\w+ (passed|ungraded .*Grade it with)/i
  expect(grades.filter((grade) => !accepted.test(grade))).toEqual([])
  expect(grades).toContainEqual(expect.stringMatching(/^3ea13a43 ungraded .*earlier than 0\.6\.0/))
  expect(grades).toContainEqual(expect.stringMatching(/^374ebc343 ungraded .*Orrery 0\.7\.0/))
  expect(grades).toContain('d54be2ef9 passed ')
  expect(grades).toContain('98abd0a53 passed ')
})
