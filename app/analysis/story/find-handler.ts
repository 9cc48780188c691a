/** The trace has no line for a handler, so this module searches a service and its imports. */
import type { SourceLocation } from '../../model/trace/source-lines.ts'
import type { StoryRun } from './story-input.ts'

type ReadFile = StoryRun['readFile']

export function listImports(file: string, readFile: ReadFile): string[] {
  const matches = (readFile?.(file) ?? '').matchAll(
    /(?:from|import) (?<!import type .{0,500})['"](\.[^'"]+?)(?:\.[jt]s)?['"]/g,
  )
  return [...matches].map(([, specifier]) => {
    const path = file.split('/').slice(0, -1)
    for (const part of specifier!.split('/')) {
      if (part === '..') path.pop()
      else if (part !== '.') path.push(part)
    }
    return `${path.join('/')}.ts`
  })
}

/** Lists a file and everything that it imports, the nearest first. */
export function listProgramFiles(file: string, readFile: ReadFile): string[] {
  const files = new Set([file])
  for (const next of files) for (const name of listImports(next, readFile)) files.add(name)
  return [...files]
}

/** Matches a call of one of the functions, under its own name or under an alias. */
function createCallPattern(source: string, functions: string): RegExp {
  // The word boundary and the limits keep the search linear in a long word or line.
  const alias = `\\b(?:${functions}) as (\\w+)|\\b(\\w+) = (?:.{0,200}[?:] )?(?:${functions});?$`
  const aliases = [...source.matchAll(new RegExp(alias, 'gm'))].map((it) => it[1] ?? it[2])
  const callee = `(?<![\\w.])(?:${[functions, ...aliases].join('|')})`
  // amqplib's function is a method of the channel.
  const method = functions.includes('consume') ? '|\\.consume' : ''
  return new RegExp(`(?:${callee}${method})(?:<.{0,200}>)?\\((['"])?`)
}

/** `name` is a method, a route, a topic, or a queue. */
export function findHandler(
  serviceFile: string,
  kind: 'call' | 'delivery',
  name: string,
  readFile: ReadFile,
): SourceLocation | null {
  const quoted = [name, name.replace(/^[A-Z]+ /, '')].flatMap((it) => [`'${it}'`, `"${it}"`])
  const lines = listProgramFiles(serviceFile, readFile).flatMap((file) => {
    const source = readFile?.(file) ?? ''
    const pattern = createCallPattern(
      source,
      kind === 'call' ? 'serve|handle' : 'subscribe|consume',
    )
    return source.split('\n').flatMap((text, at) => {
      if (/^\s*(\/\/|\/?\*)/.test(text)) return []
      const isNamed = quoted.some((part) => text.includes(part))
      return { file, line: at + 1, text, isNamed, call: pattern.exec(text) }
    })
  })
  const mentions = lines.filter(
    ({ file, text, isNamed }) =>
      isNamed &&
      file === serviceFile &&
      !/\b(call|publish|enqueue|queue|bind|exchange|(declare|assert|bind|sendTo)\w*)(<.{0,200}>)?\(/.test(
        text,
      ),
  )
  const computed = lines.filter(({ call }) => call && call[1] === undefined)
  const found =
    lines.find(({ isNamed, call }) => isNamed && call) ??
    // A service can pass the name and its handler to a router or to a wrapper in a module.
    mentions.find(({ text }) => kind === 'call' || /\([^(]*,|^\s*['"]/.test(text)) ??
    (computed.length === 1 ? computed[0] : computed.find(({ file }) => file === serviceFile))
  return found ? { file: found.file, line: found.line } : null
}
