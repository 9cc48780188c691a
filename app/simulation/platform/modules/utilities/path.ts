/** Implements the common functions of `node:path` for POSIX. The working directory is `/`. */
import { createNodeArgumentTypeError } from '../../globals/node-errors.ts'
import { copyFunctions } from '../copy-functions.ts'
import { createUnsupportedExports } from '../unsupported-api-errors.ts'

function checkPath(path: unknown): string {
  if (typeof path !== 'string') throw createNodeArgumentTypeError('path', 'of type string', path)
  return path
}

function basename(path: string, suffix = ''): string {
  const name = checkPath(path).replace(/\/+$/, '').replace(/.*\//s, '')
  if (path === suffix) return ''
  return name !== suffix && name.endsWith(suffix)
    ? name.slice(0, name.length - suffix.length)
    : name
}

function dirname(path: string): string {
  const end = checkPath(path).replace(/\/+$/, '').lastIndexOf('/')
  if (end <= 0) return isAbsolute(path) ? '/' : '.'
  return end === 1 && isAbsolute(path) ? '//' : path.slice(0, end)
}

const isAbsolute = (path: string): boolean => checkPath(path).startsWith('/')

function extname(path: string): string {
  const name = basename(path)
  const dot = name.lastIndexOf('.')
  return dot <= 0 || name === '..' ? '' : name.slice(dot)
}

function normalize(path: string): string {
  const root = isAbsolute(path) ? '/' : ''
  const segments: string[] = []
  for (const segment of path.split('/')) {
    if (segment === '..' && (root !== '' || (segments.at(-1) ?? '..') !== '..')) segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  }
  const result = root + segments.join('/') || '.'
  return path.endsWith('/') && result !== '/' ? `${result}/` : result
}

function resolveSegments(...paths: string[]): string[] {
  const start = Math.max(0, paths.findLastIndex(isAbsolute))
  return normalize(`/${paths.slice(start).join('/')}`)
    .split('/')
    .filter(Boolean)
}

function relative(from: string, to: string): string {
  const source = resolveSegments(from)
  const target = resolveSegments(to)
  let common = 0
  while (common < source.length && source[common] === target[common]) common++
  return [...source.slice(common).fill('..'), ...target.slice(common)].join('/')
}

export function createPathModule() {
  const functions = copyFunctions({
    dirname,
    normalize,
    join: (...paths: string[]): string => normalize(paths.map(checkPath).filter(Boolean).join('/')),
    basename,
    extname,
    isAbsolute,
    relative,
    resolve: (...paths: string[]): string => `/${resolveSegments(...paths).join('/')}`,
  })
  const advice = 'Use `dirname`, `basename`, `extname`, or `join`'
  const unsupported = createUnsupportedExports('path', ['parse', 'format', 'matchesGlob'], advice)
  const posix = { ...unsupported, ...functions, sep: '/', delimiter: ':' }
  return { ...posix, posix }
}
