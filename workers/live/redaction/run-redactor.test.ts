import { expect, test } from 'vitest'
import type { UntimedInput } from '../../../app/model/protocol/live-types.ts'
import type { LiveInput } from '../../../app/model/sdk/orrery.d.ts'
import { TraceReader } from '../../../app/model/trace/reader.ts'
import { type FinishedRun, RunRedactor } from './run-redactor.ts'

const key = 'invented0123456789'
const lab = { id: 'shop', files: { 'settings.json': '{}' } }
const shapes = [
  { service: 'shop', table: 'users', columns: ['name', 'password'], key: [], rows: [] },
]

/** A string stands for something that the lab sends. */
function redact(...traffic: (UntimedInput | string)[]): LiveInput[] {
  const redactor = new RunRedactor({ lab }, [['MAILER_KEY', key]])
  for (const message of traffic)
    if (typeof message === 'string') redactor.addResponse(message)
    else expect(redactor.admit(message)).toBe(message)
  const inputs = traffic.filter((it) => typeof it !== 'string')
  const run = {
    spec: { lab, liveRecording: { inputs } },
    trace: new TraceReader(),
    done: { shapes, changes: [] },
  }
  return redactor.redactRun(run as unknown as FinishedRun).spec.liveRecording!.inputs
}

const query = (sql: string, ...params: (string | { bytea: string })[]): UntimedInput => ({
  ...{ kind: 'data', connection: 1, sql },
  extended: { types: [2950], params },
})
const command = (command: string): UntimedInput => ({ kind: 'data', connection: 1, command })
const toBinary = (text: string) => ({ bytea: `\\x${Buffer.from(text).toString('hex')}` })

/** Returns a `text[]` in the binary format, with a null after the text. */
function toBinaryArray(text: string) {
  const head = [1, 1, 25, 2, 1, text.length].map((it) => it.toString(16).padStart(8, '0'))
  return { bytea: `\\x${head.join('')}${Buffer.from(text).toString('hex')}ffffffff` }
}

test.each<[string, (value: string) => UntimedInput]>([
  ['JSON', (it) => query('select $1, $2', 'a', `{"api_key":"${it}"}`)],
  ['a named column', (it) => query('insert into t (a, "token") values (f($1, 2), $2)', 'a', it)],
  ['an implied column', (it) => query('insert into users values ($1, $2)', 'a', toBinary(it))],
  ['a condition', (it) => query('select from users where name = $1 and password=$2', 'a', it)],
  [
    'a second row',
    (it) => query(`insert into users values ('a,''', null), ('b', '${it}') returning 'c'`),
  ],
  ['a line of a header', (it) => query('select', 'a', `GET /\r\nAuthorization: Token ${it}\r\n`)],
  ['an array', (it) => query('select', 'a', `{"Accept: */*","Authorization: Token ${it}"}`)],
  ['a binary array', (it) => query('select', 'a', toBinaryArray(`{"token":"${it}"}`))],
  ['a bytea literal', (it) => query(`select '${toBinary(`{"token":"${it}"}`).bytea}'::bytea`)],
  ['a key of the cache', (it) => command(`SETEX mailer:token 60 ${it}`)],
])('replaces a short credential in %s', (_, createInput) => {
  expect(redact(createInput('hunter2'))).toEqual([createInput('placeholder-2')])
})

test('replaces a short secret under a name that only a variable would have', () => {
  const createInput = (it: string) => query('select', 'a', `{"token":"${it}","smtp_pass":"${it}"}`)
  expect(redact(createInput('hunter2'))).toEqual([createInput('placeholder-2')])
})

test('keeps ordinary values', () => {
  const inputs = [
    query(
      'insert into t (session_id, has_token, idempotency_key) values ($1, $2, $3)',
      '17',
      't',
      'k-1',
    ),
    query('select', 'a', 'Authorization: declined', 'Authorization: 3 attempts failed'),
    command('SET lock:orders worker-1'),
  ]
  expect(redact(...inputs)).toEqual(inputs)
})

test('a UUID stays a UUID, also in the binary format', () => {
  const sql = 'update t set token = $1'
  expect(redact(query(sql, { bytea: `\\x${'ab'.repeat(16)}` }))).toEqual([
    query(sql, { bytea: '\\x00000000000040008000000000000002' }),
  ])
})

test('the side that sends a value first owns it', () => {
  const [own, issued] = ['own-0123456789abcdef', 'issued-0123456789abcdef']
  const createInputs = (value: string) => [
    query('select $1, $2', issued, value),
    command(`HSET h token ${issued} secret ${value}`),
  ]
  const [unnamed, named] = createInputs(own)
  expect(redact(issued, unnamed!, own, named!)).toEqual(createInputs('placeholder-2'))
})

test('replaces a secret variable in other encodings, and across the chunks of a stream', () => {
  const texts = ['', 'a', 'ab'].map((prefix) => btoa(`${prefix}${key}.`))
  const [encoded] = redact(query('select', 'a', ...texts, Buffer.from(key).toString('hex')))
  const { params } = (encoded as { extended: { params: string[] } }).extended
  for (const text of params.slice(1, 4)) expect(texts).not.toContain(text)
  expect(Buffer.from(params[4]!, 'hex').toString()).toBe('placeholder-1')

  const chunks = [`a ${key.slice(0, 9)}`, `${key.slice(9)} b`].map(
    (body): UntimedInput => ({ kind: 'chunk', process: 1, call: 1, body }),
  )
  expect(
    redact(...chunks)
      .map((it) => (it as { body: string }).body)
      .join(''),
  ).toBe('a placeholder-1 b')
})

