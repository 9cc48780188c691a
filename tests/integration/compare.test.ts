/** Tests the `compare` command. */

import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import type { CostTableRow } from '../../app/analysis/compare/cost-table.ts'
import { runCommand } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'

const folder = createSuiteFolder('orrery-compare-')

/** Runs `compare --json` and returns the parsed output. */
async function runCompare(...args: string[]) {
  const { code, out, error } = await runCommand('compare', ...args, '--json')
  expect({ code, error }).toEqual({ code: 0, error: '' })
  return JSON.parse(out)
}
function cost(costs: readonly CostTableRow[], label: string, of = ''): CostTableRow {
  const line = costs.find((candidate) => candidate.label === label && candidate.of === of)
  if (line === undefined) throw new Error(`no cost "${label}" of "${of}"`)
  return line
}

test('shows that the outbox adds statements and transactions but loses no orders', async () => {
  const { a, b, costs, rows, divergence } = await runCompare(
    'transactional-outbox',
    '--variant=naive',
  )
  expect([a.variant, b.variant]).toEqual(['naive', 'pattern'])
  expect([b.scenario, b.seed]).toEqual([a.scenario, a.seed])
  // The runs diverge where the pattern creates its second table.
  expect(divergence).toMatchObject({ event: 1, fields: ['name'] })
  expect(divergence.b).toContain('create table outbox')
  expect(rows.same + rows.moved + rows.changed + rows.apart + rows.onlyA).toBe(a.events)
  expect(rows.same + rows.moved + rows.changed + rows.apart + rows.onlyB).toBe(b.events)
  const transactions = cost(costs, 'Transactions begun', 'order')
  expect(transactions.a).toBe(0)
  expect(transactions.b).toBeGreaterThan(0)
  expect(cost(costs, 'SQL statements').b).toBeGreaterThan(cost(costs, 'SQL statements').a!)
  const failed = (run: typeof a) => run.checks.filter((check: { held: boolean }) => !check.held)
  expect(failed(a).length).toBeGreaterThan(0)
  expect(failed(b)).toEqual([])
})

test.each([
  ['a timeout', 'brown-out'],
  ['a 503 response', 'unavailable'],
])('counts as many retries after %s as the trace shows', async (_, scenario) => {
  const args = ['retry', '--variant', 'naive', '--scenario', scenario, '--seed', '3']
  const { costs, a, b } = await runCompare(...args)
  const [naive, pattern] = await Promise.all(
    ['naive', 'pattern'].map(async (variant) => {
      const { out } = await runCommand('run', ...args.with(2, variant), '--watch')
      return out.split('\n').filter((line) => / shop +send +→ inventory POST /.test(line)).length
    }),
  )
  const calls = cost(costs, 'Calls')
  expect([calls.a, calls.b]).toEqual([naive, pattern])
  const again = cost(costs, 'Calls made again')
  expect(again.b).toBeGreaterThan(0)
  // Each order makes one call, and all other calls are retries.
  const orders = cost(costs, 'Requests of loads')
  expect([again.a, again.b]).toEqual([naive! - orders.a!, pattern! - orders.b!])
  expect(calls.a! - calls.b!).toBe(again.a! - again.b!)
  expect(cost(costs, 'P99', 'shoppers.POST /orders')).toMatchObject({
    a: a.metrics['shoppers.POST /orders'].p99,
    b: b.metrics['shoppers.POST /orders'].p99,
    unit: 'ms',
  })
})

test('distinguishes a difference during startup from one in request handling', async () => {
  const { out } = await runCommand('compare', 'transactional-outbox', '--variant', 'naive')
  expect(out).toMatch(
    /^The runs differ during startup, beginning at event 1\. The first difference within a request is at event \d{2}, /m,
  )
})

