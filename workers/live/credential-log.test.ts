import { expect, test } from 'vitest'
import { CredentialLog } from './credential-log.ts'

const check = (log: CredentialLog, input: object) => log.addInput(JSON.stringify(input))

test('a token is an outside credential unless the lab has issued it', () => {
  const log = new CredentialLog()
  log.addResponse('{"access_token": "a.b.c", "secret": ""}')
  const own = {
    method: 'POST /?token=a.b.c&page=1',
    headers: { authorization: 'Bearer a.b.c' },
    body: '{"token":"a.b.c"}',
  }
  expect(check(log, own)).toEqual([])
  expect(check(log, { ...own, headers: { authorization: 'Bearer a.b.c.d' } })).toEqual([
    'authorization',
  ])
  expect(check(log, { body: '{"password":"a.b"}' })).toEqual(['password'])
  expect([...log.outsideNames]).toEqual(['authorization', 'password'])
})

test('every cookie of a request must be one that the lab has set', () => {
  const log = new CredentialLog()
  log.addCookie('session_token=1; Path=/')
  log.addCookie('theme=dark')
  expect(check(log, { headers: { cookie: 'session_token=1; theme=dark' } })).toEqual([])
  expect(check(log, { headers: { cookie: 'theme=dark; other=2' } })).toEqual(['cookie'])
})
