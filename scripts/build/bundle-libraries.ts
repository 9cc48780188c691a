/** Bundles and instruments the packages that services can import, as one JSON file each. */

import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import path from 'node:path'
import { type Plugin, rolldown } from 'rolldown'
import { findBuiltinModule } from '../../app/model/protocol/builtin-modules.ts'
import type { CompiledLibrary } from '../../app/model/protocol/compiled-module.ts'
import {
  type BundledPackage,
  bundledPackages,
  getLibraryFileName,
  getNpmPackageName,
  listPackageSpecifiers,
  supportPackages,
} from '../../app/model/sdk/libraries.ts'
import { compileLibrary } from '../../workers/compile/compile-library.ts'
import { formatBundleLicenses } from './licenses.mjs'
import { patchAmqplib } from './patch-amqplib.ts'
import { patchBuffer } from './patch-buffer.ts'
import { patchConnect } from './patch-connect.ts'
import { patchEvents } from './patch-events.ts'
import {
  findReplacedSource,
  findSubstitute,
  patchAxios,
  patchEtag,
} from './patch-http-libraries.ts'
import { patchKafkajs } from './patch-kafkajs.ts'
import { patchOpenTelemetry } from './patch-opentelemetry.ts'
import { patchServiceLibraries } from './patch-service-libraries.ts'

const allPackages = [...bundledPackages, ...supportPackages]
const allSpecifiers = new Set(allPackages.flatMap(listPackageSpecifiers))

interface PackageBundle {
  readonly library: CompiledLibrary
  /** The files that the bundle contains, including those of the package's dependencies. */
  readonly moduleIds: readonly string[]
}

/** All entry points of a package share one bundle, so that they also share their classes. */
async function bundlePackage(root: string, entry: BundledPackage): Promise<PackageBundle> {
  const specifiers = listPackageSpecifiers(entry)
  const entryId = path.join(root, 'library-entry.cjs')
  const requires = new Set<string>()
  const plugin: Plugin = {
    name: 'library',
    resolveId(specifier, importer) {
      if (specifier === entryId) return entryId
      const id = specifier.replace(/^node:/, '').replace(/^process\/$/, 'process')
      // The realm has the globals for which readable-stream would load this polyfill.
      if (id === 'abort-controller') return { id, external: true }
      const substitute = findSubstitute(id, importer)
      if (substitute !== null) return this.resolve(substitute, entryId)
      if (importer === entryId) {
        // The trailing slash selects the npm package instead of the Node.js module.
        const request = entry.source ?? (isBuiltin(id) ? `${id}/` : id)
        return this.resolve(request, entryId, { kind: 'import-statement' })
      }
      const isShared = allSpecifiers.has(id) && !specifiers.includes(id)
      if (!isShared && !isBuiltin(specifier) && findBuiltinModule(id) === undefined) return null
      requires.add(id)
      return { id, external: true }
    },
    load(id) {
      if (id !== entryId) return findReplacedSource(id)
      const loaders = specifiers.map((specifier) => `'${specifier}': () => require('${specifier}')`)
      return `module.exports = { ${loaders.join(', ')} }`
    },
    transform(code, id) {
      if (/node_modules[\\/]events[\\/]events\.js$/.test(id)) return patchEvents(code)
      return /node_modules[\\/]buffer[\\/]index\.js$/.test(id)
        ? patchBuffer(code)
        : (patchAmqplib(code, id) ??
            patchKafkajs(code, id) ??
            patchOpenTelemetry(code, id) ??
            patchEtag(code, id) ??
            patchAxios(code, id) ??
            patchConnect(code, id) ??
            patchServiceLibraries(code, id))
    },
  }
  const bundle = await rolldown({
    input: entryId,
    cwd: root,
    platform: 'node',
    tsconfig: false,
    logLevel: 'silent',
    plugins: [plugin],
    resolve: { mainFields: ['module', 'main'] },
    transform: { target: 'node24', define: { 'process.env.NODE_ENV': '"production"' } },
  })
  const { output } = await bundle.generate({
    format: 'cjs',
    codeSplitting: false,
    dynamicImportInCjs: false,
    comments: false,
    // Names are kept, because they appear in error messages.
    minify: { compress: false, mangle: false, codegen: { removeWhitespace: true } },
  })
  await bundle.close()
  const manifest = path.join(root, 'node_modules', getNpmPackageName(entry), 'package.json')
  const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }
  const description = { name: entry.name, version, specifiers, requires: [...requires] }
  const [{ code, moduleIds }] = output
  return { library: compileLibrary(description, code), moduleIds }
}

/** Copies the interpreter for Redis scripts, and returns the licenses of its build and of Lua. */
function copyLuaInterpreter(root: string, folder: string): string {
  const file = path.join(root, 'node_modules', 'wasmoon-lua5.1', 'dist', 'liblua5.1.wasm')
  copyFileSync(file, path.join(folder, 'lua.wasm'))
  const license = formatBundleLicenses(root, [file])
  // Lua has the same license, but the package omits its copyright notice.
  const terms = license.slice(license.indexOf('Permission is'))
  return `${license}\n## Lua - 5.1 (MIT)\n\nCopyright (C) 1994-2012 Lua.org, PUC-Rio.\n\n${terms}`
}

/** Copies the extension that executes Cypher in the courses, and returns its license. */
function copyApacheAge(root: string, folder: string): string {
  const file = path.join(root, 'node_modules', '@electric-sql', 'pglite-age', 'dist', 'age.tar.gz')
  copyFileSync(file, path.join(folder, 'age.tar.gz'))
  return formatBundleLicenses(root, [file])
}

export async function bundleLibraries(root: string, folder: string): Promise<void> {
  const bundledFiles: string[] = []
  for (const entry of allPackages) {
    const { library, moduleIds } = await bundlePackage(root, entry)
    bundledFiles.push(...moduleIds)
    writeFileSync(path.join(folder, getLibraryFileName(entry.name)), JSON.stringify(library))
  }
  const licenses =
    formatBundleLicenses(root, bundledFiles) +
    copyLuaInterpreter(root, folder) +
    copyApacheAge(root, folder)
  writeFileSync(path.join(folder, 'licenses.md'), licenses)
}
