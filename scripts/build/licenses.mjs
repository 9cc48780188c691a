/** Completes the list of third-party licenses that the renderer build generates. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

/**
 * Fonts are copied as assets, so the renderer build does not list their licenses.
 * @param {string} name
 */
const isFont = (name) => name.startsWith('@fontsource')

/** These packages are bundled outside the renderer, so its build does not list all of them. */
const bundledOutsideRenderer = [
  '@exodus/bytes',
  'diff',
  'jsonc-parser',
  'papaparse',
  'pend',
  'temporal-spec',
  'yaml',
]

const apacheLicenseFile = 'scripts/build/apache-2.0.txt'

/** Matches the innermost package folder at the start of a path. */
const packageFolderPattern = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/

/**
 * Returns the license text of a package. Some packages have it only in their README, and some only
 * name the Apache License, whose text is the same for every project.
 * @param {string} root The repository folder.
 * @param {string} folder The package's folder.
 * @param {string} license The SPDX identifier from the package's manifest.
 * @returns {string}
 */
function readLicenseText(root, folder, license) {
  /** @param {RegExp} pattern */
  const readFiles = (pattern) =>
    readdirSync(folder)
      .filter((file) => pattern.test(file))
      .sort()
      .map((file) => readFileSync(path.join(folder, file), 'utf8'))
  const texts = readFiles(/^licen[cs]e/i)
  if (texts.length > 0) return [...texts, ...readFiles(/^notice/i)].join('\n')
  const [, section] =
    /^#+ *licen[cs]e\s+(.*copyright.*)/ims.exec(readFiles(/^readme/i).join()) ?? []
  if (section !== undefined) return section
  if (license === 'Apache-2.0') return readFileSync(path.join(root, apacheLicenseFile), 'utf8')
  if (/@bufbuild.protobuf$/.test(folder)) {
    // This file starts with the package's BSD license.
    const source = readFileSync(path.join(folder, 'dist/esm/wire/varint.js'), 'utf8')
    const notice = source.slice(0, source.indexOf('/**')).replace(/^\/\/ ?/gm, '')
    return `${readFileSync(path.join(root, apacheLicenseFile), 'utf8')}\n${notice}`
  }
  throw new Error(`The package in ${folder} has no license file.`)
}

/**
 * @param {string} root The repository folder.
 * @param {string} folder The package's folder.
 */
function formatSection(root, folder) {
  const manifest = readFileSync(path.join(folder, 'package.json'), 'utf8')
  const { name, version, license } = JSON.parse(manifest)
  return `\n## ${name} - ${version} (${license})\n\n${readLicenseText(root, folder, license)}`
}

/**
 * Returns the licenses of all packages that contributed a file to a bundle.
 * @param {string} root The repository folder.
 * @param {readonly string[]} files The bundler's module IDs.
 */
export function formatBundleLicenses(root, files) {
  const folders = files.flatMap((file) => packageFolderPattern.exec(file)?.[0] ?? [])
  const sections = [...new Set(folders)].map((folder) => formatSection(root, folder))
  return [...new Set(sections)].sort().join('')
}

/**
 * Appends the licenses of the runtime dependencies, the fonts, the packages above, fdlibm, and the
 * libraries that services can import. A package that is already listed is not repeated.
 * @param {string} root The repository folder.
 * @param {string} listFile The Markdown file that the renderer build wrote.
 */
export function appendLicenses(root, listFile) {
  /** @param {string[]} parts */
  const read = (...parts) => readFileSync(path.join(root, ...parts), 'utf8')
  const { dependencies, devDependencies } = JSON.parse(read('package.json'))
  const names = [
    ...Object.keys(dependencies),
    ...Object.keys(devDependencies).filter(isFont),
    ...bundledOutsideRenderer,
  ]
  const sections = [
    ...names.map((name) => formatSection(root, path.join(root, 'node_modules', name))),
    `\n## fdlibm - 5.3 (SunPro)\n\n${read('app', 'simulation', 'math', 'LICENSE')}`,
    ...read('out', 'libraries', 'licenses.md').split(/(?=\n## \S+ - \d)/),
  ]
  let text = readFileSync(listFile, 'utf8')
  for (const section of sections) {
    const heading = section.slice(0, section.indexOf('\n', 1) + 1)
    if (!text.includes(heading)) text += section
  }
  writeFileSync(listFile, text)
}
