/** Finds the names that a lab's services give to their tables, methods, messages, and metrics. */
import { isServiceCode, type LabFileMap } from '../../model/lab/lab-files.ts'

const declarations = [
  /\bcreate (?:table|view|materialized view) (?:if not exists )?(\w+)/gi,
  /\b([a-z_]+) (?:text|int|integer|bigint|boolean|jsonb|numeric|timestamptz|uuid)\b/g,
  /\b(?:handle|publish|subscribe|consume|metric\.\w+)\(\s*'([^']+)'/g,
]

const joinServiceCode = (files: LabFileMap): string =>
  Object.entries(files)
    .flatMap(([path, text]) => (isServiceCode(path) ? text : []))
    .join('\n')

export function listDeclaredNames(files: LabFileMap): string[] {
  const code = joinServiceCode(files)
  return declarations.flatMap((pattern) => [...code.matchAll(pattern)].map((match) => match[1]!))
}

export function containsName(text: string, name: string): boolean {
  const escaped = name.replace(/[^\w]/g, '\\$&')
  return new RegExp(String.raw`(?<!\w)${escaped}(?!\w)`).test(text)
}

/** A real client receives a name as a string in any position, so every quoted name counts. */
export function usesName(files: LabFileMap, name: string): boolean {
  return listDeclaredNames(files).includes(name) || joinServiceCode(files).includes(`'${name}'`)
}
