/** Draws every layout from stored data, without running a lab. */
import { expect, test } from 'vitest'
import type { StepsData } from '../../app/model/sdk/orrery.d.ts'
import { viewKinds } from '../../app/simulation/judging/views/view-kinds.ts'
import { thinRequests } from '../../renderer/panes/figure/parts/charts.tsx'
import { drawSample, listTexts, readSample, sampleNames } from './view-samples.ts'

test.for(sampleNames)('%s', (name) => {
  const sample = readSample(name)
  const drawings = [0, 0.5, 1].map((share) => drawSample(sample, share))
  for (const markup of drawings) expect(markup).not.toMatch(/NaN|Infinity|undefined/)
  // The tests of an A/B experiment are statistics, not requests.
  if (name !== 'split-tests') expect(drawings.join()).toMatch(/data-(event|points)="[1-9]/)
  expect(listTexts(drawings[2]!).join(' | ')).toMatchSnapshot()
})

test.for([
  ['clocks', 'chat#2'],
  ['copies-eviction', 'cache'],
  ['messages-routings', 'broker'],
  ['logs-topic', 'broker'],
  ['messages', 'broker'],
  ['pages-stores', 'till'],
  ['replicas-separate', 'balancer'],
  ['split', 'database/main'],
  ['steps', 'orchestrator'],
  ['spans-tree', 'gateway'],
  ['tape-ledger', 'ledger'],
] as const)('%s has the machine %s to click', ([name, machine]) => {
  expect(drawSample(readSample(name), 1)).toContain(`data-machine="${machine}"`)
})

test.for(sampleNames)('%s shows a crash of each machine that can be clicked', (name) => {
  const sample = readSample(name)
  const draw = (crashed?: string) => {
    sample.run.listOutages = (machine) =>
      machine === crashed ? [{ kind: 'crash', from: 1, to: Infinity, peer: '' }] : []
    return drawSample(sample, 0.5)
  }
  const healthy = draw()
  const machines = new Set(healthy.match(/(?<=data-machine=")[^"]+/g))
  expect([...machines].filter((machine) => draw(machine) === healthy)).toEqual([])
})

test('flow', () => {
  const markup = drawSample({ ...readSample('steps'), view: null }, 1)
  expect(listTexts(markup).join(' | ')).toMatchSnapshot()
})

// The parser of `history` converts its input, so the stored data is not what the lab returned.
test.for(sampleNames.filter((name) => !name.startsWith('history')))(
  'the released data of %s is still valid',
  (name) => {
    const { kind, data } = readSample(name).view
    const context = { focusEvent: 0, dropped: [], omittedCount: 0 }
    expect(viewKinds[kind].parse(data, 'data', context)).toEqual(data)
  },
)

test('an overdraft keeps its sign', () => {
  const sample = readSample('steps-transfers')
  const { accounts, participants } = (sample.view.data as StepsData).transfers!
  for (const account of accounts)
    Object.assign(account, { balance: account.participant === participants[0] ? -3_858 : 5_828 })
  expect(listTexts(drawSample(sample, 1))).toEqual(
    expect.arrayContaining([
      '−$3,858',
      '−$3,858 + $5,828 = $1,970',
      expect.stringContaining('overdraft'),
    ]),
  )
})

test('a message travels between the last two of six holders', () => {
  const sample = readSample('replicas-three')
  const holders = [...'abcdef'].map((name) => ({ name, title: name }))
  Object.assign(sample.view.data, {
    holders,
    transfers: [{ event: 1, from: 'e', to: 'f', text: 'x=1' }],
  })
  expect(listTexts(drawSample(sample, 1))).toEqual(expect.arrayContaining([...'abcdef', 'x=1']))
})

test('thinning keeps failures that recur at the same interval as its step', () => {
  const outcomes = Array.from({ length: 8 }, (_, i) => (i % 2 === 1 ? 'failed' : 'ok'))
  expect(thinRequests(outcomes, 2, String)).toEqual(['ok', 'failed', 'ok', 'failed'])
})
