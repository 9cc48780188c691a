import { expect, test } from 'vitest'
import { addVariableSecrets, replaceSettingsSecrets } from './declared-secrets.ts'

const secret = 'invented0123456789'

function listSecrets(name: string, value: string): string[] {
  const secrets: string[] = []
  addVariableSecrets([[name, value]], (it) => String(secrets.push(it)))
  return secrets
}

test.each([
  ['MAILER_API_KEY', secret],
  ['STRIPE_KEY', secret],
  ['SMTP_PASS', secret],
  ['SECRET_KEY_BASE', secret],
  ['Mailer__ApiKey', secret],
  ['API_KEYS', `other,${secret}`],
  ['PRIVATE_KEY', `-----BEGIN KEY-----\\n${secret}\\n-----END KEY-----`],
  ['DATABASE_URL', `postgres://ann:${secret}@db.example/shop`],
  ['ERRORS_DSN', `https://${secret}@errors.example/4`],
  ['CHAT_WEBHOOK_URL', `https://chat.example/services/${secret}`],
])('%s has a secret', (name, value) => {
  expect(listSecrets(name, value)).toContain(secret)
})

test.each([
  'PORT',
  'PWD',
  'IDEMPOTENCY_KEY',
  'ROUTING_KEY',
  'API_KEY_HEADER',
  'TOKEN_URL',
  'KEYBOARD',
])('%s is ordinary', (name) => expect(listSecrets(name, secret)).toEqual([]))

test('replaces the secrets of the settings, and keeps their templates and layout', () => {
  const format = (value: string): string => `{
    "route": "POST /hook?token=${value}",
    "payload": { "id": 820982911946154508, "token": "tok_{uuid}", "api_key": "${value}" },
    "headers": {
      "authorization": "Bearer ${value}",
      "x-shared-key": "${value}",
      "x-signature": "t={timestamp},key=${value},v1={signature}",
      "idempotency-key": "a-long-and-ordinary-value"
    },
    "secret": "${value}"
  }`
  expect(replaceSettingsSecrets(format(secret), () => 'P')).toBe(format('P'))
})