test.each([
  [`using ${key}.`, 'using placeholder-1.'],
  [`cut off at ${key.slice(0, 17)}`, 'cut off at placeholder-1'],
  ['level=info password=abc port=80', 'level=info password=placeholder-3 port=80'],
  ['{Host:mail Token:a1b2c3d4}', '{Host:mail Token:placeholder-3}'],
  ["{'api_key': 'abc'}", "{'api_key': 'placeholder-3'}"],
  ['SMTP_PASS: short', 'SMTP_PASS: placeholder-2'],
  ["{'SMTP_PASS': 'short'}", "{'SMTP_PASS': 'placeholder-2'}"],
  ['info: token=abc', 'info: token=placeholder-3'],
  ['app --verbose --smtp-pass short', 'app --verbose --smtp-pass placeholder-2'],
  ['auth: failed, as the queue is short', 'auth: failed, as the queue is short'],
])('prints %j as %j', (line, expected) => {
  const redactor = new RunRedactor({}, Object.entries({ MAILER_KEY: key, SMTP_PASS: 'short' }))
  expect(redactor.redactOutput(line)).toBe(expected)
})

test.each([
  ['URLSearchParams', 'Tr0ub%C3%A4dor%23horse%21+*%7E%2F%2Bbattery'],
  ['quote_plus and url.QueryEscape', 'Tr0ub%C3%A4dor%23horse%21+%2A~%2F%2Bbattery'],
  ['quote', 'Tr0ub%C3%A4dor%23horse%21%20%2A~/%2Bbattery'],
  ['encodeURI', 'Tr0ub%C3%A4dor#horse!%20*~/+battery'],
  ['an encoder with small letters', 'Tr0ub%c3%a4dor%23horse!+*%7e%2f%2bbattery'],
  ['two encoders', 'Tr0ub%25C3%25A4dor%2523horse%2521%2B*%257E%252F%252Bbattery'],
])('replaces a secret that was escaped by %s', (_, copy) => {
  const variables = Object.entries({ PARTNER_PASSWORD: 'Tr0ubädor#horse! *~/+battery' })
  const format = (it: string): string => `100% a%20%C3%A4%FF&p=${it}&q=${it}%26b`
  expect(new RunRedactor({}, variables).redactOutput(format(copy))).toBe(format('placeholder-1'))
})

test.each([
  ['smtp_pass=a+b%2C%21&c', 'smtp_pass=placeholder-1&c'],
  ['{"pass": "a b,!", "note": "a b,!"}', '{"pass": "placeholder-1", "note": "a b,!"}'],
  ['{"key": 1}', '{"key": 1}'],
])('with a short secret, prints %j as %j', (line, expected) => {
  const redactor = new RunRedactor({}, Object.entries({ SMTP_PASS: 'a b,!', USE_KEY: '1' }))
  expect(redactor.redactOutput(line)).toBe(expected)
})

test('replaces a short secret in objects and columns that have the name of a variable', () => {
  const createRun = (pass: string, pin: string | number) => ({
    spec: {
      lab,
      liveRecording: {
        inputs: [
          query('insert into t (a, smtp_pass) values ($1, $2)', 'a', pass),
          query(`insert into t (smtp_pass) values ('${pass}')`),
          command(`SET smtp:pass ${pass}`),
        ],
      },
    },
    done: {
      shapes: [{ ...shapes[0], columns: ['smtp_pass'], rows: [[pass], ['other']] }],
      changes: [],
      result: { tables: { shop: { t: [{ doc: { smtp: { pass, pin }, note: 'smtp9Xk2pw' } }] } } },
    },
  })
  const variables = Object.entries({ SMTP_PASSWORD: 'smtp9Xk2pw', HSM_PIN: '482913' })
  const run = { ...createRun('smtp9Xk2pw', 482913), trace: new TraceReader() }
  expect(
    new RunRedactor({ lab }, variables).redactRun(run as unknown as FinishedRun),
  ).toMatchObject(createRun('placeholder-1', 'placeholder-2'))
})

function redactRow(settings: (secret: string) => object, row: (secret: string) => string[]): void {
  const createRun = (secret: string) => ({
    spec: { lab: { id: 'shop', files: { 'settings.json': JSON.stringify(settings(secret)) } } },
    done: { shapes: [{ ...shapes[0], columns: ['raw'], rows: [row(secret)] }], changes: [] },
  })
  const run = { ...createRun('cron9Xk2pw'), trace: new TraceReader() } as unknown as FinishedRun
  const redactor = new RunRedactor(run.spec, [['CRON_TOKEN', 'cron9Xk2pw']])
  expect(redactor.redactRun(run)).toMatchObject(createRun('placeholder-1'))
}

test('replaces a short secret in the JSON of a bytea column', () => {
  redactRow(
    (token) => ({ payload: { token } }),
    (token) => [toBinary(JSON.stringify({ token })).bytea],
  )
})

test('replaces a short secret variable in a header that the settings send', () => {
  redactRow(
    (secret) => ({ headers: { 'X-Cron': secret } }),
    (secret) => [JSON.stringify({ 'x-cron': secret })],
  )
})
