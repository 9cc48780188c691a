import { typescript } from 'monaco-editor/languages/features/typescript/lib/typescriptServices'

/** Finds the imports and file references in source text without parsing it. */
export function scanImports(text: string): ReturnType<typeof typescript.preProcessFile> {
  // TypeScript's scanner misses `export * as name from`, so `as name` is replaced with spaces.
  const alias = /(?<=\bexport\s+(?:type\s+)?\*\s*)as\s+[\w$]+/g
  return typescript.preProcessFile(text.replace(alias, (match) => ' '.repeat(match.length)))
}
