/** Tests the first `npm start` against a local mirror that serves a small fake Electron. */

import { execFileSync, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { dependencies } from '../../package.json' with { type: 'json' }
import { requiresLinux } from '../support/prerequisites.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createTestFolder } from '../support/temporary-files.ts'

const archiveName = `electron-v45.0.0-linux-${process.arch}.zip`
const shortStallMs = 3_000
// Like the archive for macOS, this one reaches its program through a symbolic link.
const writeArchive = `
import sys, zipfile
with zipfile.ZipFile(sys.argv[1], 'w') as archive:
  for name, mode, text in [('bin/program', 0o100755, '#!/bin/sh\\necho window "$2"'), ('electron', 0o120777, 'bin/program')]:
    entry = zipfile.ZipInfo(name)
    entry.external_attr = mode << 16
    archive.writestr(entry, text)`

let folder: string
let archive: Buffer

function write(name: string, text: string): string {
  const file = path.join(folder, name)
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text)
  return file
}

function linkPackage(name: string): void {
  const link = path.join(folder, 'node_modules', name)
  mkdirSync(path.dirname(link), { recursive: true })
  symlinkSync(path.join(repositoryRoot, 'node_modules', name), link)
}

function expectChecksumOf(bytes: Buffer): void {
  const checksum = createHash('sha256').update(bytes).digest('hex')
  write('node_modules/electron/checksums.json', JSON.stringify({ [archiveName]: checksum }))
}

/** Returns the output of one start. `respond` is the mirror. */
async function start(respond: (response: ServerResponse) => unknown, ...args: string[]) {
  const mirror = createServer((_, response) => void respond(response)).listen(0, '127.0.0.1')
  onTestFinished(() => void mirror.close().closeAllConnections())
  await once(mirror, 'listening')
  const shortenStall = write(
    'shorten-stall.cjs',
    `const set = setTimeout; setTimeout = (task, ms, ...rest) => set(task, ms === 30_000 ? ${shortStallMs} : ms, ...rest)`,
  )
  const env = {
    PATH: process.env.PATH,
    DISPLAY: ':77',
    ELECTRON_MIRROR: `http://127.0.0.1:${(mirror.address() as AddressInfo).port}/`,
    electron_config_cache: path.join(folder, 'cache'),
  }
  const launcher = path.join(folder, 'main', 'orrery.mjs')
  const child = spawn(process.execPath, ['--require', shortenStall, launcher, ...args], { env })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
  await once(child, 'close')
  return output
}

const serveArchive = (response: ServerResponse) => response.end(archive)

test('an installed npm package has the fallback for unpacking', () => {
  expect(dependencies).toHaveProperty('yauzl')
})

describe.runIf(requiresLinux())('the first start', () => {
  beforeEach(() => {
    folder = createTestFolder('orrery-download-')
    for (const name of ['main/orrery.mjs', 'main/launcher'])
      cpSync(path.join(repositoryRoot, name), path.join(folder, name), { recursive: true })
    write('out/main/node.js', "console.log('in the browser', ...process.argv.slice(2))")
    write('node_modules/electron/package.json', '{ "name": "electron", "version": "45.0.0" }')
    for (const name of ['@electron/get', 'yauzl']) linkPackage(name)
    execFileSync('python3', ['-c', writeArchive, path.join(folder, archiveName)])
    archive = readFileSync(path.join(folder, archiveName))
    expectChecksumOf(archive)
  })

  test('waits while bytes arrive, and unpacks them without the native extractor', async () => {
    const output = await start(async (response) => {
      response.setHeader('content-length', archive.length)
      const partLength = Math.ceil(archive.length / 20)
      for (let offset = 0; offset < archive.length; offset += partLength) {
        response.write(archive.subarray(offset, offset + partLength))
        await sleep(shortStallMs / 15)
      }
      response.end()
    }, '--disable-gpu')
    expect(output).toMatch(/--web\n( +\d+% of \d+ MB\n){2,}Unpacking.*\nwindow --disable-gpu\n$/)
    expect(await start(() => expect.unreachable())).toBe('window \n')
  })

  test('uses the native extractor if it loads', async () => {
    linkPackage('@electron-internal/extract-zip')
    expect(await start(serveArchive)).toMatch(/\nwindow \n$/)
  })

  test.each([
    [/Response code 404/, (response: ServerResponse) => response.writeHead(404).end()],
    [/No data arrived/, (response: ServerResponse) => response.write('PK')],
    [/fetch failed: other side closed/, (response: ServerResponse) => response.destroy()],
    [/did not match expected checksum/, (response: ServerResponse) => response.end('other')],
  ])('reports %s, uses the browser, and succeeds in the next start', async (reason, respond) => {
    const output = await start(respond, '--disable-gpu', '--data', 'here')
    expect(output).toMatch(new RegExp(`could not be downloaded.*\n  Reason: .*${reason.source}`))
    expect(output).toMatch(/in the browser --data here\n$/)
    expect(await start(serveArchive)).toMatch(/\nwindow \n$/)
  })

  test('does not blame the connection if the archive cannot be unpacked', async () => {
    archive = Buffer.from('This is not an archive.')
    expectChecksumOf(archive)
    const output = await start(serveArchive)
    expect(output).toMatch(/downloaded but could not be unpacked.*\n {2}Reason: .*zip/)
    expect(output).not.toContain('connection')
  })
})
