import { expect, test } from 'vitest'
import type { LinkSpec } from '../../sdk/orrery.d.ts'
import type { Lane } from '../../trace/format.ts'
import { Random } from '../random.ts'
import { type NamedCut, Network } from './network.ts'

const lanes: Lane[] = ['', 'clients', 'web', 'order#1', 'order#2', 'broker'].map((name) => ({
  name,
  service: name.replace(/#.*/, ''),
  kind: name === 'broker' ? 'broker' : 'service',
}))
const lane = (name: string) => lanes.findIndex((one) => one.name === name)
const networkOf = (specs: LinkSpec[], cuts: NamedCut[] = []) =>
  new Network(specs, [], cuts, lanes, new Random(1, 1))

/** Latency in ms between two lanes. */
const between = (network: Network, from: string, to: string) =>
  network.news(0, lane(from), lane(to)).arrival / 1000

test('network: the last of the most exact specs counts, and both ways unless told', () => {
  const network = networkOf([
    { from: 'web', to: 'order', latencyMs: 5 },
    { from: '*', to: '*', latencyMs: 1 },
    { from: '*', to: 'order', latencyMs: 2 },
    { from: 'web', to: 'order#2', latencyMs: 7 },
    { from: 'web', to: 'broker', latencyMs: 9, bothWays: false },
  ])
  const pairs = ['web order#1', 'order#1 web', 'web order#2', 'clients order#1', 'clients web']
  const all = [...pairs, 'web broker', 'broker web'].map((pair) => {
    const [from, to] = pair.split(' ')
    return `${pair}: ${between(network, from!, to!)}`
  })
  expect(all).toEqual([
    'web order#1: 5',
    'order#1 web: 5',
    'web order#2: 7',
    'clients order#1: 2',
    'clients web: 1',
    'web broker: 9',
    'broker web: 1',
  ])
})

test('network: a partition cuts both ways until it heals; those that overlap are one', () => {
  const network = networkOf(
    [],
    [
      { a: 'web', b: 'order', from: 10, until: 20 },
      { a: 'order#1', b: '*', from: 15, until: 30 },
    ],
  )
  const cut = (from: string, to: string, at: number) =>
    network.link(lane(from), lane(to)).transmission.cutAt(at)
  expect(cut('web', 'order#2', 9)).toBe(null)
  expect(cut('web', 'order#1', 10)).toEqual({ from: 10, until: 30 })
  expect(cut('order#1', 'web', 29)).toEqual({ from: 10, until: 30 })
  expect(cut('web', 'order#2', 20)).toBe(null)
  expect(cut('order#1', 'broker', 15)).toEqual({ from: 15, until: 30 })
  expect([cut('clients', 'web', 15), cut('order#2', 'broker', 15)]).toEqual([null, null])
})

test('network: a place stands for all that is there, and is not cut off from itself', () => {
  const at = ['', 'eu', 'eu', 'eu', 'us', '']
  const placed = lanes.map((one, i) => (at[i] === '' ? one : { ...one, place: at[i]! }))
  const specs: LinkSpec[] = [
    { from: 'place:eu', to: 'place:us', latencyMs: 45 },
    { from: 'web', to: 'order#2', latencyMs: 7 },
    { from: '*', to: '*', latencyMs: 1 },
  ]
  const cut = { a: 'place:eu', b: '*', from: 0, until: 2_000_000 }
  const whole = new Network(specs, [], [], placed, new Random(1, 1))
  const halved = new Network([], [], [cut], placed, new Random(1, 1))
  expect(between(whole, 'order#1', 'order#2')).toBe(45)
  expect(between(whole, 'web', 'order#2')).toBe(7)
  expect(between(whole, 'web', 'order#1')).toBe(1)
  const isCut = (from: string, to: string) =>
    halved.link(lane(from), lane(to)).transmission.cutAt(0) !== null
  expect(isCut('web', 'order#1')).toBe(false)
  expect(isCut('web', 'order#2')).toBe(true)
  expect(isCut('order#2', 'broker')).toBe(false)
})

test('network: what nothing can befall is counted, also beside an instance that is cut off', () => {
  const cut = { a: 'order#2', b: '*', from: 10, until: 20 }
  const network = networkOf([{ from: 'web', to: 'order', latencyMs: 5 }], [cut])
  const send = (from: string, to: string) =>
    network.send(12, lane(from), lane(to), 'awaited', 0).arrival
  expect([send('web', 'order#1'), send('web', 'order#1'), send('web', 'order#2')]).toEqual([
    5_012, 5_012, 5_020,
  ])
  expect(network.isPlain(lane('clients'), lane('web'))).toBe(true)
  expect(network.passes(12, lane('clients'), lane('web'))).toBe(true)
  expect(network.passes(12, lane('clients'), lane('order#2'))).toBe(false)
  expect(
    network.used().map(({ from, to, sent }) => [lanes[from]!.name, lanes[to]!.name, sent]),
  ).toEqual([
    ['clients', 'web', 1],
    ['web', 'order#1', 2],
    ['web', 'order#2', 1],
  ])
})
