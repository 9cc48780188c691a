/** Executes the examples of the manual, the brief, and the cache's form. */
import { describe, expect, test } from 'vitest'
import { listRepositoryFiles, readRepositoryFile } from '../support/source-files.ts'
import { createComponentRunner } from './component-lab.ts'

const { run } = createComponentRunner()

function readExample(file: string, marker: string): string {
  const blocks = readRepositoryFile(file).match(/(?<=```ts\n).*?(?=```)/gs)!
  return blocks.find((block) => block.includes(marker))!
}
const readManual = (marker: string) => readExample('docs/reference/components.md', marker)
const formFile = 'renderer/screens/whiteboard/model/part-descriptions.ts'
const [form] = /import \{ createClient \}[^`]*/.exec(readRepositoryFile(formFile))!

const sdk = "import { handle, log } from 'orrery'\n"
const read = "cache.get('user:7').catch(() => null)"
const manual = `${readManual('createClient')}import { call } from 'orrery'
const loadProduct = async () => 'Ada'\n`

describe.each([
  { name: 'manual', code: manual, request: "call('api', 'product', '7')" },
  { name: 'form', code: sdk + form.replace(/\$\{name\}/, 'cache'), request: read },
  {
    name: 'brief',
    code: `${sdk}await db.migrate('create table users (id int primary key, name text)')
${readExample('resources/challenges/platform.md', 'createClient')}`,
    request: read,
    api: 'database: true',
    options: 'database: { readReplicas: { api: 1 } }, topics: { clicks: { partitions: 1 } },',
  },
])('the example of the $name', ({ code, request, ...lab }) => {
  test.each([
    '',
    "pause('cache').from(300).until(9000)",
    "crash('cache').at(100), crash('api').at(150, { restartAfterMs: 10 })",
  ])('responds promptly and without a warning under [%s]', async (faults) => {
    const probe = `\nhandle('run', async () => {
      const startMs = Date.now(), result = [await ${request}, Date.now() - startMs < 250]
      cache.destroy()
      setTimeout(() => log(JSON.stringify(result)), 10)
    })`
    const { value, warnings } = await run({ ...lab, faults, code: code + probe })
    expect(value).toEqual([faults && request === read ? null : 'Ada', true])
    // The brief also joins a consumer group, in which every crash causes a warning.
    expect(warnings.filter((warning) => !warning.includes('Kafka'))).toEqual([])
  })
})

test("runs the manual's lock, limiter, upload, and download", async () => {
  const markers = [
    'const release',
    'RateLimiterRedis',
    'createObjectStoreClient',
    'browser.ts',
    'purge',
  ]
  const examples = markers.map(readManual).join('')
  const imports = /^import .*\n/gm
  const code = `${manual}${examples.match(imports)!.join('')}handle('run', async () => {
    ${examples.replace(imports, '')}
    log(String(await call('api', 'isUploaded', 'intro')))
  })`
  const texts = ['Released: 1', 'Remaining: 4', 'MISS', 'true']
  expect(await run({ code })).toMatchObject({ texts, warnings: [] })
})

test('gives every shipped client an error listener and a timeout that covers the reply', () => {
  const sources = listRepositoryFiles('.ts', '.md')
    .filter((file) => /^(patterns|docs|renderer)\//.test(file))
    .map(readRepositoryFile)
    .filter((text) => /import (?!type )[^\n]*from 'redis'/.test(text))
  expect(sources).not.toHaveLength(0)
  for (const text of sources) expect(text).toMatch(/rejectInFlight: true.*\.on\('error'/s)
})
