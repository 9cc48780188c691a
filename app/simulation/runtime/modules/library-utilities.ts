/** The parts of Node.js's utility modules that bundled packages use. */
import { installedGlobals } from '../globals/installed-globals.ts'
import { formatLogArgs, formatNestedLogValue } from '../sdk/format-log-value.ts'

type Task = (...args: unknown[]) => unknown

function format(template: unknown, ...args: unknown[]): string {
  if (typeof template !== 'string') return formatLogArgs([template, ...args])
  const text = template.replace(/%[sdj%]/g, (placeholder) => {
    if (placeholder === '%%') return '%'
    if (args.length === 0) return placeholder
    const value = args.shift()
    if (placeholder === '%j') return JSON.stringify(value)
    return String(placeholder === '%d' ? Number(value) : value)
  })
  return args.length === 0 ? text : formatLogArgs([text, ...args])
}

export function createUtilModule(): object {
  return {
    format,
    inspect: formatNestedLogValue,
    inherits: (child: Task, parent: Task): void =>
      Object.setPrototypeOf(child.prototype, parent.prototype),
    promisify: (task: Task) =>
      function (this: unknown, ...args: unknown[]): Promise<unknown> {
        return new Promise((resolve, reject) => {
          task.call(this, ...args, (error: unknown, value: unknown) =>
            error ? reject(error) : resolve(value),
          )
        })
      },
  }
}

/** The legacy parser of `node:url`, for the target of an HTTP request. */
function parseRequestTarget(href: string): object {
  const [, pathname = '', search = null] = /^([^?#]*)(\?[^#]*)?/.exec(href)!
  return {
    href,
    pathname,
    search,
    query: search?.slice(1) ?? null,
    path: pathname + (search ?? ''),
  }
}

export const createUrlModule = (): object => ({
  URL: installedGlobals.URL,
  parse: parseRequestTarget,
})

export const isIP = (host = ''): number =>
  /^\d+(\.\d+){3}$/.test(host) ? 4 : /^[\da-f.]*:[\da-f.]*:[\da-f:.]*$/i.test(host) ? 6 : 0

/** Express uses paths for the extensions of media types and for its default folders. */
export function createPathModule(): object {
  const basename = (path: string): string => path.replace(/\/+$/, '').replace(/.*\//s, '')
  return {
    basename,
    extname: (path: string): string => /(?<=.)\.[^.]*$/s.exec(basename(path))?.[0] ?? '',
    isAbsolute: (path: string): boolean => path.startsWith('/'),
    resolve: (...parts: string[]): string => `/${parts.join('/')}`.replace(/\/+/g, '/'),
  }
}

function decodeOrKeep(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

export function createQueryStringModule(): object {
  return {
    unescape: decodeOrKeep,
    /** A name that occurs several times has an array of values. */
    parse(query: string): Record<string, string | string[]> {
      const values: Record<string, string | string[]> = Object.create(null)
      for (const pair of query.replaceAll('+', ' ').split('&').filter(Boolean)) {
        const [name = '', value = ''] = pair.split(/=(.*)/s, 2).map(decodeOrKeep)
        values[name] = name in values ? [values[name]!, value].flat() : value
      }
      return values
    },
  }
}
