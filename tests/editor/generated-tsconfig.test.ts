/** Runs `tsc` with the files that `orrery types` writes. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'
import { declarationFiles, tsconfigText } from '../../workers/cli/lab-folder/editor-types.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { languageSnippet } from './language-snippet.ts'

const olderConfig = tsconfigText.replace('ES2025', 'ES2024')

test.each([
  ['the generated tsconfig.json', tsconfigText],
  ['the `lib` of an earlier release', olderConfig],
])('accepts the language of Node.js 26 with %s', (_, config) => {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'orrery-types-'))
  const files = { ...declarationFiles, 'tsconfig.json': config, 'app.ts': languageSnippet }
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder.path, name)), { recursive: true })
    writeFileSync(path.join(folder.path, name), text)
  }
  const tsc = path.join(repositoryRoot, 'node_modules', 'typescript', 'bin', 'tsc')
  const result = spawnSync(process.execPath, [tsc, '-p', folder.path], { encoding: 'utf8' })
  expect(result).toMatchObject({ stdout: '', status: 0 })
})
