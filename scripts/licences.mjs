/** Completes the list of third-party licenses that the renderer build generates. */
import { appendFileSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

/**
 * Fonts are copied as assets, so the renderer build does not list their licenses.
 * @param {string} name
 */
const isFont = (name) => name.startsWith('@fontsource')

/** These packages are bundled only outside the renderer, so its build does not list them. */
const bundledOutsideRenderer = ['diff']

/**
 * Appends the licenses of the runtime dependencies, the fonts, and the packages above.
 * @param {string} root The repository folder.
 * @param {string} listFile The Markdown file that the renderer build wrote.
 */
export function appendLicences(root, listFile) {
  /** @param {string[]} parts */
  const read = (...parts) => readFileSync(path.join(root, ...parts), 'utf8')
  const { dependencies, devDependencies } = JSON.parse(read('package.json'))
  const names = [
    ...Object.keys(dependencies),
    ...Object.keys(devDependencies).filter(isFont),
    ...bundledOutsideRenderer,
  ]
  for (const name of names) {
    const folder = path.join('node_modules', name)
    const { version, license } = JSON.parse(read(folder, 'package.json'))
    const file = readdirSync(path.join(root, folder)).find((entry) => /^licen[cs]e/i.test(entry))
    if (file === undefined) throw new Error(`The package ${name} has no license file.`)
    appendFileSync(listFile, `\n## ${name} - ${version} (${license})\n\n${read(folder, file)}`)
  }
}
