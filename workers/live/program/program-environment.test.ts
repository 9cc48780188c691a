import { execFileSync, spawnSync } from 'node:child_process'
import { parseEnv } from 'node:util'
import { describe, expect, test } from 'vitest'
import { requires } from '../../../tests/support/prerequisites.ts'
import { createTestFolder, writeFiles } from '../../../tests/support/temporary-files.ts'
import { createProgramEnvironment, type ProgramSettings } from './program-environment.ts'

type Variables = Record<string, string>

interface Setup {
  readonly shell?: Variables
  /** The text of each file. */
  readonly files?: Variables
  readonly chosen?: Variables
  readonly settings?: Partial<ProgramSettings>
}

const addresses: ProgramSettings['addresses'] = {
  http: { 'card-issuer': 'http://127.0.0.1:1' },
  postgres: { order: 'postgresql://orrery:secret@127.0.0.1:2/order' },
  redis: {},
  amqp: 'amqp://orrery:secret@127.0.0.1:3',
  kafka: 'kafka://orrery:secret@127.0.0.1:5',
}

/** The program listens on port 4, the traps have the ports from 70, and a free port is 8. */
async function create({ shell = {}, files = {}, chosen = {}, settings }: Setup) {
  const traps: (readonly string[])[] = []
  const envFiles = Object.entries(files).map(([name, text]) => ({
    name,
    variables: parseEnv(text) as Variables,
  }))
  const environment = await createProgramEnvironment(
    { inherited: shell, files: envFiles, chosen },
    {
      addresses,
      port: 4,
      temporaryFolder: '/empty',
      env: { PORT: '3000', CARDS_URL: 'http://card-issuer:3000/v1', AMQP_URL: 'amqp://broker' },
      knobs: { retryDelayMs: 200 },
      openTrap: async (names) => 69 + traps.push(names),
      openAlias: async () => '127.9.9.9',
      chooseFreePort: async () => 8,
      ...settings,
    },
  )
  return { ...environment, traps }
}

const parse = (text: string): Variables => parseEnv(text.replaceAll(' | ', '\n')) as Variables

/** A value gives the same result in the shell and in a file. */
async function expectRedirection(before: string, after: string): Promise<void> {
  for (const setup of [
    { shell: parse(before) },
    { files: { '.env': before.replaceAll(' | ', '\n') } },
  ]) {
    const { variables } = await create(setup)
    expect({ ...parse(before), ...variables }).toMatchObject({ ...parse(after) })
  }
}

test('sets the addresses and the parameters of the run', async () => {
  const { variables } = await create({
    shell: { PGHOST: 'real', no_proxy: 'a', PGSERVICE: 'real' },
  })
  expect(variables).toMatchObject({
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
    NO_PROXY: expect.stringMatching(/^a,127.0.0.1,localhost/),
  })
  expect(variables).not.toHaveProperty('PGSERVICE')
})

test('a lab cannot set a variable that selects code', async () => {
  const index = 'http://card-issuer'
  const env = { NODE_OPTIONS: '-r x', BASH_ENV: 'x', PIP_INDEX_URL: index, UV_PUBLISH_URL: index }
  const { variables } = await create({ settings: { env, knobs: { path: 'x' } } })
  expect([...Object.keys(env), 'PATH'].filter((name) => name in variables)).toEqual([])
  expect(variables.APP_NODE_OPTIONS).toBe('-r x')
})

