/** Tests the parts of `npm run dev` that need no browser, with a stub of the Node.js host. */
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { createServer } from 'vite'
import { expect, onTestFinished, test } from 'vitest'
import { createBackendGateway } from '../../scripts/dev/backend-gateway.ts'
import { classifyChange } from '../../scripts/dev/watch-labs.ts'

test.each([
  ['patterns/caching/note.md', 'lesson'],
  ['patterns/caching/cards.md', 'reload'],
  ['patterns/caching/services/shop.ts', 'reload'],
  ['patterns/caching/exercises/fill/solution.patch', 'reload'],
  ['patterns/caching/.note.md.swp', null],
  ['resources/challenges/chat/challenge.ts', 'restart'],
  ['main/start-backend.ts', 'restart'],
  ['main/static-assets.test.ts', null],
  ['renderer/main.tsx', null],
])('a change to %s needs the action %s', (file, action) => {
  expect(classifyChange(file)).toBe(action)
})

test("the gateway requires the host's token and forwards only the page's own origin", async () => {
  const host = createHttpServer((request, response) => response.end(request.headers.origin))
  await once(host.listen(0, '127.0.0.1'), 'listening')
  const backend = new URL(`http://127.0.0.1:${(host.address() as AddressInfo).port}/t/secret/`)
  const root = mkdtempSync(path.join(os.tmpdir(), 'orrery-dev-'))
  writeFileSync(path.join(root, 'index.html'), '<!doctype html>')
  const { plugin, ticketPath } = createBackendGateway(backend)
  const vite = await createServer({
    configFile: false,
    root,
    logLevel: 'silent',
    plugins: [plugin],
    server: { host: '127.0.0.1', port: 0, watch: null },
  })
  onTestFinished(async () => {
    await vite.close()
    host.close()
    rmSync(root, { recursive: true, force: true })
  })
  await vite.listen()
  const origin = `http://127.0.0.1:${(vite.httpServer!.address() as AddressInfo).port}`
  const get = (url: string, headers = {}) => fetch(origin + url, { redirect: 'manual', headers })

  expect((await get('/')).status).toBe(403)
  expect((await get('/t/wrong/key')).status).toBe(403)
  expect((await get(ticketPath)).headers.get('location')).toBe('/t/secret/')
  expect((await get(ticketPath)).status).toBe(403)
  expect((await get('/t/secret/')).status).toBe(200)
  expect(await (await get('/t/secret/key', { origin })).text()).toBe(backend.origin)
  expect(await (await get('/t/secret/key', { origin: 'null' })).text()).toBe('null')
})
