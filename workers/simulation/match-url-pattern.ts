/** Implements the host function `urlPattern`. */
import { URLPattern } from 'node:url'
import { urlPatternPartNames } from '../../app/simulation/platform/globals/host-functions.ts'

const maxCachedPatterns = 1_000
/** Compiling a pattern takes much longer than matching it. */
const patterns = new Map<string, URLPattern>()

function compile(argumentsJson: string): URLPattern {
  if (patterns.size >= maxCachedPatterns) patterns.clear()
  if (!patterns.has(argumentsJson))
    patterns.set(argumentsJson, Reflect.construct(URLPattern, JSON.parse(argumentsJson)))
  return patterns.get(argumentsJson)!
}

function describe(pattern: URLPattern): object {
  const names = [...urlPatternPartNames, 'hasRegExpGroups'] as const
  return Object.fromEntries(names.map((name) => [name, pattern[name]]))
}

export function matchUrlPattern(argumentsJson: string, inputJson?: string): string {
  try {
    const pattern = compile(argumentsJson)
    const value =
      inputJson === undefined
        ? describe(pattern)
        : Reflect.apply(pattern.exec, pattern, JSON.parse(inputJson))
    return JSON.stringify({ value }, (_, item) => item ?? null)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    return JSON.stringify({ error: { code, message } })
  }
}