test.for([
  [
    'WAREHOUSE=postgresql+psycopg://u:p/w@real/x?sslmode=require',
    'WAREHOUSE=postgresql+psycopg://orrery:secret@127.0.0.1:2/order',
  ],
  [
    'DB_URL=postgresql:///shop?host=/var/run/postgresql',
    'DB_URL=postgresql://orrery:secret@127.0.0.1:2/order',
  ],
  [
    'SPRING_DATASOURCE_URL=jdbc:postgresql://a:5432,b:5432/x | SPRING_DATASOURCE_USERNAME=u',
    'SPRING_DATASOURCE_URL=jdbc:postgresql://127.0.0.1:2/order?user=orrery&password=secret | SPRING_DATASOURCE_USERNAME=orrery',
  ],
  [
    `DSN="host=real user=u password='a b' dbname=x sslmode=require"`,
    'DSN=host=127.0.0.1 user=orrery password=secret dbname=order sslmode=disable port=2',
  ],
  ['DSN=dbname=x port=5433', 'DSN=dbname=order port=2 host=127.0.0.1'],
  [
    'ConnectionStrings__Main=Host=real;Port=5432;Database=x;Username=u;Password=p',
    'ConnectionStrings__Main=Host=127.0.0.1;Port=2;Database=order;Username=orrery;Password=secret',
  ],
  [
    'DB_HOST=real | DB_PORT=6543 | DB_USER=u | DB_SSLMODE=require | POSTGRES_PASSWORD=p',
    'DB_HOST=127.0.0.1 | DB_PORT=2 | DB_USER=orrery | DB_NAME=order | DB_SSLMODE=disable | POSTGRES_PASSWORD=secret',
  ],
  [
    'Db__Host=real | Db__Port=5432 | Db__Password=p',
    'Db__Host=127.0.0.1 | Db__Port=2 | Db__Password=secret',
  ],
  ['DB_PORT=6543', 'DB_HOST=127.0.0.1 | DB_PORT=2 | DB_PASSWORD=secret'],
  ['DB_HOST=localhost', 'DB_HOST=127.9.9.9 | DB_PORT=2'],
  ['DB_HOST=/cloudsql/a:b:c | DB_PORT=5432', 'DB_HOST=127.0.0.1 | DB_PORT=2'],
  ['db_host_read=real.example.com | db_port_read=5432', 'db_host_read=127.0.0.1 | db_port_read=2'],
  [
    'POSTGRES_USER=u | POSTGRES_PASSWORD=p',
    'POSTGRES_HOST=127.0.0.1 | POSTGRES_PORT=2 | POSTGRES_USER=orrery',
  ],
  ['PGHOSTADDR=10.0.0.1 | PGPORT=5433', 'PGHOSTADDR=127.0.0.1 | PGPORT=2'],
  [
    'KAFKA_BOOTSTRAP_SERVERS=a:9092,b.example.com:9093 | KAFKA_SASL_PASSWORD=p',
    'KAFKA_BOOTSTRAP_SERVERS=127.0.0.1:5,127.0.0.1:5 | KAFKA_SASL_PASSWORD=secret',
  ],
  ['EVENTS=SASL_SSL://real:9093', 'EVENTS=127.0.0.1:5'],
  [
    'CELERY_BROKER_URL=amqps://u:p@real/vhost',
    'CELERY_BROKER_URL=amqp://orrery:secret@127.0.0.1:3',
  ],
] as const)("%s leads to the run's server", ([before, after]) => expectRedirection(before, after))

test.for([
  [
    'MAILER_URL=https://key@real.example.com/send?a=1,2',
    'MAILER_URL=https://key@127.0.0.1:70/send?a=1,2',
  ],
  ['SEARCH_INDEX_URL=http://[::1]:9200', 'SEARCH_INDEX_URL=http://127.0.0.1:70'],
  ['REDIS_URL=redis://:p@real:6379/1', 'REDIS_URL=redis://:p@127.0.0.1:70/1'],
  ['REDIS_URL=unix:///run/redis.sock', 'REDIS_URL=redis://127.0.0.1:70'],
  ['REDIS_ADDR=:6379', 'REDIS_ADDR=127.0.0.1:70'],
  ['MONGO=mongodb+srv://u:p@real.example.com/x', 'MONGO=mongodb://u:p@127.0.0.1:70/x'],
  ['MONGO=mongodb://a:1,b:2/x', 'MONGO=mongodb://127.0.0.1:70/x'],
  [
    'NODES=["http://a:9200","http://b:9200"]',
    'NODES=["http://127.0.0.1:70","http://127.0.0.1:71"]',
  ],
  ['DB_DSN=u:p@tcp(real:3307)/x', 'DB_DSN=u:p@tcp(127.0.0.1:70)/x'],
  ['SQL=Server=tcp:real,1433;Initial Catalog=x;', 'SQL=Server=127.0.0.1,70;Initial Catalog=x'],
  ['LEDGER=dns:///real:443', 'LEDGER=dns:///127.0.0.1:70'],
  ['USERS_GRPC_ADDR=localhost:50051', 'USERS_GRPC_ADDR=127.0.0.1:70'],
  ['JAVA_OPTS=-Xmx1g -Dmail=http://real/a', 'JAVA_OPTS=-Xmx1g -Dmail=http://127.0.0.1:70/a'],
  ['SQL=Server=real,1433;Database=x', 'SQL=Server=127.0.0.1,70;Database=x'],
  ['Crm__Host=real | Crm__Port=9000', 'Crm__Host=127.0.0.1 | Crm__Port=70'],
  ['SMTP_SERVER=real.example.com | SMTP_PORT=587', 'SMTP_SERVER=127.0.0.1 | SMTP_PORT=70'],
  ['PAYMENTS_PORT=9001', 'PAYMENTS_HOST=127.0.0.1 | PAYMENTS_PORT=70'],
  ['PAYMENTS_HOST=real.example.com', 'PAYMENTS_HOST=127.0.0.1:70'],
  ['PAYMENTS_ENDPOINT=real.example.com/v1', 'PAYMENTS_ENDPOINT=127.0.0.1:70/v1'],
  ['REDISHOST=cache', 'REDISHOST=127.9.9.9 | REDISPORT=70'],
  [
    'DB_CONNECTION=mysql | DB_HOST=real | DB_PORT=3307 | DB_USER=u',
    'DB_HOST=127.0.0.1 | DB_PORT=70 | DB_USER=u',
  ],
] as const)('%s leads to a trap', ([before, after]) => expectRedirection(before, after))

