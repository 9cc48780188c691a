/** Determines what can be written between the quotes of an import. */

import { isModuleFile } from '../../../../app/model/lab/lab-files.ts'
import { getGeneratedFileName } from '../../../../app/model/protobuf/generate-module.ts'
import {
  bundledPackages,
  listPackageSpecifiers,
  simulatedPackages,
} from '../../../../app/model/sdk/libraries.ts'

/** The Node.js modules that `app/model/sdk/node.d.ts` declares. */
const nodeModules = [
  'assert',
  'assert/strict',
  'async_hooks',
  'buffer',
  'crypto',
  'events',
  'http',
  'process',
  'stream/consumers',
  'timers/promises',
]

/**
 * Returns the part of an import specifier that precedes the cursor, or undefined if the cursor is
 * not in a specifier.
 */
export function findPartialSpecifier(textBeforeCursor: string): string | undefined {
  const line = textBeforeCursor.slice(textBeforeCursor.lastIndexOf('\n') + 1)
  return /^\s*(?:import|(?:import\b|export\b|\})[^'"`]*\bfrom)\s*['"]([^'"]*)$/.exec(line)?.[1]
}

/** Lists the specifiers that `importer` can use, given the names of all files in its variant. */
export function listImportSpecifiers(importer: string, files: readonly string[]): string[] {
  const modules = files
    .filter((file) => file !== importer && isModuleFile(file))
    .map(getGeneratedFileName)
  return [
    'orrery',
    ...modules.map((file) => getRelativeSpecifier(importer, file)),
    ...[...bundledPackages.flatMap(listPackageSpecifiers), ...simulatedPackages].sort(),
    ...nodeModules.map((name) => `node:${name}`),
  ]
}

function getRelativeSpecifier(importer: string, file: string): string {
  const folders = importer.split('/').slice(0, -1)
  const segments = file.split('/')
  while (folders.length > 0 && folders[0] === segments[0]) {
    folders.shift()
    segments.shift()
  }
  return ('../'.repeat(folders.length) || './') + segments.join('/')
}
