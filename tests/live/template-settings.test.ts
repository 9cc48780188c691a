/** The templates for outside programs validate their settings, and send them as written. */

import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import type { TemplateName } from '../../workers/cli/args/template.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { runCommand, runCommandIn } from '../support/run-command.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'
import { createTemplateLab } from './create-template-lab.ts'
import { programsFolder } from './run-program.ts'

const suiteFolder = createSuiteFolder('orrery-template-test-')
const createLab = (template: TemplateName, changes?: object): string =>
  createTemplateLab(suiteFolder, template, changes)

describe.runIf(requiresPosix())('the settings', () => {
  test.for([
    [{ route: '/webhook' }, /"route" in settings.json must be a method and a path/],
    [{ effectQuery: 'select 1' }, /unknown setting "effectQuery"/],
    [{ payload: { id: 'evt_1' } }, /must contain \{id\}/],
    [{ headers: { a: '{signatur}' } }, /"headers" .* placeholder \{signatur\}.*\{signature\}/],
    [{ headers: { a: '旦' } }, /"headers" in settings.json must be .* ASCII/],
    [{ signedText: '{payload}' }, /"signedText" .* placeholder \{payload\}/],
    [{ payload: ['{id}', 'v{verison}'] }, /"payload" .* placeholder \{verison\}/],
    [{ payload: ['{id}', 'see {constructor}'] }, /"payload" .* placeholder \{constructor\}/],
    [{ payload: ['{id}', '{signature}'] }, /"payload" .* placeholder \{signature\}/],
    [{ payload: ['{id}', '{accountId}'] }, /"payload" .* placeholder \{accountId\}/],
    [{ payload: ['{id}', 'for {event_id}'] }, /placeholder \{event_id\}.*write \\u007bevent_id\}/],
    [{ payload: ['{id}', '{event.id}'] }, /"payload" .* placeholder \{event\.id\}/],
    [{ payload: ['{{id}}'] }, /"payload" .* placeholder \{\{id\}\}/],
  ] as const)('rejects %j', async ([changes, message]) => {
    const { code, error } = await runCommand('run', createLab('webhook', changes))
    expect([code, error]).toEqual([1, expect.stringMatching(message)])
  })

  test.for([
    ['a byte order mark and CRLF', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
    ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ] as [string, (text: string) => string | Buffer][])('can have %s', async ([, encode]) => {
    const lab = createLab('job')
    const file = path.join(lab, 'settings.json')
    writeFileSync(file, encode(JSON.stringify({ route: 'nächtlich' }, null, 2)))
    expect((await runCommand('run', lab)).error).toMatch(/"route" in settings.json must be/)
  })

  test('the job also rejects every unknown placeholder', async () => {
    const lab = createLab('job', { payload: ['{id}', 'Dear {name}'] })
    expect((await runCommand('run', lab)).error).toContain('unknown placeholder {name}')
  })

  test('names the line of invalid JSON, and the option that the lab needs', async () => {
    const lab = createLab('job')
    expect((await runCommand('run', lab)).error).toContain('--service job=COMMAND')
    writeFileSync(path.join(lab, 'settings.json'), '{\n"route": "POST /run",\n}')
    expect((await runCommand('run', lab)).error).toMatch(
      /settings.json is not valid JSON at line 3/,
    )
  })

  test.for([
    ['webhook', 'receiver'],
    ['job', 'job'],
  ] as const)('%s sends numbers and text as they are written', async ([template, service]) => {
    const lab = createLab(template, {
      id: 'a{number}',
      payload: 'PAYLOAD',
      headers: 'HEADERS',
    })
    const rest = String.raw`"n":820982911946154508,"2":[10.50,1e3],"1":"Dear \u007bname}, {} {a: 1} \u007bid} ë"`
    const file = path.join(lab, 'settings.json')
    const text = readFileSync(file, 'utf8')
      .replace('"PAYLOAD"', `{ "id": "{id}",\r\n ${rest} }`)
      .replace('"HEADERS"', '{ "x-shop": 820982911946154508 }')
    writeFileSync(file, text)
    const { error } = await runCommandIn(
      programsFolder,
      'run',
      lab,
      '--service',
      `${service}='${process.execPath}' echo.mjs`,
    )
    expect(error.replace(/"a\d+"/, 'ID')).toContain(`820982911946154508 {"id":ID,${rest}}`)
  })

  test('a program that never starts is an error for run', async () => {
    const { code, error } = await runCommand('run', createLab('job'), '--service=job=exit 7')
    expect([code, error]).toEqual([1, expect.stringContaining('exited with code 7 before')])
  })

  test.for([
    [{ values: [{ a: 1 }, { b: 1 }] }, /"values" in settings.json must be a list of objects/],
    [{ values: [{ source: 1, target: 2 }] }, /"payload" .* placeholder \{cents\}/],
    [{ refusalStatuses: [500] }, /statuses from 400 to 499/],
    [{ headers: {} }, /must contain \{id\}/],
    [{ effectsQuery: null, invariants: {} }, /nothing is tested/],
  ] as const)('the API rejects %j', async ([changes, message]) => {
    const { code, error } = await runCommand('run', createLab('api', changes))
    expect([code, error]).toEqual([1, expect.stringMatching(message)])
  })

  test('the consumer rejects a destination with the fields of both brokers', async () => {
    const lab = createLab('consumer', { destination: { queue: 'a', topic: 'a' } })
    expect((await runCommand('run', lab)).error).toMatch(/"destination" .* must be an object/)
  })
})

test('run --report writes a failure of simulated code', async () => {
  const file = path.join(suiteFolder, 'bug.md')
  await runCommand('run', 'transactional-outbox', '--report', file)
  expect(() => readFileSync(file)).toThrow()
  await runCommand('run', 'transactional-outbox', '--variant', 'naive', '--report', file)
  expect(readFileSync(file, 'utf8')).toMatch(/^# A failure in .*Not met: .*Injected: .*## History/s)
})
