/** Reads and parses the repository's source files for the convention tests. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync } from 'vite'

export const repositoryRoot = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..')

/** Generated and third-party folders. */
const ignoredFolders = new Set(['node_modules', 'out', 'dist', 'test-results', 'playwright-report'])

/** Returns the sorted, `/`-separated paths of the project files that end in one of `endings`. */
export function listRepositoryFiles(...endings: readonly string[]): readonly string[] {
  const found: string[] = []
  const walk = (folder: string) => {
    for (const entry of readdirSync(path.join(repositoryRoot, folder), { withFileTypes: true })) {
      const name = folder === '' ? entry.name : `${folder}/${entry.name}`
      if (entry.isDirectory()) {
        if (!entry.name.startsWith('.') && !ignoredFolders.has(entry.name)) walk(name)
      } else if (endings.some((ending) => entry.name.endsWith(ending))) found.push(name)
    }
  }
  walk('')
  return found.sort()
}

/** All source files that the convention tests check. */
export const repositorySourceFiles = listRepositoryFiles('.ts', '.tsx', '.mjs', '.cjs', '.js')

export function readRepositoryFile(file: string): string {
  return readFileSync(path.join(repositoryRoot, file), 'utf8')
}

/** The fields of a syntax tree node that these tests use. */
export interface SourceSyntaxNode {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [key: string]: unknown
}

/** Parses a file. Throws on a syntax error. */
export function parseRepositoryFile(file: string, text = readRepositoryFile(file)) {
  const { program, module, comments, errors } = parseSync(file, text)
  if (errors.length > 0) throw new Error(`${file}: ${errors[0]!.message}`)
  return { program: program as unknown as SourceSyntaxNode, module, comments, text }
}

/** Yields every node of a tree in preorder. */
export function* walkSyntaxTree(node: SourceSyntaxNode): Generator<SourceSyntaxNode> {
  yield node
  for (const value of Object.values(node)) {
    for (const child of Array.isArray(value) ? value : [value]) {
      if (isNode(child)) yield* walkSyntaxTree(child)
    }
  }
}

function isNode(value: unknown): value is SourceSyntaxNode {
  return (
    typeof value === 'object' &&
    value !== null &&
    typeof (value as SourceSyntaxNode).type === 'string'
  )
}

/** Returns the one-based line number of a position in a text. */
export function getLineAtPosition(text: string, position: number): number {
  return text.slice(0, position).split('\n').length
}
