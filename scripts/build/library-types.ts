/**
 * Collects the type declarations of the packages that services can import, and provides them to
 * the editor's TypeScript worker as one lazily loaded chunk per package.
 */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { typescript } from 'monaco-editor/languages/features/typescript/lib/typescriptServices'
import type { Plugin } from 'vite'
import {
  type BundledPackage,
  bundledPackages,
  listPackageSpecifiers,
} from '../../app/model/sdk/libraries.ts'
import type { LibraryTypes } from '../../renderer/panes/editor/typescript/library-types.ts'
import { scanImports } from '../../renderer/panes/editor/typescript/scan-imports.ts'

/** `@hono/node-server` is absent because `app/model/sdk/node.d.ts` declares it. */
export const typedPackages: readonly BundledPackage[] = [...bundledPackages, { name: 'pg' }]

/** These names refer to Node.js modules, even though npm packages with the same names exist. */
const nodeModuleNames = /^(?:node:|(?:buffer|events)$)/

const resolutionOptions = {
  module: typescript.ModuleKind.ESNext,
  moduleResolution: typescript.ModuleResolutionKind.Bundler,
  preserveSymlinks: true,
}
const resolutionHost = {
  fileExists: existsSync,
  readFile: (file: string) => readFileSync(file, 'utf8'),
}

/** Without this cache, TypeScript would parse a `package.json` file again for every import. */
const resolutionCache = typescript.createModuleResolutionCache(
  '/',
  (file) => file,
  resolutionOptions,
)

function resolveDeclarationFile(specifier: string, importer: string): string | undefined {
  if (nodeModuleNames.test(specifier)) return undefined
  const { resolvedModule } = typescript.resolveModuleName(
    specifier,
    importer,
    resolutionOptions,
    resolutionHost,
    resolutionCache,
  )
  const file = resolvedModule?.resolvedFileName
  return file !== undefined && /\.d\.[cm]?ts$/.test(file) ? file : undefined
}

/** Returns the relative specifier with which one declaration file imports another. */
function getRelativeSpecifier(importer: string, file: string): string {
  const relative = path.posix.relative(path.posix.dirname(importer), file)
  return `./${relative.replace(/\.d\.([cm]?)ts$/, '.$1js')}`
}

/**
 * Returns every declaration file that the entry points of a package import, directly or indirectly.
 * Imports are rewritten as relative paths, so the editor needs no `package.json` files, and a
 * service cannot import a package that is only a dependency.
 */
export function collectLibraryTypes(root: string, library: BundledPackage): LibraryTypes {
  // TypeScript uses forward slashes on every platform.
  const project = root.replaceAll(path.sep, '/')
  // The editor would find a folder named `node_modules` through its default module resolution.
  const toEditorPath = (file: string) =>
    `file:///libraries/${path.posix.relative(`${project}/node_modules`, file)}`
  const pending = new Set<string>()
  const entries: Record<string, string> = {}
  for (const specifier of listPackageSpecifiers(library)) {
    const file = resolveDeclarationFile(specifier, `${project}/index.ts`)
    if (file === undefined) {
      throw new Error(`'${specifier}' has no type declarations. Install its @types package.`)
    }
    entries[specifier] = toEditorPath(file)
    pending.add(file)
  }
  const files: Record<string, string> = {}
  for (const file of pending) {
    let text = readFileSync(file, 'utf8')
    const { importedFiles, referencedFiles } = scanImports(text)
    for (const { fileName } of referencedFiles) {
      pending.add(path.posix.join(path.posix.dirname(file), fileName))
    }
    // Replacing from the end keeps the earlier positions valid.
    for (const { fileName, pos } of importedFiles.toSorted((a, b) => b.pos - a.pos)) {
      const imported = resolveDeclarationFile(fileName, file)
      if (imported === undefined) continue
      pending.add(imported)
      const start = text.indexOf(fileName, pos)
      const specifier = getRelativeSpecifier(file, imported)
      text = text.slice(0, start) + specifier + text.slice(start + fileName.length)
    }
    files[toEditorPath(file)] = text
  }
  return { entries, files }
}

const indexId = 'virtual:library-types'
/** The last segment of a module's ID becomes the name of its chunk. */
const getChunkId = ({ name }: BundledPackage) => `${indexId}/types-${name.replace('/', '-')}`

/** Provides `virtual:library-types`, which maps each import specifier to a loader function. */
export function libraryTypesPlugin(root: string): Plugin {
  return {
    name: 'library-types',
    resolveId: { filter: { id: /^virtual:library-types/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:library-types/ },
      handler(id) {
        const library = typedPackages.find((candidate) => id === `\0${getChunkId(candidate)}`)
        if (library) return `export default ${JSON.stringify(collectLibraryTypes(root, library))}`
        const loaders = typedPackages.flatMap((typed) => {
          const load = `async () => (await import('${getChunkId(typed)}')).default`
          return listPackageSpecifiers(typed).map((specifier) => `['${specifier}', ${load}]`)
        })
        return `export const libraryTypeLoaders = new Map([${loaders.join(', ')}])`
      },
    },
  }
}

/**
 * Removes Monaco's reference to its default TypeScript worker. Orrery starts its own worker, so the
 * reference would only add a second copy of the compiler to the build.
 */
export const omitDefaultTypeScriptWorker: Plugin = {
  name: 'omit-default-typescript-worker',
  enforce: 'pre',
  transform: {
    filter: { id: /monaco-editor.*typescript[\\/]workerManager\.js$/ },
    handler(code) {
      const reference = /^ *createWorker: .*'ts\.worker\.js'.*$/m
      if (reference.test(code)) return code.replace(reference, '')
      throw new Error('Monaco has changed how it starts its TypeScript worker. Update this plugin.')
    },
  },
}
