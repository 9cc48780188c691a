import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createTestFolder } from '../tests/support/temporary-files.ts'
import { findStaticAsset, indexStaticAssets, securityHeaders } from './static-assets.ts'

test('lets the browser cache content-hashed assets but not the page', () => {
  const root = createTestFolder('orrery-assets-')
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
