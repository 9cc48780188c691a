import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { createTestFolder } from '../../../tests/support/temporary-files.ts'
import { formatProblemLine } from '../output/run-report.ts'
import { quoteShellArg } from '../shell-quoting.ts'
import { deriveLabId, normalizeFolderArgument } from './paths.ts'
import { readLabFolder } from './read-lab-folder.ts'

const labCode = "import { handle } from 'orrery'\n"
let root = ''
let folder = ''
beforeEach(() => {
  root = createTestFolder('orrery-folder-')
  folder = normalizeFolderArgument(path.join(root, 'My Café'))
})

function write(names: readonly string[], text: string | Uint8Array = labCode): void {
  for (const name of names) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    writeFileSync(path.join(folder, name), text)
  }
}

function read() {
  const warnings: string[] = []
  const lab = readLabFolder(folder, (line) => warnings.push(line.replace(`${folder}/`, '')))
  return { lab, names: Object.keys(lab.files), warnings }
}

test('reads services, modules, and variants, and silently skips the rest of a project', () => {
  const used = ['lab.ts', 'naive/api.ts', 'services/api.ts', 'services/lib/deep/retry.ts']
  write([...used, 'slow/lib/deep/retry.ts'], 'a\r\nb')
  write(['package.json', 'README.md', 'tsconfig.json', '.git/api.ts', 'node_modules/api.ts'])
  write(['src/api.ts', 'tests/api.ts', 'other/lab.ts', 'other/api.ts', 'web/page.ts', 'lab.js'])
  write(['api.d.ts', 'api.test.ts', 'api.js', 'api.ts.bak', '.api.ts'].map((n) => `services/${n}`))
  write(['services/README.md', 'services/node_modules/a/b.ts', 'services/__tests__/api.ts'])
  write(['vite.config.ts', 'check.ts'], 'export {}')
  const { lab, names, warnings } = read()
  expect(names).toEqual([...used, 'slow/lib/deep/retry.ts'])
  expect(warnings).toEqual([])
  expect(lab.id).toBe('my-cafe')
  expect(lab.files['lab.ts']).toBe('a\nb')
})

test('reports lab code that is misnamed or misplaced', () => {
  write(['lab.ts', 'services/order.ts', 'stock.ts', 'naive/ordr.ts', 'Fast/order.ts'])
  write(['services/lib/retryPolicy.ts', 'services/payments.js'])
  const { names, warnings } = read()
  expect(names).toEqual(['lab.ts', 'services/order.ts'])
  expect(warnings).toEqual([
    expect.stringMatching(/^stock.ts is ignored. Put services in services\//),
    expect.stringMatching(/^Fast is ignored. The name of a variant/),
    'naive/ordr.ts is ignored. To use it in a variant, rename it to order.ts.',
    expect.stringMatching(/^services\/lib\/retryPolicy.ts is ignored .* no service imports it/),
    expect.stringMatching(/^services\/payments.js is ignored because lab.ts does not declare it/),
  ])
})

test.each([
  [['services/api.ts'], /has no lab.ts/],
  [['Lab.ts', 'services/api.ts'], /Lab.ts is not read .* Rename it to lab.ts/],
  [['lab.ts', 'check.ts', 'services/api.ts'], /Rename it to checks.ts/],
  [['lab.ts', 'checks.js', 'services/api.ts'], /Rename it to checks.ts/],
  [['lab.ts/a.txt', 'services/api.ts'], /lab.ts because it is not a file/],
])('rejects a folder that contains only %j', (names, message) => {
  write(names)
  expect(read).toThrow(message)
})

test('rejects a file that is not UTF-8, and a services folder that is too large', () => {
  write(['lab.ts'])
  write(['services/api.ts'], Buffer.from('//\n// caf\xe9', 'latin1'))
  expect(read).toThrow('services/api.ts is not valid UTF-8. Line 2')
  write(Array.from({ length: 2_001 }, (_, i) => `services/data/${i}.json`))
  expect(read).toThrow('more than 2,000 files')
})

test('follows symlinks, except those that form a cycle', () => {
  write(['lab.ts', 'services/api.ts', '../common/retry.ts'])
  symlinkSync(path.join(root, 'common'), path.join(folder, 'services/lib'), 'junction')
  symlinkSync(folder, path.join(folder, 'services/up'), 'junction')
  symlinkSync(folder, path.join(root, 'link'), 'junction')
  expect(read().names).toEqual(['lab.ts', 'services/api.ts', 'services/lib/retry.ts'])
  expect(deriveLabId(path.join(root, 'link'))).toBe('my-cafe')
})

test('a problem names the file that supplies the code', () => {
  write(['lab.ts', 'services/a,b.ts', 'services/lib/retry.ts', 'naive/a.ts'])
  const { lab } = read()
  const format = (file: string, code = {}) => {
    const problem = { code: 'syntax', message: `${file}, line 3: no.`, file, line: 3 } as const
    return formatProblemLine(problem, { lab, variant: 'naive', code }).replace(folder, 'DIR')
  }
  expect(format('a.ts')).toBe('DIR/naive/a.ts:3: no.')
  expect(format('b.ts')).toBe('DIR/services/a,b.ts:3: no.')
  expect(format('lib/retry.ts')).toBe('DIR/services/lib/retry.ts:3: no.')
  expect(format('my-cafe/lab.ts')).toBe('DIR/lab.ts:3: no.')
  expect(format('a.ts', { 'a.ts': '' })).toBe('a.ts:3: no.')
})

test.each([
  ['.', '.'],
  ['./', '.'],
  ['lab.ts', '.'],
  ['..', '..'],
  ['/', '/'],
  ['shop', './shop'],
  ['-shop/', './-shop'],
  ['../shop/lab.ts', '../shop'],
  ['.\\designs\\shop\\', './designs/shop'],
])('the argument %s is the folder %s', (argument, expected) => {
  expect(normalizeFolderArgument(argument)).toBe(expected)
})

test("a path is quoted for the platform's shells", () => {
  expect(quoteShellArg("./Ann's shop", 'linux')).toBe("'./Ann'\\''s shop'")
  expect(quoteShellArg("./Ann's shop", 'win32')).toBe('"./Ann\'s shop"')
})
