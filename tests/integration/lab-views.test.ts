/** Tests the evaluation of the views that labs declare. */

import path from 'node:path'
import { expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

const run = (spec: RunSpec) => supervisor.run(spec, () => {}).done

async function runShippedView(id: string, scenario: string, variant: string) {
  const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), id)
  const { views } = await run({ lab, scenario, variant, seed: 1, knobs: {}, history: true })
  return views![0]!
}

const views = `views: [
  { kind: 'windows', title: 'Calls', data: (run) => ({
    events: run.requests().map(({ event, sentMs }) => ({ event, lane: 'go', atMs: sentMs })),
  }) },
  { kind: 'logs', title: 'Broken', data: (run) => run.requests()[0].result.log },
],`

test('only displayed runs evaluate views, and a broken view affects nothing else', async () => {
  const base = createProgramSpec({
    'app.ts': "import { handle } from 'orrery'\nhandle('go', () => {})",
  })
  const definition = base.lab.files['lab.ts']!.replace('scenarios:', `${views} scenarios:`)
  const spec = { ...base, lab: { ...base.lab, files: { ...base.lab.files, 'lab.ts': definition } } }
  const plain = await run(spec)
  expect(plain.views).toBeUndefined()
  for (const host of ['simulation', 'threads'] as const) {
    const { result, views } = await run({ ...spec, host, history: true })
    expect(result.error).toBeNull()
    if (host === 'simulation') expect(result.fingerprint).toBe(plain.result.fingerprint)
    expect(views).toMatchObject([
      { kind: 'windows', data: { events: { length: 3 } } },
      { kind: 'problem', message: expect.stringMatching(/threw an error at \S*lab\.ts:8/) },
    ])
  }
})

test('the sharding lab draws the rule that explains the placement', async () => {
  for (const [variant, rule] of [
    ['naive', 'hash % 4'],
    ['by-range', 'key ranges'],
    ['pattern', 'nodes per shard: 100'],
  ] as const)
    expect(await runShippedView('sharding', 'twelve', variant)).toMatchObject({
      data: { rules: { 0: { text: expect.stringContaining(rule) } } },
    })
})

test.each([
  ['replication', 'one-customer', 'any-follower', 'the reload shows 1 Old Road'],
  ['stream-windows', 'burst', 'naive', 'No alert was raised for press-'],
])('the view of %s reports only a real failure', async (id, scenario, faulty, text) => {
  const listFailures = async (variant: string) => {
    const view = await runShippedView(id, scenario, variant)
    if (view.kind === 'problem') throw new Error(view.message)
    return view.data.annotations!.filter(({ isFailure }) => isFailure)
  }
  expect((await listFailures(faulty))[0]?.text).toContain(text)
  expect(await listFailures('pattern')).toEqual([])
})

test.each([
  [
    'scatter-gather/search.ts',
    'two-searches',
    'timeout(deadlineMs)',
    'timeout(170)',
    /170 ms deadline/,
  ],
  [
    'dead-letter-queue/fulfilment.ts',
    'poison',
    'await ship(JSON.parse(message.content.toString()))',
    "throw new Error('invalid')",
    /"failures":\[\{/,
  ],
  ['stream-windows/guard.ts', 'burst', 'spikeId: id', 'id', /"text":"alert"/],
  ['stream-windows/guard.ts', 'burst', '...counts)', '...counts) - 1', /count 0/],
])('the view follows an edit of %s in %s: %s', async (target, scenario, from, to, expected) => {
  const [id = '', file = ''] = target.split('/')
  const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), id)
  const code = { [file]: lab.files[`services/${file}`]!.replace(from, to) }
  const spec = { lab, scenario, code, variant: 'pattern', seed: 1, knobs: {}, history: true }
  expect(JSON.stringify((await run(spec)).views![0])).toMatch(expected)
})
