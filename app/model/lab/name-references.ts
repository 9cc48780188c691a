/** Finds and updates the places where a lab's files refer to a service, scenario, or module. */
import type { LabFileMap } from './lab-files.ts'
import { listImportTargets } from './relative-imports.ts'
import {
  getStringContent,
  replaceRanges,
  type SourceToken,
  tokenizeSource,
} from './source-tokens.ts'

export interface LabFileLine {
  /** The path within the lab folder. */
  readonly path: string
  readonly line: number
}

/** The SDK functions whose first argument is always a service or one of its instances. */
const targetFunctionPattern =
  /^(?:call|calls|instances|table|crash|restart|pause|slow|partition|drop|duplicate|delay|deliver|overtake)$/
/** The options in `lab.ts` that name a service. */
const targetOptionPattern = /^(?:to|from|target|peer)$/

function isTargetPosition(tokens: readonly SourceToken[], index: number, path: string): boolean {
  const [name = '', punctuation] = tokens
    .slice(Math.max(0, index - 2), index)
    .map(({ text }) => text)
  if (punctuation === '(') return targetFunctionPattern.test(name)
  return path === 'lab.ts' && punctuation === ':' && targetOptionPattern.test(name)
}

/** Renames a service in the strings that are known to name one, such as `call('shop', …)`. */
export function renameServiceReferences(
  path: string,
  source: string,
  name: string,
  newName: string,
): string {
  const tokens = tokenizeSource(source) ?? []
  const pattern = new RegExp(`^(['"\`](?:database/)?)${name}(?=['"\`#])`)
  const replacements = tokens.flatMap((token, index) =>
    pattern.test(token.text) && isTargetPosition(tokens, index, path)
      ? [{ ...token, text: token.text.replace(pattern, `$1${newName}`) }]
      : [],
  )
  return replaceRanges(source, replacements)
}

/** The events whose target is a service or an instance. */
const serviceEvents =
  'launch|drain|stop|crash|restart|(?:un)?pause|(?:un)?slow|skew|partition|heal|start|commitOffset|assign|commit'

/**
 * Renames a service in a lesson or in cards: in code spans, event links, table lines, and the file
 * names of excerpts. Prose stays as it is, because it can use the word in another sense.
 */
export function renameServiceInMarkdown(source: string, name: string, newName: string): string {
  const contexts: readonly [before: string, after: string][] = [
    ['(?<!`)`(?:[\\w-]+/)?', '(?:#\\d+|(?:@[\\w-]+)?\\.ts)?`(?!`)'],
    [`@(?:[^\\s)"]*/)?(?:${serviceEvents}):(?:database/)?`, '[#,\\s)"]'],
    ['@(?:[^\\s)"]*/)?(?:call|answer|status):', '\\.'],
    ['^\\{.*\\bservice="', '[#"]'],
    ['^```.*\\bfile="(?:[\\w-]+/)?', '(?:@[\\w-]+)?\\.ts"'],
  ]
  return contexts.reduce(
    (text, [before, after]) =>
      text.replace(
        new RegExp(`(${before})${name}(?=${after})`, 'gm'),
        (_, start) => start + newName,
      ),
    source,
  )
}

/** Resolves a relative import to a path within `services/` or a variant's folder. */
function resolveImport(importer: string, specifier: string): string {
  return listImportTargets(importer.slice(importer.indexOf('/') + 1), specifier)[0]!
}

function formatImport(importer: string, module: string): string {
  const from = importer.split('/').slice(1, -1)
  const to = module.split('/')
  while (from.length > 0 && from[0] === to[0]) {
    from.shift()
    to.shift()
  }
  return `${'../'.repeat(from.length) || './'}${to.join('/')}`
}

function listRelativeImports(
  path: string,
  source: string,
): { token: SourceToken; module: string }[] {
  const tokens = tokenizeSource(source) ?? []
  return tokens.flatMap((token, index) => {
    const specifier = getStringContent(token) ?? ''
    const isImport = /^(?:from|import)$/.test(tokens[index - 1]?.text ?? '')
    return isImport && specifier.startsWith('.')
      ? [{ token, module: resolveImport(path, specifier) }]
      : []
  })
}

/** Updates the imports of a file after a module has moved. The file can be that module itself. */
export function updateModuleImports(
  { path, newPath }: { path: string; newPath: string },
  source: string,
  module: string,
  newModule: string,
): string {
  const replacements = listRelativeImports(path, source).flatMap(({ token, module: imported }) => {
    if (imported !== module && path === newPath) return []
    const specifier = formatImport(newPath, imported === module ? newModule : imported)
    return [{ start: token.start + 1, end: token.end - 1, text: specifier }]
  })
  return replaceRanges(source, replacements)
}

const getLine = (source: string, at: number): number => source.slice(0, at).split('\n').length

export function findModuleImports(files: LabFileMap, module: string): LabFileLine[] {
  return Object.entries(files).flatMap(([path, source]) =>
    (path.endsWith('.ts') && path.includes('/') ? listRelativeImports(path, source) : [])
      .filter((found) => found.module === module)
      .map(({ token }) => ({ path, line: getLine(source, token.start) })),
  )
}

/**
 * Lists the lines that use a name as an identifier: in a string without spaces, or in an event link
 * or a run block of the lesson or the cards. Prose that merely contains the word is ignored.
 */
export function findNameReferences(files: LabFileMap, name: string): LabFileLine[] {
  const escaped = name.replace(/[^\w-]/g, '\\$&')
  const word = new RegExp(`(?<![\\w-])${escaped}(?![\\w-])`)
  const findLines = (path: string, source: string): number[] => {
    if (path.endsWith('.md')) {
      return [...source.matchAll(/\(@[^)\s]*|^\{.*\}$/gm)]
        .filter(([text]) => word.test(text))
        .map(({ index }) => getLine(source, index))
    }
    return ((path.endsWith('.ts') && tokenizeSource(source)) || [])
      .filter((token) => {
        const content = getStringContent(token)
        return content !== null && !/\s|^\./.test(content) && word.test(content)
      })
      .map(({ start }) => getLine(source, start))
  }
  return Object.entries(files).flatMap(([path, source]) =>
    [...new Set(findLines(path, source))].map((line) => ({ path, line })),
  )
}
