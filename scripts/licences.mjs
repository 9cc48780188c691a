/** The licences of what an installed Orrery holds, beside those the window's build lists itself. */
import { appendFileSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

/** Reaches the window as files, which its build has no list of. */
const isFont = (name) => name.startsWith('@fontsource')

/** These packages are bundled only outside the renderer, so its build does not list them. */
const bundledOutsideRenderer = ['diff']

/** Appends packages that lie beside the program, and fonts, to the list of the window's build. */
export function completeLicences(root, list) {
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
    const file = readdirSync(path.join(root, folder)).find((one) => /^licen[cs]e/i.test(one))
    if (file === undefined) throw new Error(`${name} comes without its licence`)
    appendFileSync(list, `\n## ${name} - ${version} (${license})\n\n${read(folder, file)}`)
  }
}
