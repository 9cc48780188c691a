import { expect, test } from 'vitest'
import { listCredentialNames, listInputCode } from './inspect-inputs.ts'

const input = { kind: 'send', atMs: 0, to: 'a' } as const

test('SQL and scripts count as code', () => {
  const inputs = [{ sql: 'select 1' }, { command: 'GET a' }, { command: '"eval" "return 1" 0' }]
  expect(Object.keys(listInputCode({ inputs: inputs.map((it) => ({ ...input, ...it })) }))).toEqual(
    ['input-1.sql', 'input-3.redis'],
  )
})

test('a live recording says which of its credentials came from outside', () => {
  const recording = { kind: 'live', inputs: [{ ...input, headers: { cookie: 'a', token: 'b' } }] }
  expect(listCredentialNames([recording])).toEqual(['cookie', 'token'])
  const faults = [{ ...recording, outsideCredentials: ['token'] }]
  expect(listCredentialNames({ faults })).toEqual(['token'])
})

test('finds credentials in headers, queries, and bodies', () => {
  const request = {
    method: 'POST /?api_key=1',
    headers: { Authorization: 'a' },
    body: '{"password": "b"}',
  }
  expect(listCredentialNames([{ ...input, ...request }])).toEqual([
    'api_key',
    'password',
    'authorization',
  ])
  expect(listCredentialNames([{ ...input, method: 'GET /tokens?token=placeholder-1' }])).toEqual([])
})
