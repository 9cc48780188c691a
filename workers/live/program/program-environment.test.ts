import { expect, test } from 'vitest'
import { createProgramEnvironment, type ProgramSettings } from './program-environment.ts'

const settings: ProgramSettings = {
  addresses: {
    http: { 'card-issuer': 'http://127.0.0.1:1' },
    postgres: { order: 'postgresql://orrery:secret@127.0.0.1:2/order' },
    redis: {},
    amqp: 'amqp://orrery:secret@127.0.0.1:3',
    kafka: 'kafka://orrery:secret@127.0.0.1:5',
  },
  port: 4,
  temporaryFolder: '/empty',
  env: { PORT: '3000', CARDS_URL: 'http://card-issuer:3000/v1', AMQP_URL: 'amqp://broker' },
  knobs: { retryDelayMs: 200 },
}

test('sets the addresses and the parameters of the run', () => {
  expect(createProgramEnvironment({ PGHOST: 'real', no_proxy: 'a' }, settings)).toMatchObject({
    PORT: '4',
    DATABASE_URL: 'postgresql://orrery:secret@127.0.0.1:2/order',
    JDBC_DATABASE_URL: 'jdbc:postgresql://127.0.0.1:2/order?user=orrery&password=secret',
    PGHOST: '127.0.0.1',
    AMQP_URL: 'amqp://orrery:secret@127.0.0.1:3',
    KAFKA_URL: 'kafka://orrery:secret@127.0.0.1:5',
    KAFKA_BROKERS: '127.0.0.1:5',
    KAFKA_USERNAME: 'orrery',
    KAFKA_PASSWORD: 'secret',
    CARD_ISSUER_URL: 'http://127.0.0.1:1',
    CARDS_URL: 'http://127.0.0.1:1/v1',
    APP_RETRY_DELAY_MS: '200',
    TMPDIR: '/empty',
    NO_PROXY: 'a,127.0.0.1',
  })
})

test("removes what could lead to the user's servers, and keeps what toolchains need", () => {
  const removed = {
    PGSERVICE: 'real',
    REDIS_URL: 'real',
    DB_HOST: 'real',
    SPRING_DATASOURCE_URL: 'real',
    SPRING_PROFILES_ACTIVE: 'production',
    RABBITMQ_HOST: 'real',
    KAFKA_BOOTSTRAP_SERVERS: 'real',
    BOOTSTRAP_SERVERS: 'real',
    EVENTS: 'kafka://real',
    PAYMENTS_URL: 'real',
    WAREHOUSE: 'postgresql+psycopg://real',
  }
  const kept = {
    PATH: '/usr/lib/postgresql:/bin',
    LD_LIBRARY_PATH: '/opt/redis:/lib',
    HOME: '/h',
    JAVA_HOME: '/j',
    VIRTUAL_ENV: '/v',
    GOPROXY: 'direct',
    PIP_INDEX_URL: 'index',
  }
  const variables = createProgramEnvironment({ ...removed, ...kept }, settings)
  expect(Object.keys(removed).filter((name) => name in variables)).toEqual([])
  expect(variables).toMatchObject(kept)
})

test('a lab cannot set a variable that selects code', () => {
  const env = { NODE_OPTIONS: '-r x', BASH_ENV: 'x', PIP_INDEX_URL: 'http://card-issuer' }
  const variables = createProgramEnvironment({}, { ...settings, env, knobs: { path: 'x' } })
  expect([...Object.keys(env), 'PATH'].filter((name) => name in variables)).toEqual([])
  expect(variables.APP_NODE_OPTIONS).toBe('-r x')
})
