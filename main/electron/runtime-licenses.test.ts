import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createSuiteFolder } from '../../tests/support/temporary-files.ts'
import { readElectronLicenses } from './runtime-licenses.ts'

const folder = createSuiteFolder('orrery-runtime-licenses-')

test("reads Electron's license and converts Chromium's credits to text", async () => {
  expect(await readElectronLicenses([folder])).toEqual([])
  writeFileSync(path.join(folder, 'LICENSE.electron.txt'), 'MIT')
  writeFileSync(
    path.join(folder, 'LICENSES.chromium.html'),
    '<span class="title">zlib</span>\n<span>homepage</span><pre>&quot;as is&quot;\n&lt;a&gt;</pre>',
  )
  expect(await readElectronLicenses([folder])).toEqual([
    { name: 'Electron', text: 'MIT' },
    { name: 'zlib', text: '"as is"\n<a>' },
  ])
})
