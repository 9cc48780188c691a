/** Enforces the coding conventions that the rules in `biome.json` do not cover. */
import path from 'node:path'
import { expect, test } from 'vitest'
import {
  getLineAtPosition,
  listRepositoryFiles,
  parseRepositoryFile,
  readRepositoryFile,
  repositorySourceFiles,
  walkSyntaxTree,
} from '../support/source-files.ts'

/** Applies a rule to the files and returns its findings as `file:line description`. */
function collectFindings(
  files: readonly string[],
  rule: (file: string, text: string) => Iterable<readonly [line: number, what: string]>,
): string[] {
  return files.flatMap((file) =>
    [...rule(file, readRepositoryFile(file))].map(([line, what]) => `${file}:${line} ${what}`),
  )
}

function* linesMatching(text: string, pattern: RegExp): Generator<[number, string]> {
  for (const [index, line] of text.split('\n').entries()) {
    if (pattern.test(line)) yield [index + 1, line.trim().slice(0, 80)]
  }
}

test('lines are at most 100 characters wide', () => {
  const files = [...repositorySourceFiles, ...listRepositoryFiles('.css')]
  const wide = collectFindings(files, function* (file, text) {
    const lines = text.split('\n')
    const long = lines.flatMap((line, index) => ([...line].length > 100 ? [index + 1] : []))
    if (long.length === 0) return
    const unbreakable = file.endsWith('.css') ? new Set() : findUnbreakableLines(file, text)
    for (const line of long) {
      if (!unbreakable.has(line)) yield [line, `${[...lines[line - 1]!].length} characters`]
    }
  })
  expect(wide).toEqual([])
})

/** Returns the lines that contain a long string or regular expression, which cannot be wrapped. */
function findUnbreakableLines(file: string, text: string): ReadonlySet<number> {
  const unbreakable = new Set<number>()
  for (const node of walkSyntaxTree(parseRepositoryFile(file, text).program)) {
    if (!/^(Literal|TemplateLiteral|JSXText)$/.test(node.type) || node.end - node.start < 40)
      continue
    const last = getLineAtPosition(text, node.end)
    for (let line = getLineAtPosition(text, node.start); line <= last; line++) unbreakable.add(line)
  }
  return unbreakable
}

test('no placeholder comments or skipped tests remain', () => {
  // The markers are split so that this file does not match them.
  const markers = [
    ['TO', 'DO'],
    ['FIX', 'ME'],
    ['XX', 'X\\b'],
    ['coming ', 'soon'],
    ['not ', 'implemented'],
  ].map((pieces) => pieces.join(''))
  // A test can be skipped only under a negated condition, such as a missing program.
  const calls = ['skip', 'todo', 'fails'].map(
    (modifier) => `\\b(test|it|describe)\\.${modifier}\\b(?!\\(!)`,
  )
  const pattern = new RegExp([...markers.map((marker) => `\\b${marker}`), ...calls].join('|'))
  const files = [...repositorySourceFiles, ...listRepositoryFiles('.md', '.css', '.html')]
  expect(collectFindings(files, (_file, text) => linesMatching(text, pattern))).toEqual([])
})

test('no file contains a machine-specific path', () => {
  const pattern = new RegExp(
    ['/wor', 'k/|(?<![\\w.])/ho', 'me/\\w|/Use', 'rs/\\w|\\bC:\\\\Use', 'rs'].join(''),
  )
  const files = [
    ...repositorySourceFiles,
    ...listRepositoryFiles('.md', '.json', '.css', '.html', '.yml'),
  ]
  expect(collectFindings(files, (_file, text) => linesMatching(text, pattern))).toEqual([])
})

test('no file or folder has a generic name', () => {
  const genericName = /^(index|utils?|helpers?|common|misc|shared|stuff)$/
  const violations = repositorySourceFiles.filter((file) => {
    return file.split('/').some((part) => genericName.test(path.basename(part, path.extname(part))))
  })
  expect(violations).toEqual([])
})

/** Style sheets load with their screens and stay, so one would change the screen of another. */
test('a class is styled on its own in only one folder', () => {
  const sheets = listRepositoryFiles('.css').filter((file) => file.startsWith('renderer/'))
  const owners = new Map<string, Set<string>>()
  for (const file of sheets.filter((name) => !name.startsWith('renderer/base/'))) {
    const owner = file.split('/').slice(0, 3).join('/')
    for (const [name] of readRepositoryFile(file).matchAll(/^\.[\w-]+(?= \{| :is\(|,)/gm))
      owners.set(name, (owners.get(name) ?? new Set()).add(owner))
  }
  expect([...owners].filter(([, folders]) => folders.size > 1)).toEqual([])
})
