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
  ['LEGACY_DB', `ann:${secret}@tcp(db.example:3306)/shop`],
  ['LEDGER_DB', `jdbc:oracle:thin:ann/${secret}@db.example:1521/shop`],
  ['REPOSITORY_URL', `https://${secret}@git.example/shop`],
  ['STORAGE', `AccountName=shop;AccountKey=${secret};Protocol=https`],
  ['REPORTS_DB', `host=db.example password=${secret} dbname=shop`],
  ['JAVA_OPTS', `-Xmx1g -Dcrm.password=${secret}`],
  ['OTEL_EXPORTER_OTLP_HEADERS', `x-dataset=shop,x-team=${secret}`],
])('%s has a secret', (name, value) => {
  expect(listSecrets(name, value)).toContain(secret)
})

test.each([
  ...['LDAP_BIND_PW', 'LDAP_BINDPW', 'DB_PW_PROD', 'DB_PWD_2', 'ldap.bindPw', 'NEXUS_PSW'],
  ...['DB_PSWD', 'DBPASS', 'KEYSTOREPASS', 'VPN_PSK', 'STRIPE_SK', 'S3_CREDS', 'API_TKN'],
  ...['SSH_PRIVKEY', 'MASTERKEY', 'APIKEY_2', 'HSM_PIN', 'DOOR_PASSCODE', 'DBPASSWORD_OLD'],
])('%s is secret', (name) => expect(listSecrets(name, secret)).toContain(secret))

test('the password of a URL is also secret without its escapes', () => {
  expect(listSecrets('DATABASE_URL', 'postgres://ann:a%40b@db.example')).toEqual(['a%40b', 'a@b'])
})

test.each([
  ...['OLDPWD', 'PW_TEST_REPORTER', 'DB_PW_FILE', 'PROXY_BYPASS', 'GIT_ASKPASS', 'VALKEY'],
  'PORT',
  'PWD',
  'IDEMPOTENCY_KEY',
  'ROUTING_KEY',
  'API_KEY_HEADER',
  'TOKEN_URL',
  'KEYBOARD',
])('%s is ordinary', (name) => expect(listSecrets(name, secret)).toEqual([]))

test.each([
  ['STORAGE', `AccountName=${secret};Protocol=https`],
  ['REPOSITORY_URL', 'ssh://git@git.example/shop'],
  ['EXTRA_HEADERS', 'content-type=application/octet-stream'],
  ['MAIL_FROM', 'mailto:shop@mail.example'],
])('%s=%s has no secret', (name, value) => expect(listSecrets(name, value)).toEqual([]))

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
