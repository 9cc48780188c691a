/** A lab's own logins work, and other credentials reach no file. */
import { readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import { openDataFolder } from '../compatibility/release-samples.ts'
import { serveLab } from '../live/serve-lab.ts'
import { runOrreryCli } from '../support/build.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'

vi.setConfig({ testTimeout: 120_000 })
const folder = createSuiteFolder('orrery-credentials-')
const lab = path.join(folder, 'accounts')
const files = {
  'lab.ts': `import { lab, scenario } from 'orrery'
export default lab({
  services: { api: {} },
  scenarios: { idle: scenario({ title: 'Idle', about: 'No traffic.', endMs: 1000, load: [] }) },
})`,
  'checks.ts': 'export default []\n',
  'services/api.ts': `import { serve } from '@hono/node-server'
import { Hono } from 'hono'
const passwords = new Map([['admin', 'open sesame']])
const sessions = new Set<string>()
const app = new Hono()
app.post('/login', async (c) => {
  const { user, password } = await c.req.json()
  if (!passwords.has(user)) passwords.set(user, password)
  if (passwords.get(user) !== password) return c.text('', 401)
  const id = crypto.randomUUID()
  sessions.add(id)
  return c.text(id)
})
app.get('/me', (c) => c.text('', sessions.has(c.req.header('x-auth') ?? '') ? 200 : 401))
serve({ fetch: app.fetch, port: 3000 })`,
}
writeFiles(lab, files)

const logins = [
  { user: 'admin', password: 'open sesame' },
  { user: 'ann', password: 'REAL-one' },
  { user: 'ann', password: 'REAL-one' },
  { user: 'ann', password: 'REAL-two' },
].map((login) => JSON.stringify(login))
const statuses = [200, 200, 200, 401, 200, 401]

function expectPrivateReplay(file: string): void {
  expect(readFileSync(file, 'utf8')).not.toContain('REAL')
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o777).toBe(0o600)
}

test('--send keeps a token that the run issues, and replaces the others', async () => {
  const file = path.join(folder, 'sent.orrery')
  const send = async (inputs: object[]) => {
    const timed = inputs.map((input, index) => ({ atMs: 100 * (index + 1), to: 'api', ...input }))
    writeFiles(folder, { 'inputs.json': JSON.stringify(timed) })
    const options = ['--send', path.join(folder, 'inputs.json'), '--save', file, '--json']
    const { out, error } = await runOrreryCli('run', lab, ...options)
    expect(out, error).toContain('"inputs"')
    expect(out).not.toContain('REAL')
    const results: { response: { status: number; body: string } }[] = JSON.parse(out).inputs
    return { responses: results.map(({ response }) => response), error }
  }
  const first = logins.map((body) => ({ method: 'POST /login', body }))
  const token = (await send(first)).responses[2]!.body
  const { responses, error } = await send([
    ...first,
    { method: 'GET /me', headers: { 'x-auth': token } },
    { method: 'GET /me?key=REAL-three', headers: { 'x-auth': 'REAL-four' } },
  ])
  expect(responses.map(({ status }) => status)).toEqual(statuses)
  expect(error).toContain('outside the lab: password, key, x-auth.')
  expectPrivateReplay(file)
  expect((await runOrreryCli('replay', file, '--lab', lab)).out).toContain('identical')
})

test('a live lab accepts its own tokens and correct logins', async () => {
  const live = await serveLab(lab)
  const responses: Response[] = []
  for (const body of logins)
    responses.push(await fetch(`${live.http.api}/login`, { method: 'POST', body }))
  for (const token of [await responses[2]!.text(), 'REAL-three'])
    responses.push(await fetch(`${live.http.api}/me`, { headers: { 'x-auth': token } }))
  expect(responses.map(({ status }) => status)).toEqual(statuses)
  await live.waitFor(/outside the lab: x-auth/)
  await live.stop()
  expectPrivateReplay(live.file)
})

test('the app’s placeholders last for one data folder, and no export has their key', async () => {
  const replace = async (app: ReturnType<typeof openDataFolder>, password: string) => {
    const input = { kind: 'send', atMs: 0, to: 'shop', method: `GET /?pwd=${password}` } as const
    const params = { lab: 'retry', input, ownValues: ['issued'] }
    return (await app.call('replaceCredentials', params)).input.method
  }
  const app = openDataFolder({})
  const method = await replace(app, 'REAL-one')
  expect(method).toMatch(/^GET \/\?pwd=placeholder-\w{12}$/)
  expect(await replace(app, 'REAL-two')).not.toBe(method)
  for (const own of ['issued', 'inventory']) expect(await replace(app, own)).toContain(own)
  const key = readFileSync(path.join(app.dataFolder, 'consent/placeholder-key'), 'utf8')
  expect(await replace(openDataFolder({ 'consent/placeholder-key': key }), 'REAL-one')).toBe(method)
  expect(await replace(openDataFolder({}), 'REAL-one')).not.toBe(method)
  expect(Buffer.from(await app.exportData()).toString()).not.toContain(key)
})
