/** The house rules that a test can say. What it can't say is in the review of a change. */
import path from 'node:path'
import { expect, test } from 'vitest'
import {
  filesEnding,
  lineAt,
  nodesOf,
  parsed,
  sourceFiles,
  textOf,
} from '../support/source-files.ts'

const isTest = (file: string) => /\.test\.tsx?$/.test(file)
const programs = sourceFiles.filter((file) => !isTest(file))
const typed = programs.filter((file) => /\.tsx?$/.test(file))

/** Findings as `file:line what`, over some files. */
function findings(
  files: readonly string[],
  look: (file: string, text: string) => Iterable<readonly [line: number, what: string]>,
): string[] {
  return files.flatMap((file) =>
    [...look(file, textOf(file))].map(([line, what]) => `${file}:${line} ${what}`),
  )
}

function* linesMatching(text: string, pattern: RegExp): Generator<[number, string]> {
  for (const [index, line] of text.split('\n').entries()) {
    if (pattern.test(line)) yield [index + 1, line.trim().slice(0, 80)]
  }
}

test('tidy: lines are at most 100 characters wide', () => {
  const files = [...sourceFiles, ...filesEnding('.css')]
  const wide = findings(files, function* (file, text) {
    const lines = text.split('\n')
    const long = lines.flatMap((line, index) => ([...line].length > 100 ? [index + 1] : []))
    if (long.length === 0) return
    const held = file.endsWith('.css') ? new Set() : linesHeldTogether(file, text)
    for (const line of long) {
      if (!held.has(line)) yield [line, `${[...lines[line - 1]!].length} characters`]
    }
  })
  expect(wide).toEqual([])
})

/** Lines that a long text or pattern makes wide, which nothing could break. */
function linesHeldTogether(file: string, text: string): ReadonlySet<number> {
  const held = new Set<number>()
  for (const node of nodesOf(parsed(file, text).program)) {
    if (!/^(Literal|TemplateLiteral|JSXText)$/.test(node.type) || node.end - node.start < 40)
      continue
    const last = lineAt(text, node.end)
    for (let line = lineAt(text, node.start); line <= last; line++) held.add(line)
  }
  return held
}

test('tidy: default exports only where a tool or a lab needs them', () => {
  const allowed =
    /(^|\/)(\w+\.)*config\.ts$|^(patterns|tests\/fixtures)\/[^/]+\/(lab|checks|exercises)\.ts$/
  const files = programs.filter((file) => !allowed.test(file))
  const wrong = findings(files, function* (file, text) {
    for (const { entries, start } of parsed(file, text).module.staticExports) {
      if (entries.some((entry) => entry.exportName.kind === 'Default')) {
        yield [lineAt(text, start), 'a default export']
      }
    }
  })
  expect(wrong).toEqual([])
})

test('tidy: nothing is left to do, skipped, or promised', () => {
  // Written in pieces, so that this file does not find itself.
  const words = [
    ['TO', 'DO'],
    ['FIX', 'ME'],
    ['XX', 'X\\b'],
    ['coming ', 'soon'],
    ['not ', 'implemented'],
  ].map((pieces) => pieces.join(''))
  const calls = ['only', 'skip', 'todo', 'fails'].map((it) => `\\b(test|it|describe)\\.${it}\\(`)
  const pattern = new RegExp([...words.map((word) => `\\b${word}`), ...calls].join('|'))
  const files = [...sourceFiles, ...filesEnding('.md', '.css', '.html')]
  expect(findings(files, (_file, text) => linesMatching(text, pattern))).toEqual([])
})

test('tidy: nothing names a machine or its folders', () => {
  const pattern = new RegExp(
    ['/wor', 'k/|/ho', 'me/\\w|/Use', 'rs/\\w|\\bC:\\\\Use', 'rs'].join(''),
  )
  const files = [...sourceFiles, ...filesEnding('.md', '.json', '.css', '.html', '.yml')]
  expect(findings(files, (_file, text) => linesMatching(text, pattern))).toEqual([])
})

test('tidy: a name says the thing', () => {
  const nothing = /^(index|utils?|helpers?|common|misc|shared|stuff)$/
  const wrong = sourceFiles.filter((file) => {
    return file.split('/').some((part) => nothing.test(path.basename(part, path.extname(part))))
  })
  expect(wrong).toEqual([])
})

test('tidy: imports of our own files name them in full', () => {
  const wrong = findings(typed, function* (file, text) {
    for (const { moduleRequest, start } of parsed(file, text).module.staticImports) {
      const { value } = moduleRequest
      if (value.startsWith('.') && !/\.(ts|tsx|mjs|json|css)(\?\w+)?$/.test(value)) {
        yield [lineAt(text, start), `imports '${value}' without its ending`]
      }
    }
  })
  expect(wrong).toEqual([])
})

test('tidy: `any` is only where the SDK declares it', () => {
  const files = typed.filter((file) => !/^app\/sdk\/\w+\.d\.ts$/.test(file))
  const wrong = findings(files, function* (file, text) {
    for (const node of nodesOf(parsed(file, text).program)) {
      if (node.type === 'TSAnyKeyword') yield [lineAt(text, node.start), 'any']
    }
  })
  expect(wrong).toEqual([])
})