test('shows that the load balancer picks different servers for the same requests', async () => {
  const args = ['compare', 'load-balancer', '--scenario', 'old-server']
  const { out, code } = await runCommand(...args, '--with-set', 'algorithm=round-robin')
  expect(code).toBe(0)
  expect(out).not.toContain('\x1b')
  const lines = out.split('\n')
  expect(lines.slice(0, 3)).toEqual([
    expect.stringMatching(/^Load balancer · old-server · seed 1$/),
    expect.stringMatching(/^ {2}A {2}pattern +[\d,]+ events +[0-9a-f]{16}$/),
    expect.stringMatching(/^ {2}B {2}pattern, algorithm=round-robin +[\d,]+ events +[0-9a-f]{16}$/),
  ])
  expect(out).toMatch(
    /^The runs diverge at event \d+, at [\d.]+ m?s \(different peer, payload\)\.$/m,
  )
  // The same request goes to different servers, so its peer and its Host header differ.
  const other = /^ {2}≠ A +(\S+ ms {2}balancer +send +→ server#)(\d)( GET .*)$/m.exec(out)!
  const line = lines[lines.indexOf(other[0]) + 1]!
  expect(line).toContain(`${other[1]}`)
  expect(line).toMatch(/\(different instance, different payload\)$/)
  expect(line).not.toContain(`server#${other[2]} GET`)
  expect(out).toMatch(/^Costs +A +B +B − A$/m)
  expect(out).toMatch(/^Checks +A +B$/m)
})

test('compares edited code with the pattern that it is based on', async () => {
  const source = readFileSync(
    path.join(repositoryRoot, 'patterns/transactional-outbox/services/order.ts'),
    'utf8',
  )
  const edited = source.replace('return c.json(', "console.log('stored')\n  return c.json(")
  writeFileSync(path.join(folder, 'order.ts'), edited)
  const { rows, divergence, a, b } = await runCompare('transactional-outbox', '--with-code', folder)
  expect([a.variant, b.variant, a.code, b.code]).toEqual(['pattern', 'pattern', null, folder])
  expect(divergence.b).toMatch(/ order +log +stored$/)
  // The log line is the only difference, and it takes no time.
  expect(rows).toMatchObject({ moved: 0, changed: 0, onlyA: 0, onlyB: b.events - a.events })
})

test('finds no divergence for identical settings, and different costs for different knobs', async () => {
  const same = await runCompare('retry', '--set', 'attempts=2', '--with-set', 'attempts=2')
  expect(same.divergence).toBeNull()
  expect(same.rows).toMatchObject({ same: same.a.events, moved: 0, changed: 0, onlyB: 0 })
  const other = await runCompare('retry', '--scenario', 'brown-out', '--with-set', 'attempts=1')
  expect(cost(other.costs, 'Calls made again').b).toBe(0)
  expect(cost(other.costs, 'Calls made again').a).toBeGreaterThan(0)
})

test('compares two replay files', async () => {
  const files = ['naive', 'pattern'].map((variant) => path.join(folder, `${variant}.orrery`))
  for (const [i, variant] of ['naive', 'pattern'].entries()) {
    const args = ['--variant', variant, '--scenario', 'brown-out', '--save', files[i]!]
    expect((await runCommand('run', 'retry', ...args)).code).toBe(0)
  }
  const saved = await runCompare(...files)
  const direct = await runCompare('retry', '--variant', 'naive', '--scenario', 'brown-out')
  expect([saved.rows, saved.costs, saved.divergence]).toEqual([
    direct.rows,
    direct.costs,
    direct.divergence,
  ])
  const printed = await runCommand('compare', ...files)
  expect(printed.out).toMatch(
    /^ {2}A {2}naive\.orrery \(naive, brown-out, seed 1\) +[\d,]+ events/m,
  )
  expect(printed.out).toMatch(/^reproduce {2}A {2}npm run orrery -- replay \S+naive\.orrery$/m)
})

test('reports invalid comparisons and compile errors', async () => {
  const alike = await runCommand('compare', 'retry')
  expect(alike).toMatchObject({ code: 2, out: '' })
  expect(alike.error).toMatch(/Both runs would be identical\. Use --with-code DIR, .*naive/)
  const unknown = await runCommand('compare', 'retry', '--with-variant', 'naiv')
  expect(unknown).toMatchObject({ code: 2, out: '' })
  expect(unknown.error).toContain('Did you mean naive?')
  writeFileSync(path.join(folder, 'order.ts'), 'handle(')
  const broken = await runCommand('compare', 'transactional-outbox', '--with-code', folder)
  expect(broken.code).toBe(1)
  expect(broken.error).toMatch(/pattern with .*order\.ts:1/)
})
