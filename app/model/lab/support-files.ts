/**
 * The folder from which `lab.ts` and `checks.ts` can import. The labs that Orrery generates for
 * design challenges and from the templates for programs have it.
 */
export const labSupportFolder = '_support'

const supportFilePattern = new RegExp(String.raw`^${labSupportFolder}/[a-z][\w-]*\.ts$`, 'i')

/** Matches a support file that a lab's folder or a replay can have. */
export const isSupportFile = (path: string): boolean => supportFilePattern.test(path)

/** Returns the path to which a relative import in `importer` refers. */
export function resolveRelativePath(importer: string, specifier: string): string {
  const parts = importer.split('/').slice(0, -1)
  for (const part of specifier.split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '.') parts.push(part)
  }
  return parts.join('/')
}

/** Returns the support file to which an import refers, or null if it is not one. */
export function resolveSupportImport(importer: string, specifier: string): string | null {
  const path = specifier.startsWith('.') ? resolveRelativePath(importer, specifier) : ''
  return path.startsWith(`${labSupportFolder}/`) && path.endsWith('.ts') ? path : null
}
