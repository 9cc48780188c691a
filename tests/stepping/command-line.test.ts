import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { runCommand } from '../support/run-command.ts'
import { createTestFolder } from '../support/temporary-files.ts'

const readJson = async (...args: string[]) => JSON.parse((await runCommand(...args, '--json')).out)
const bucketFile = 'lib/token-bucket.ts'

test('prints the values of a wrong answer, of one of its lines, and of one request', async () => {
  const folder = createTestFolder('orrery-step-')
  await runCommand('exercise', 'rate-limiting', 'cap-the-bucket', '--start', folder)
  const lines = readFileSync(path.join(folder, bucketFile), 'utf8').split('\n')
  const line = lines.findIndex((text) => text.includes('if (!bucket)')) + 1
  lines.splice(line - 1, 0, '  const doubled = burst * 2')
  writeFileSync(path.join(folder, bucketFile), lines.join('\n'))
  const { out } = await runCommand('exercise', 'rate-limiting', 'cap-the-bucket', '--code', folder)
  expect(out).toContain(
    `${bucketFile}:${line}  const doubled = burst * 2\n      doubled = 5 * 2 = 10`,
  )

  const options = ['rate-limiting', '--exercise', 'cap-the-bucket', '--code', folder]
  const { fingerprint, steps, count } = await readJson(
    'step',
    ...options,
    '--line',
    `services/${bucketFile}:${line}`,
  )
  expect(fingerprint).toBe((await readJson('run', ...options)).fingerprint)
  expect(steps).toHaveLength(count)
  expect(steps[0]).toMatchObject({
    file: bucketFile,
    line,
    variables: { doubled: '10', bucket: 'undefined', burst: '5' },
  })
  const route = await readJson('step', ...options, '--request', String(steps[0].request))
  expect(route.steps).toContainEqual(steps[0])
})

test('follows the amount of a charge back to the coupon', async () => {
  const source = readFileSync('patterns/reference-shop/services/payment.ts', 'utf8').split('\n')
  const line = source.findIndex((text) => text.includes('cents } = charge')) + 1
  const inputs = ['item.cents', 'row.percent_off', 'percent_off'].map((name) => `--follow=${name}`)
  const args = ['--line', `payment.ts:${line}`, '--origin', 'cents', ...inputs]
  const { origin } = await readJson('step', 'reference-shop', ...args)
  const services = new Set(origin.map(({ instance }: { instance: string }) => instance))
  expect([...services].filter(Boolean)).toEqual(['payment', 'ordering', 'cart', 'discounts'])
  expect(origin.at(-1)).toMatchObject({ kind: 'initial', file: 'discounts.ts', value: '25' })
})

test('a message that a shared module publishes points to the caller of that module', async () => {
  const findLine = (file: string, code: string): number =>
    readFileSync(`patterns/transactional-outbox/services/${file}`, 'utf8')
      .split('\n')
      .findIndex((text) => text.includes(code)) + 1
  const line = `shipping.ts:${findLine('shipping.ts', 'inserted.rowCount')}`
  const { origin } = await readJson(
    'step',
    'transactional-outbox',
    '--variant=pattern',
    '--line',
    line,
    '--origin=item',
  )
  const sender = { file: 'order.ts', line: findLine('order.ts', 'await publish(') }
  expect(origin).toContainEqual(expect.objectContaining({ kind: 'message', ...sender }))
})

test.each([
  [[], 'Use --request N or --line FILE:N.'],
  [['--line', 'gateway.ts'], 'must have the form FILE:N'],
  [['--line', 'gatewy.ts:3'], 'gateway.ts'],
  [
    ['--line', 'gateway.ts:999'],
    'gateway.ts has no statement on line 999. The nearest one is on line',
  ],
  [['--origin', 'a'], '--origin requires --line'],
  [['--request', '99999999'], 'The nearest are'],
])('explains the invalid arguments %j', async (args, message) => {
  const output = await runCommand('step', 'rate-limiting', ...args)
  expect(output).toMatchObject({ code: 2, error: expect.stringContaining(message) })
})
