import { expect, test } from 'vitest'
import {
  PgResponseParser,
  type PgStatementDescription,
  PgTransactionStatus,
} from './response-parser.ts'
import type { PostgresTransport } from './transport-interface.ts'

const utf8 = new TextEncoder()
const int16 = (value: number) => [(value >> 8) & 255, value & 255]
const int32 = (value: number) => [...int16(value >> 16), ...int16(value)]
const encodeCString = (text: string) => [...utf8.encode(text), 0]
const message = (kind: string, body: number[]) => [
  kind.charCodeAt(0),
  ...int32(body.length + 4),
  ...body,
]
const columns = (...specs: [name: string, oid: number][]) =>
  message('T', [
    ...int16(specs.length),
    ...specs.flatMap(([name, oid]) => [
      ...encodeCString(name),
      ...int32(0),
      ...int16(0),
      ...int32(oid),
      ...int16(0),
      ...int32(-1),
      ...int16(0),
    ]),
  ])
const row = (...cells: (string | null)[]) =>
  message('D', [
    ...int16(cells.length),
    ...cells.flatMap((cell) =>
      cell === null ? int32(-1) : [...int32(utf8.encode(cell).length), ...utf8.encode(cell)],
    ),
  ])
const fields = (kind: 'E' | 'N', values: Record<string, string>) =>
  message(kind, [
    ...Object.entries(values).flatMap(([k, v]) => [k.charCodeAt(0), ...encodeCString(v)]),
    0,
  ])
const commandComplete = (tag: string) => message('C', encodeCString(tag))
const ready = (status: string) => message('Z', [status.charCodeAt(0)])

/** Parses the given backend messages as one response. */
function parse(...messages: number[][]) {
  const bytes = Uint8Array.from(messages.flat())
  const port = {
    responseBuffer: bytes,
    text: (from: number, to: number) => new TextDecoder().decode(bytes.subarray(from, to)),
  } as PostgresTransport
  const answer = new PgResponseParser(port, Date)
  const description: PgStatementDescription = { columns: [], cells: [], types: [] }
  answer.read(bytes.length, description)
  return { answer, description }
}

test('returns rows as plain objects in column order', () => {
  const { answer } = parse(
    columns(['id', 23], ['name', 25], ['paid', 16], ['total', 20], ['note', 25]),
    row('-12', 'é and a text of more than twenty-four bytes', 't', '9007199254740993', null),
    row('7', '', 'f', '12', 'short'),
    commandComplete('SELECT 2'),
    ready('I'),
  )
  expect(answer.rows).toEqual([
    {
      id: -12,
      name: 'é and a text of more than twenty-four bytes',
      paid: true,
      total: 9007199254740993n,
      note: null,
    },
    { id: 7, name: '', paid: false, total: 12, note: 'short' },
  ])
  expect(answer.rowCount).toBe(2)
})

test('treats __proto__ as an ordinary column name', () => {
  const { answer } = parse(
    columns(['__proto__', 3802]),
    row('{"evil": 1}'),
    commandComplete('SELECT 1'),
  )
  const [firstRow] = answer.rows as Record<string, unknown>[]
  expect(Object.getPrototypeOf(firstRow)).toBe(Object.prototype)
  expect(Object.entries(firstRow!)).toEqual([['__proto__', { evil: 1 }]])
})

test.each([
  ['INSERT 0 5', 5],
  ['UPDATE 3', 3],
  ['SELECT 0', 0],
  ['COPY 12', 12],
  ['CREATE TABLE', 0],
  ['BEGIN', 0],
])('parses the tag %s as a row count of %i', (tag, count) => {
  expect(parse(commandComplete(tag)).answer.rowCount).toBe(count)
})

test('counts the returned rows if the tag has no count', () => {
  expect(
    parse(columns(['TimeZone', 25]), row('UTC'), commandComplete('SHOW')).answer.rowCount,
  ).toBe(1)
})

test('returns every field of an error and discards the rows', () => {
  const { answer } = parse(
    columns(['id', 23]),
    row('1'),
    fields('E', {
      S: 'FEHLER',
      V: 'ERROR',
      C: '23505',
      M: 'duplicate key value violates unique constraint "t_pkey"',
      D: 'Key (id)=(1) already exists.',
      H: 'a hint',
      P: '8',
      s: 'public',
      t: 't',
      c: 'id',
      n: 't_pkey',
      F: 'nbtinsert.c',
    }),
    ready('E'),
  )
  expect(answer.rows).toEqual([])
  expect(answer.status).toBe(PgTransactionStatus.failed)
  expect(answer.error).toEqual({
    severity: 'ERROR',
    code: '23505',
    message: 'duplicate key value violates unique constraint "t_pkey"',
    detail: 'Key (id)=(1) already exists.',
    hint: 'a hint',
    position: 8,
    schema: 'public',
    table: 't',
    column: 'id',
    constraint: 't_pkey',
    origin: { file: 'nbtinsert.c' },
  })
})

test('keeps the first error and the last transaction status', () => {
  const first = fields('E', { C: '42601', M: 'first' })
  const second = fields('E', { C: '25P02', M: 'second' })
  const { answer } = parse(first, ready('E'), second, ready('I'))
  expect(answer.error?.message).toBe('first')
  expect(answer.status).toBe(PgTransactionStatus.idle)
})

test('collects row change notices, and ignores other notices', () => {
  const { answer } = parse(
    fields('N', { C: '00000', M: 'table does not exist, skipping' }),
    fields('N', { C: 'HISTI', s: 'public', t: 'orders', M: '(1,"")' }),
    commandComplete('INSERT 0 1'),
    ready('T'),
  )
  expect(answer.rowChanges).toEqual([
    { code: 'HISTI', schema: 'public', table: 'orders', row: '(1,"")' },
  ])
  expect(answer.error).toBeNull()
})

test('parses parameter types', () => {
  const { description } = parse(message('t', [...int16(2), ...int32(23), ...int32(3802)]))
  expect(description.types).toEqual([23, 3802])
})
