/** The parts of `node:path` that bundled packages use. The working directory is `/`. */
import { createNodeArgumentTypeError } from '../../globals/node-errors.ts'
import { copyFunctions } from '../copy-functions.ts'

function checkPath(path: unknown): string {
  if (typeof path !== 'string') throw createNodeArgumentTypeError('path', 'of type string', path)
  return path
}

const basename = (path: string): string => checkPath(path).replace(/\/+$/, '').replace(/.*\//s, '')
const isAbsolute = (path: string): boolean => checkPath(path).startsWith('/')

function extname(path: string): string {
  const name = basename(path)
  const dot = name.lastIndexOf('.')
  return dot <= 0 || name === '..' ? '' : name.slice(dot)
}

function resolveSegments(...paths: string[]): string[] {
  const segments: string[] = []
  const start = Math.max(0, paths.findLastIndex(isAbsolute))
  for (const segment of paths.slice(start).join('/').split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  }
  return segments
}

function relative(from: string, to: string): string {
  const source = resolveSegments(from)
  const target = resolveSegments(to)
  let common = 0
  while (common < source.length && source[common] === target[common]) common++
  return [...source.slice(common).fill('..'), ...target.slice(common)].join('/')
}

export const createPathModule = () =>
  copyFunctions({
    basename,
    extname,
    isAbsolute,
    relative,
    resolve: (...paths: string[]): string => `/${resolveSegments(...paths).join('/')}`,
  })
