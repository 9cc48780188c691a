/** Compares TypeScript without regard to its comments and formatting. */
import { parse } from '@babel/parser'
import type { File, Node } from '@babel/types'

/** Selects the elements of a list, such as an object's properties, that do not count as code. */
export type NodeFilter = (node: Node, ancestors: readonly Node[]) => boolean

/** `extra` holds the spelling of literals, parentheses, and trailing commas. */
const layoutKeys = new Set(['start', 'end', 'loc', 'extra', 'shorthand', 'raw'])

/** Returns null if the file has a syntax error. */
export function parseCode(source: string): File | null {
  try {
    return parse(source, { sourceType: 'module', plugins: ['typescript'], attachComment: false })
  } catch {
    return null
  }
}

/**
 * Returns a text that is the same for two files that differ only in comments, whitespace, quotes,
 * semicolons, trailing commas, redundant parentheses, the spelling of numbers, or the order of the
 * names in an import. The contents of strings, such as SQL, count as code. A file with a syntax
 * error is returned as it is, except for its line endings.
 *
 * Users' data folders contain hashes of this text, so it must not change.
 */
export function normalizeCode(source: string, isIgnored?: NodeFilter): string {
  const program = parseCode(source)?.program
  if (program === undefined) return source.replace(/\r\n/g, '\n')
  const ancestors: Node[] = []

  function print(value: unknown): string {
    if (Array.isArray(value)) return `[${printList(value)}]`
    if (typeof value !== 'object' || value === null) return JSON.stringify(value)
    const node = value as Node
    if (node.type === 'TSParenthesizedType') return print(node.typeAnnotation)
    ancestors.push(node)
    const fields = Object.entries(node)
      .filter(([key, field]) => !layoutKeys.has(key) && field !== undefined)
      .map(([key, field]) => `${key}:${key === 'key' ? printKey(node, field) : print(field)}`)
    ancestors.pop()
    return `{${fields.sort()}}`
  }

  /** A hole in an array literal is null. */
  function printList(nodes: readonly (Node | null)[]): string[] {
    const items = nodes
      .filter((node) => node?.type !== 'EmptyStatement' && !(node && isIgnored?.(node, ancestors)))
      .map(print)
    return ancestors.at(-1)?.type === 'ImportDeclaration' ? items.sort() : items
  }

  /** A formatter adds and removes the quotes around the name of a property. */
  function printKey(property: Node, key: Node): string {
    if ('computed' in property && property.computed) return print(key)
    if (key.type === 'Identifier') return print(key.name)
    return print(key.type === 'StringLiteral' ? key.value : key)
  }

  return print(program)
}

/** Returns whether two files differ only in comments and formatting, or are both missing. */
export function isSameCode(a: string | undefined, b: string | undefined): boolean {
  if (a === b) return true
  return a !== undefined && b !== undefined && normalizeCode(a) === normalizeCode(b)
}
