/** Verifies that the third-party notices cover everything that the library bundles contain. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import {
  bundledPackages,
  getNpmPackageName,
  supportPackages,
} from '../../app/model/sdk/libraries.ts'
import { appendLicenses, formatBundleLicenses } from '../../scripts/build/licenses.mjs'
import { repositoryRoot } from '../support/source-files.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'

const folder = createSuiteFolder('orrery-licenses-')
let sections: { name: string; text: string }[]

beforeAll(() => {
  const file = path.join(folder, 'licenses.md')
  // The renderer's build lists zod, which services can also import.
  const zod = path.join(repositoryRoot, 'node_modules', 'zod', 'index.js')
  writeFileSync(file, `# Licenses\n${formatBundleLicenses(repositoryRoot, [zod])}`)
  appendLicenses(repositoryRoot, file)
  sections = readFileSync(file, 'utf8')
    .split(/\n## (?=\S+ - \d)/)
    .map((text) => ({ name: text.split(' ')[0]!, text }))
})

const findSections = (name: string) => sections.filter((section) => section.name === name)

test('lists each bundled package once, with its license text', () => {
  const dependencies = ['ieee754', 'is-network-error', 'luxon', 'postgres-array', 'yocto-queue']
  const names = [...bundledPackages, ...supportPackages].map(getNpmPackageName)
  for (const name of [
    ...names,
    ...dependencies,
    'wasmoon-lua5.1',
    'Lua',
    '@electric-sql/pglite-age',
  ]) {
    const texts = findSections(name).map(({ text }) => text)
    expect(texts, name).toEqual([expect.stringMatching(/permission|redistribution/i)])
  }
})

test('omits a dependency that contributes no code to a bundle', () => {
  expect(findSections('type-fest')).toEqual([])
})

test('finds the license of a package that has no license file', () => {
  expect(findSections('pg-types')[0]!.text).toContain('Copyright (c) 2014 Brian M. Carlson')
  expect(findSections('drizzle-orm')[0]!.text).toContain('Version 2.0, January 2004')
})
