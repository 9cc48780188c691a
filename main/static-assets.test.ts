import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findStaticAsset, indexStaticAssets, securityHeaders } from './static-assets.ts'

test('lets the browser cache content-hashed assets but not the page', () => {
  const root = mkdtempSync(path.join(os.tmpdir(), 'orrery-assets-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  mkdirSync(path.join(root, 'assets'))
  for (const file of ['index.html', 'licenses.md', 'assets/index-Ab12.js']) {
    writeFileSync(path.join(root, file), '')
  }
  const assets = indexStaticAssets(root, () => 'dark')
  const getCacheControl = (url: string) =>
    ({ ...securityHeaders, ...findStaticAsset(assets, url)?.headers })['Cache-Control']
  expect(['', 'licenses.md'].map(getCacheControl)).toEqual(['no-store', 'no-store'])
  expect(getCacheControl('assets/index-Ab12.js')).toBe('private, max-age=31536000, immutable')
})
