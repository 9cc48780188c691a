import { expect, test } from 'vitest'
import { CredentialReplacer } from './credential-replacer.ts'
import type { SentTexts } from './map-credentials.ts'
import { occursIn } from './value-forms.ts'

const createReplacer = (...labTexts: string[]) =>
  new CredentialReplacer({ isOwn: (value) => occursIn(labTexts, value) })
const encodeLogin = (login: string): string => `Basic ${btoa(login)}`

/** Each text has `S3CR` where the credential is. */
const places: SentTexts[] = [
  { method: 'GET /a?page=2&key=S3CR#top' },
  { path: '/a?access_token=S3CR' },
  { headers: { Authorization: 'Bearer S3CR', accept: '*/*' } },
  { headers: { 'X-Auth': 'S3CR', 'x-api-key': ['S3CR'] } },
  { headers: { cookie: 'sid=S3CR; empty=; other=S3CR' } },
  { headers: { 'set-cookie': ['sid=S3CR; Path=/; HttpOnly'] } },
  { body: '{"Authorization": ["Bearer S3CR"], "Accept": ["*/*"]}' },
  { headers: { referer: 'http://shop/?token=S3CR' } },
  { body: '{ "n": 1.0, "user": {"newPassword" : "S3CR"}, "hint": "password: " , "a": "b"}' },
  { body: JSON.stringify([{ inner: JSON.stringify({ client_secret: 'S3CR' }) }]) },
  { body: '{"password": "S3CR", "cut off' },
  { body: 'user=ann&user[password]=S3CR' },
  { body: '--b\r\nContent-Disposition: form-data; name="password"\r\n\r\nS3CR\r\n--b--' },
  { body: '{"url":"postgres://ann:S3CR@db/shop"}' },
  { sql: "update users set password = 'S3CR' where token = $1" },
  { sql: "create role ann password 'S3CR'" },
  { command: 'HSET user:1 name ann password S3CR' },
  { command: `SET user '{"apiKey":"S3CR"}'` },
  { command: 'AUTH ann S3CR' },
]

test.each(places)('replaces only the credential in %j', (input) => {
  const expected = JSON.parse(JSON.stringify(input).replaceAll('S3CR', 'placeholder-1'))
  expect(createReplacer().replaceInInput(input)).toEqual(expected)
  expect(createReplacer().replaceInInput(expected)).toEqual(expected)
  expect(createReplacer("const key = 'S3CR'").replaceInInput(input)).toEqual(input)
})

test.each<SentTexts>([
  { method: 'GET /tokens?token=&page=1', headers: { 'idempotency-key': 'a1', authorization: '' } },
  { body: '{"key":"a1","token":34,"author":"ann","secret":null}' },
  { command: 'EXPIRE  secret 60' },
  { headers: { 'content-type': 'application/grpc-web' }, body: '\0\0\0\0\x0b\n\x09?token=ab' },
])('leaves %j alone', (input) => {
  expect(createReplacer().replaceInInput(input)).toEqual(input)
})

test('a password has one placeholder in every encoding, and others have their own', () => {
  const replacer = createReplacer('placeholder-2')
  const inputs = [
    { body: '{"password":"a \\"b\\"","secret":1234}' },
    { body: 'password=a+%22b%22' },
    { headers: { authorization: encodeLogin('ann:a "b"') } },
    { headers: { authorization: encodeLogin('1234:') } },
  ]
  expect(replacer.replaceInInputs<SentTexts>(inputs)).toEqual([
    { body: '{"password":"placeholder-1","secret":"placeholder-3"}' },
    { body: 'password=placeholder-1' },
    { headers: { authorization: encodeLogin('ann:placeholder-1') } },
    { headers: { authorization: encodeLogin('placeholder-3:') } },
  ])
  expect([...replacer.names]).toEqual(['password', 'secret', 'authorization'])
})

test('replaces the copies of a long credential under any name', () => {
  const token = 'abcdefgh12345678'
  const inputs = [{ method: `GET /check/${token}` }, { headers: { 'x-token': token } }]
  expect(JSON.stringify(createReplacer().replaceInInputs<SentTexts>(inputs))).not.toContain(token)
  const text = `+const apiKey = '${token}'\n12 ms shop.ts:3 calling with ${token}`
  expect(createReplacer().replaceInText(text)).toBe(text.replaceAll(token, 'placeholder-1'))
})

test('a part of a word in the lab is not the lab’s value', () => {
  expect(['pass', 'passed', 'a+b', 'a b'].filter((it) => occursIn(['passed?x=a+b'], it))).toEqual([
    'passed',
    'a+b',
    'a b',
  ])
})
