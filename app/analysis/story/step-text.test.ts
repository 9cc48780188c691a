import { expect, test } from 'vitest'
import { TestTraceWriter } from '../../../tests/fixtures/trace.ts'
import { httpProtocol } from '../../model/trace/http-message-payloads.ts'
import { formatResponse, shortenData } from './step-text.ts'

const orders = ['ann', 'bob', 'nia', 'eve'].map((name, id) => `{ id: ${id}, customer: '${name}' }`)

test('a list keeps the item that the message names', () => {
  expect(shortenData(`epoch: 4, orders: [${orders.join(', ')}]`, 56, [/nia/])).toBe(
    "epoch: 4, orders: […, { id: 2, customer: 'nia' }, …]",
  )
})

test('a list without a named item keeps its start', () => {
  expect(shortenData(`[${orders.join(', ')}]`, 40, [])).toBe("[{ id: 0, customer: 'ann' }, …]")
})

test('a field that the message mentions takes precedence', () => {
  const text = "id: 1, title: 'Boots, red [new', etag: 'a', color: 'red', ttlMs: 3000"
  expect(shortenData(text, 46, [], (field) => field === 'ttlMs')).toBe(
    "id: 1, title: 'Boots, red [new', …, ttlMs: 3000",
  )
})

test('text with unbalanced brackets is shortened too', () => {
  for (const text of ['[{ a: 1, b: ('.repeat(300), "]] it's, a {test ".repeat(200)])
    expect(shortenData(text, 56, []).length).toBeLessThan(160)
})

test('a response omits the headers that every server adds', () => {
  const writer = new TestTraceWriter()
  const headers = { date: 'Mon, 04 Jan 2027 16:27:36 GMT', server: 'waitress', etag: 'a' }
  const payload = { protocol: httpProtocol, status: 200, headers, body: '{"balance":190}' }
  const value = writer.row('send', { lane: 'app', peer: 'account', name: 'POST /top-ups' })
  const row = writer.row('reply', { lane: 'account', name: 'POST /top-ups', value, payload })
  expect(formatResponse(writer.reader(), row)).toBe('200 · etag: a · balance: 190')
})

test('a failed gRPC call shows its own status', () => {
  const writer = new TestTraceWriter()
  const name = 'POST /bank.Bank/Transfer'
  const headers = { 'content-type': 'application/grpc-web+proto', 'grpc-status': '5' }
  const value = writer.row('send', { lane: 'shop', peer: 'bank', name })
  const payload = { protocol: httpProtocol, status: 200, headers }
  const row = writer.row('reply', { lane: 'bank', name, value, payload })
  expect(formatResponse(writer.reader(), row)).toMatch(/^NOT_FOUND/)
})

test('a body keeps every digit of a large integer', () => {
  const writer = new TestTraceWriter()
  const body = '{"id":9007199254740993}'
  const payload = { protocol: httpProtocol, status: 200, headers: {}, body }
  const value = writer.row('send', { lane: 'app', peer: 'bank', name: 'POST /payments' })
  const row = writer.row('reply', { lane: 'bank', name: 'POST /payments', value, payload })
  expect(formatResponse(writer.reader(), row)).toBe('200 · id: 9007199254740993n')
})
