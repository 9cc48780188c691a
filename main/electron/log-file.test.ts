import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createSuiteFolder } from '../../tests/support/temporary-files.ts'
import { LogFile } from './log-file.ts'

const folder = createSuiteFolder('orrery-log-')

test('keeps the latest entries in two files of bounded size', () => {
  const logs = path.join(folder, 'logs')
  const log = new LogFile(path.join(logs, 'orrery.log'), 200)
  for (let index = 0; index < 30; index++) log.write('error', `entry ${index}`)
  const names = readdirSync(logs).sort()
  expect(names).toEqual(['orrery.log', 'orrery.old.log'])
  for (const name of names) expect(statSync(path.join(logs, name)).size).toBeLessThanOrEqual(200)
  expect(readFileSync(log.path, 'utf8')).toMatch(/Z error entry 29\n$/)
})

test('does not throw if the file cannot be written', () => {
  writeFileSync(path.join(folder, 'file'), '')
  const log = new LogFile(path.join(folder, 'file', 'orrery.log'))
  expect(() => log.write('info', 'text')).not.toThrow()
})