test.for([
  ['HOST=0.0.0.0 | PORT=3000', 'HOST=0.0.0.0 | PORT=4'],
  ['HTTP_PORT=8080 | METRICS_PORT=9100', 'HTTP_PORT=4 | METRICS_PORT=8'],
  ['API_HOST=0.0.0.0 | API_PORT=8000', 'API_HOST=0.0.0.0 | API_PORT=4'],
  ['ADDR=:8080 | METRICS_ADDR=localhost:9100', 'ADDR=127.0.0.1:4 | METRICS_ADDR=127.0.0.1:8'],
  ['ASPNETCORE_URLS=http://+:5000', 'ASPNETCORE_URLS=http://127.0.0.1:4'],
  [
    'PORT=3000 | APP_PORT=80 | BASE_URL=http://localhost:3000/a',
    'APP_PORT=8 | BASE_URL=http://127.0.0.1:4/a',
  ],
] as const)("%s is the program's own address", async ([before, after]) => {
  await expectRedirection(before, after)
  expect((await create({ shell: parse(before) })).traps).toEqual([])
})

test('keeps what build tools need, and what is no address', async () => {
  const kept = parse(`
    PATH=/usr/lib/postgresql:/bin | LD_LIBRARY_PATH=/opt/redis:/lib | HOSTNAME=runner.example.com
    GOPROXY=https://a.example.com,direct | PIP_INDEX_URL=https://a.example.com | DOCKER_HOST=tcp://docker:2375
    UV_DEFAULT_INDEX=https://a.example.com | npm_config_registry=https://a.example.com
    HTTPS_PROXY=http://proxy:3128 | MAVEN_OPTS=-Dhttps.proxyHost=proxy | SSH_CLIENT=10.0.0.1 5 22
    APP_ENV=test | SPRING_PROFILES_ACTIVE=test | DB_POOL_SIZE=10 | REDIS_TTL=3600 | KAFKA_TOPIC=a.b
    ALLOWED_HOSTS=localhost,example.com | CORS_ORIGIN=https://example.com | FROM_ADDRESS=a@example.com
    IMAGE=postgres:1700 | RUNTIME=node:26 | AT=12:30 | APP_VERSION=1.2.3.4 | WEB_SERVER=puma
    BUCKET=s3://a/b | CACHE=sqlite:///a.db | SUPPORT=2000 | SERVER_TIMEOUT=30 | API_ENDPOINT=/v1
    EMAIL_DOMAIN=example.com | API_PASS=abc:1234
    CONFIG=settings.yaml | SUBNET=10.0.0.0/8 | SENTRY_DSN= | OTEL_RESOURCE_ATTRIBUTES=host=a,env=b`)
  const { variables, traps } = await create({ shell: kept })
  expect(variables).toMatchObject({ ...kept })
  expect(traps).toEqual([])
})

