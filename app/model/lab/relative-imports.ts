/** Finds the files that service code imports and that `lab.ts` declares, without compiling them. */

export interface RelativeImport {
  /** The path of the imported file, relative to the folder of the services. */
  readonly target: string
  readonly isTypeOnly: boolean
}

/** A JavaScript file has a `.ts` name inside a lab, so every file of a run has one extension. */
export const toLabFileName = (file: string): string => file.replace(/\.[cm]?[jt]s$/, '.ts')

/** Lists the files that a relative specifier can mean, in order of precedence. */
export function listImportTargets(importer: string, specifier: string): string[] {
  const parts = importer.split('/').slice(0, -1)
  for (const part of specifier.replace(/\.[cm]?[jt]s$/, '').split('/')) {
    if (part === '..' && (parts.at(-1) ?? '..') !== '..') parts.pop()
    else if (part !== '.' && part !== '') parts.push(part)
  }
  const stem = parts.join('/')
  if (stem.endsWith('.json')) return [stem]
  // `bank_pb.ts` is generated from `bank.proto`.
  if (stem.endsWith('_pb')) return [`${stem}.ts`, stem.replace(/_pb$/, '.proto')]
  return [`${stem}.ts`, [...parts, 'index.ts'].join('/')]
}

/**
 * Lists the relative imports of a file. It matches text instead of parsing it, so that a file with
 * a syntax error reaches the compiler together with its modules.
 */
export function listRelativeImports(file: string, text: string): RelativeImport[] {
  const pattern = /(\b(?:import|export)\s+type\s[^'"=;]*)?['"`](\.\.?(?:\/[^'"`\n]*)?)['"`]/g
  return [...text.matchAll(pattern)].flatMap(([, typeKeyword, specifier]) =>
    listImportTargets(file, specifier!).map((target) => ({
      target,
      isTypeOnly: typeKeyword !== undefined,
    })),
  )
}

/** Searches the text of `lab.ts`, which cannot be evaluated before the lab has been read. */
export function declaresService(definition: string, file: string): boolean {
  const name = /^([\w-]+)(@.*)?\.ts$/.exec(file)?.[1]
  if (name === undefined) return false
  return new RegExp(
    String.raw`(?<![\w-])${name}(?![\w-]|['"]?:\s*\{\s*component\b)['"]?\s*[:,}\]]`,
  ).test(definition)
}
