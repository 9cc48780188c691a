/**
 * Validates the installer configuration against electron-builder's schema (`scheme.json` in
 * `app-builder-lib`), and checks that the files it refers to exist.
 */

import { spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { z } from 'zod'
import { stageDebianPackage } from '../../scripts/packaging/linux-packages.mjs'
import { writeReleasePage } from '../../scripts/packaging/write-release-page.mjs'
import { requiresLinux } from '../support/prerequisites.ts'
import { readRepositoryFile, repositoryRoot } from '../support/source-files.ts'

const lock = JSON.parse(readRepositoryFile('scripts/packaging/package-lock.json'))
const { version } = lock.packages['node_modules/electron-builder']
const packed = readFileSync(
  path.join(repositoryRoot, `tests/fixtures/electron-builder-${version}.json.gz`),
)
const schema = z.fromJSONSchema(JSON.parse(gunzipSync(packed).toString()))
const configuration = parse(readRepositoryFile('electron-builder.yml'))

test('the configuration matches the electron-builder schema', () => {
  expect(schema.safeParse(configuration).error?.issues ?? []).toEqual([])
})

test('the schema rejects a misspelled key', () => {
  const { linux, ...others } = configuration
  const wrong = schema.safeParse({ ...others, linux: { ...linux, categorie: 'Education' } })
  expect(wrong.error?.issues[0]).toMatchObject({ path: ['linux'], keys: ['categorie'] })
})

test('the configured icons and folders exist', () => {
  const { directories, linux, mac, win, nsis, extraResources } = configuration
  const icons = [linux, mac, win].map(({ icon }) => path.join(directories.buildResources, icon))
  const copied = [...extraResources, ...linux.extraFiles, ...win.extraFiles]
  const named = [...icons, nsis.include, ...copied.map(({ from }: { from: string }) => from)]
  const committed = named.filter((file) => !file.startsWith('dist/'))
  expect(committed.filter((file) => !existsSync(path.join(repositoryRoot, file)))).toEqual([])
})

test('Chromium keeps its text for every language of the UI', () => {
  const translations = readdirSync(path.join(repositoryRoot, 'renderer', 'base', 'i18n'))
    .filter((name) => name.endsWith('.json'))
    .map((name) => path.basename(name, '.json'))
  expect(configuration.electronLanguages, 'electronLanguages in electron-builder.yml').toEqual(
    translations.sort(),
  )
})

test.runIf(requiresLinux())('the .deb is usable by every user and has the sandbox', () => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-deb-'))
  const [app, staged] = [path.join(folder, 'app'), path.join(folder, 'staged')]
  const getMode = (file: string) => (statSync(file).mode & 0o7777).toString(8)
  const readStaged = (name: string) => readFileSync(path.join(staged, name), 'utf8')
  try {
    mkdirSync(app)
    for (const [name, mode] of Object.entries({
      orrery: 0o700,
      'chrome-sandbox': 0o700,
      data: 0o600,
      'lua.wasm': 0o700,
    }))
      writeFileSync(path.join(app, name), name, { mode })
    stageDebianPackage(app, staged)
    const modes = ['', 'orrery', 'chrome-sandbox', 'data', 'lua.wasm'].map((name) =>
      getMode(path.join(staged, 'opt/orrery', name)),
    )
    expect(modes).toEqual(['755', '755', '4755', '644', '644'])
    expect(getMode(path.join(app, 'chrome-sandbox'))).toBe('700')
    expect(readlinkSync(path.join(staged, 'usr/bin/orrery'))).toBe('/opt/orrery/orrery')
    // Without maintainer scripts, an upgrade or a removal cannot touch the user's data.
    expect(readdirSync(path.join(staged, 'DEBIAN'))).toEqual(['control'])
    expect(readStaged('DEBIAN/control')).toMatch(/^Depends: .*libgtk-3-0t64 \| libgtk-3-0, /m)
    const [{ mimeType }] = configuration.fileAssociations
    const { desktopName } = JSON.parse(readRepositoryFile('package.json'))
    expect(readStaged(`usr/share/applications/${desktopName}`)).toContain(`MimeType=${mimeType};`)
    expect(readStaged('usr/share/mime/packages/orrery.xml')).toContain(`type="${mimeType}"`)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})

test.runIf(requiresLinux())('a missing tool is reported before the build', () => {
  const args = ['scripts/packaging/package.mjs', '--format', 'deb', '--no-verdicts']
  const options = { cwd: repositoryRoot, env: { PATH: '/nowhere' }, encoding: 'utf8' } as const
  expect(spawnSync(process.execPath, args, options)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('needs dpkg-deb'),
  })
})

test('the release page lists each file with its platform and checksum', () => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-release-'))
  try {
    for (const name of ['orrery_0.1.0_amd64.deb', 'orrery-0.1.0.tgz', 'builder-debug.yml']) {
      writeFileSync(path.join(folder, name), 'abc')
    }
    const sums = writeReleasePage(folder)
    const abcChecksum = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad'
    expect(sums).toBe(`${abcChecksum}  orrery-0.1.0.tgz\n${abcChecksum}  orrery_0.1.0_amd64.deb\n`)
    const page = readFileSync(path.join(folder, 'release.md'), 'utf8')
    expect(page).toContain(sums)
    expect(page).toMatch(/\| `orrery_0\.1\.0_amd64\.deb` \| Debian .* \| 1 MB \|/)
    expect(page).not.toContain('builder-debug')
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})