describe('files', () => {
  test('a value that is no address is left to the loader', async () => {
    const { variables } = await create({ files: { '.env': 'APP_ENV=production\nAPI_KEY=a' } })
    expect(Object.keys(variables).filter((name) => /APP_ENV|API_KEY/.test(name))).toEqual([])
  })

  test('the shell comes first, even if its value is empty', async () => {
    const files = { '.env': 'A=http://real/file\nSENTRY_DSN=https://real' }
    const { variables } = await create({ files, shell: { A: 'http://real/shell', SENTRY_DSN: '' } })
    expect(variables).toMatchObject({ A: 'http://127.0.0.1:70/shell', SENTRY_DSN: '' })
  })

  test('no file can supply an address', async () => {
    const { variables } = await create({
      files: {
        '.env': 'A=http://real/base\nB=\nC=http://real/base',
        '.env.local': 'A=http://real/local\nC=',
        '.env.production': 'B=http://real\nD=http://real',
      },
    })
    expect([variables.A, variables.B, variables.C, variables.D]).toEqual([
      'http://127.0.0.1:70/local',
      '',
      'http://127.0.0.1:71/base',
      'http://127.0.0.1:72',
    ])
  })

  test('the first of several files named .env has precedence', async () => {
    const files = { '.env': 'A=http://real/own', 'docker/.env': 'A=http://real/other' }
    expect((await create({ files })).variables.A).toBe('http://127.0.0.1:70/own')
  })

  test('references are expanded, and a cycle ends', async () => {
    const text = `A=\${BASE}/a\nB=$WHERE:\${N:-9000}\nWHERE=real\nX=$X$X$X$X$X$X`
    const { variables } = await create({ files: { '.env': text }, shell: { BASE: 'http://real' } })
    expect(variables).toMatchObject({ A: 'http://127.0.0.1:71/a', B: '127.0.0.1:72' })
  })

  test("DATABASE_URL keeps the driver of the project's file", async () => {
    const files = { '.env': 'DATABASE_URL=postgresql+asyncpg://real/x' }
    expect((await create({ files })).variables.DATABASE_URL).toBe(
      'postgresql+asyncpg://orrery:secret@127.0.0.1:2/order',
    )
  })
})

describe('--env', () => {
  const files = { '.env': 'SMTP_HOST=real.example.com\nSMTP_PORT=587\nDB_USER=u' }

  test("replaces the user's and the lab's values", async () => {
    const chosen = {
      SMTP_HOST: 'localhost',
      SMTP_PORT: '1025',
      CARDS_URL: 'http://test',
      DB_USER: 'a',
    }
    expect(await create({ files, chosen })).toMatchObject({ variables: chosen, traps: [] })
  })

  test('with only a port, does not lead to the host in the file', async () => {
    const { variables } = await create({ files, chosen: { SMTP_PORT: '1025' } })
    expect(variables).toMatchObject({ SMTP_HOST: '127.0.0.1', SMTP_PORT: '1025' })
  })

  test('with only a local host, does not lead to the port in the file', async () => {
    const { traps } = await create({ files, chosen: { SMTP_HOST: 'localhost' } })
    expect(traps).toEqual([['SMTP_PORT']])
  })
})

test('without an alias, a host includes its port, so that a default port leads nowhere', async () => {
  const settings = { openAlias: async () => undefined }
  expect(await create({ shell: { DB_HOST: 'localhost' }, settings })).toMatchObject({
    variables: { DB_HOST: '127.0.0.1:2' },
    missingPorts: ['DB_PORT'],
  })
})

test.runIf(requires(!spawnSync('make', ['--version']).error, 'make')).for(['run', 'nested'])(
  'a Makefile that includes .env keeps the addresses of the run in `make %s`',
  async (target) => {
    const files = {
      '.env': [
        'DATABASE_URL=postgresql://db.example/shop',
        'MAILER_URL=http://mail.example',
        'SEARCH_URL=http://search.example',
        'PORT=3000',
        'API_KEY=real',
        'LEVEL=file',
      ].join('\n'),
    }
    const folder = createTestFolder('orrery-make-')
    const print = '@printenv DATABASE_URL MAILER_URL SEARCH_URL PORT API_KEY LEVEL TMP'
    const Makefile = `include .env\nexport\nTMP = build\nrun:\n\t${print}\nnested:\n\t@$(MAKE) run\n`
    writeFiles(folder, { ...files, Makefile })
    // An outer make passes its options and the variables of its command line in MAKEFLAGS.
    const shell = { PATH: process.env.PATH!, MAKEFLAGS: 's -- PORT=1', LEVEL: 'a', SEARCH_URL: '' }
    const chosen = { API_KEY: String.raw`a $b #c\ d` }
    const { variables: env } = await create({ shell, files, chosen })
    const printed = execFileSync('make', [target], { cwd: folder, env, encoding: 'utf8' })
    expect(env.MAILER_URL).toContain('127.0.0.1:70')
    expect(printed.trimEnd().split('\n')).toEqual([
      ...[addresses.postgres.order, env.MAILER_URL, '', '4', chosen.API_KEY],
      ...['file', 'build'],
    ])
  },
)
