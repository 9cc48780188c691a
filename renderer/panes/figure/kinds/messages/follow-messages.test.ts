import { expect, test } from 'vitest'
import type { MessagesData } from '../../../../../app/model/sdk/orrery.d.ts'
import { EventKind } from '../../../../../app/model/trace/format.ts'
import type { TraceReader } from '../../../../../app/model/trace/reader.ts'
import { followMessages, listLengths } from './follow-messages.ts'
import { chooseLines } from './MessageTables.tsx'

type Row = [
  kind: keyof typeof EventKind,
  name: string,
  client: string,
  parent: number,
  value: number,
  payload?: object,
]

function follow(queues: string[], rows: Row[]) {
  const reader = {
    count: rows.length,
    kind: (row: number) => EventKind[rows[row - 1]![0]],
    name: (row: number) => rows[row - 1]![1],
    instance: (row: number) => row,
    peer: (row: number) => row,
    lane: (row: number) => ({ name: rows[row - 1]![2] }),
    parent: (row: number) => rows[row - 1]![3],
    value: (row: number) => rows[row - 1]![4],
    payload: (row: number) => rows[row - 1]![5],
  }
  const places = queues.map((name) => ({ name, shape: 'queue' }))
  const data = { places, messages: [{ event: 1, id: 'a' }] }
  return followMessages(data as unknown as MessagesData, reader as unknown as TraceReader)
}

const format = (stays: ReturnType<typeof follow>): string[] =>
  stays.map(({ place, event, endEvent = '' }) => `${place} ${event}-${endEvent}`)

test('a message returns to its queue after a failure and then becomes a dead letter', () => {
  const stays = follow(
    ['orders'],
    [
      ['accept', 'orders', 'shop', 0, 1],
      ['deliver', 'orders', 'worker', 1, 1],
      ['nack', 'orders', 'worker', 2, 2],
      ['requeue', 'orders', 'worker', 1, 1],
      ['deliver', 'orders', 'worker', 1, 2],
      ['deadLetter', 'orders', 'worker', 1, 2],
      ['deliver', 'orders.dead', 'support', 1, 1],
      ['ack', 'orders.dead', 'support', 7, 7],
    ],
  )
  expect(format(stays)).toEqual([
    'orders 1-2',
    'worker 2-4',
    'orders 4-5',
    'worker 5-6',
    'orders.dead 6-7',
    'support 7-8',
  ])
  expect(listLengths(stays, 'orders', 4).map(({ length }) => length)).toEqual([1, 0, 1])
})

test('a message follows an exchange and then a dead-letter exchange', () => {
  const stays = follow(
    ['shipping', 'failed'],
    [
      ['accept', 'orders', 'shop', 0, 0],
      ['route', 'shipping', '', 1, 0],
      ['deliver', 'shipping', 'worker', 1, 1],
      ['deadLetter', 'shipping', 'worker', 1, 1, { exchange: 'failures' }],
      ['route', 'failed', '', 1, 0],
    ],
  )
  expect(format(stays)).toEqual(['shipping 2-3', 'worker 3-4', 'failed 5-'])
  expect(stays.map(({ from }) => from)).toEqual(['shop', 'shipping', 'worker'])
})

test('each subscription of a topic has its own copy', () => {
  const stays = follow(
    ['video/encode', 'video/subtitles', 'videos'],
    [
      ['accept', 'video', 'studio', 0, 2],
      ['deliver', 'video', 'encode#2', 1, 1],
    ],
  )
  expect(format(stays)).toEqual(['video/encode 1-2', 'video/subtitles 1-', 'encode#2 2-'])
})

test('the tables scroll, but keep the anchor in view', () => {
  const ids = [...'abcdefgh']
  expect(chooseLines(ids, 3).join('')).toBe('fgh')
  expect(chooseLines(ids, 3, 'c').join('')).toBe('bcd')
  expect(chooseLines(ids.slice(0, 2), 3, 'c').join('')).toBe('ab')
})
