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

/**
 * Code can pass a name through a variable, so any quoted name counts. With `amqplib`, that string
 * can be a routing key, whereas the trace and the crash points use the name of the exchange.
 */
export function usesName(files: LabFileMap, name: string): boolean {
  const code = joinServiceCode(files)
  const isQuoted = code.includes(`'${name}'`) && !code.includes("from 'amqplib'")
  return isQuoted || listDeclaredNames(files).includes(name)
}
