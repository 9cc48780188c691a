/**
 * Generates the TypeScript projects that check labs. A variant can import a module that exists only
 * in `services/`, so each variant is copied over a copy of `services/`, as it is when it runs. One
 * project can then check all labs.
 */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { addGeneratedModules } from '../../app/model/protobuf/generated-modules.ts'
import { programTemplateNames } from '../../workers/cli/args/template.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const baseProject = path.join(root, 'patterns', 'tsconfig.json')
const globals = path.join(root, 'app', 'model', 'sdk', 'globals.d.ts')

/** @param {string} folder */
const listSubfolders = (folder) =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => path.join(folder, entry.name))

/**
 * Returns the variant folders of a lab whose `services/` folder contains modules.
 * @param {string} lab
 */
function listVariantsWithSharedModules(lab) {
  const folders = listSubfolders(lab)
  const services = path.join(lab, 'services')
  if (!folders.includes(services) || listSubfolders(services).length === 0) return []
  return folders.filter((folder) => folder !== services && path.basename(folder) !== 'exercises')
}

/**
 * Returns the `services/` folders of the exercises that have their own system.
 * @param {string} lab
 */
function listSystemServices(lab) {
  const exercises = path.join(lab, 'exercises')
  const folders = existsSync(exercises) ? listSubfolders(exercises) : []
  return folders.map((folder) => path.join(folder, 'services')).filter((one) => existsSync(one))
}

/**
 * Copies a variant with the files that it inherits, and returns the copies of its own files.
 * @param {string} lab
 * @param {string} variant
 * @param {string} copy
 */
function copyVariant(lab, variant, copy) {
  cpSync(path.join(lab, 'services'), copy, { recursive: true })
  cpSync(variant, copy, { recursive: true })
  writeProtoModules(copy, copy)
  return readdirSync(variant, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => path.join(copy, name))
}

/**
 * Writes the modules that the `.proto` files below `source` generate to the same paths in `target`.
 * @param {string} source
 * @param {string} target
 */
function writeProtoModules(source, target) {
  const names = readdirSync(source, { recursive: true, encoding: 'utf8' })
  for (const name of names.filter((it) => it.endsWith('.proto'))) {
    const modules = addGeneratedModules({ [name]: readFileSync(path.join(source, name), 'utf8') })
    mkdirSync(path.dirname(path.join(target, name)), { recursive: true })
    for (const [file, text] of Object.entries(modules)) writeFileSync(path.join(target, file), text)
  }
}

/**
 * Replaces the path of a copy in a line of the compiler's output with that of the original.
 * @param {string} line
 */
export const restoreVariantPath = (line) => line.replace(/^[^(]*\.variants\//, '')

/**
 * Writes the projects to `outputFolder` and returns their paths by name.
 * @param {string} labsFolder
 * @param {string} outputFolder
 * @param {readonly string[]} ids Restricts the projects to these labs, unless it is empty.
 * @param {readonly string[]} otherLabs The folders of labs outside `labsFolder`.
 */
export function writeLabProjects(labsFolder, outputFolder, ids = [], otherLabs = []) {
  /** @type {Map<string, string>} */
  const projects = new Map()
  /**
   * @param {string} folder
   * @param {object} settings
   */
  function write(folder, settings) {
    const name = path.relative(path.dirname(labsFolder), folder).replaceAll(path.sep, '/')
    const file = path.join(outputFolder, `${name.replaceAll('/', '.')}.tsconfig.json`)
    writeFileSync(file, JSON.stringify({ extends: baseProject, ...settings }, null, 2))
    projects.set(name, file)
  }
  const copies = path.join(outputFolder, '.variants')
  rmSync(copies, { recursive: true, force: true })
  mkdirSync(copies, { recursive: true })
  const selected = ids.map((id) => path.join(labsFolder, id))
  const labs = ids.length > 0 ? selected : [...listSubfolders(labsFolder), ...otherLabs]
  /** @param {string} lab */
  const listOverlays = (lab) => [...listVariantsWithSharedModules(lab), ...listSystemServices(lab)]
  const variants = labs.flatMap(listOverlays)
  const files = labs.flatMap((lab) =>
    listOverlays(lab).flatMap((variant) => {
      const copy = path.join(copies, path.relative(path.dirname(labsFolder), variant))
      return copyVariant(lab, variant, copy)
    }),
  )
  const challenges = path.join(root, 'resources', 'challenges')
  const designFolders = (labs.includes(challenges) ? listSubfolders(challenges) : [])
    .map((challenge) => path.join(challenge, 'designs'))
    .filter((folder) => existsSync(folder))
  const include = ids.length > 0 ? selected : [labsFolder, ...otherLabs]
  const exclude = [...variants, ...designFolders]
  const generated = path.join(copies, '.generated')
  writeProtoModules(labsFolder, generated)
  // The templates for programs import the files of the folder `program` as their own.
  const templates = ['program', ...programTemplateNames].map((name) =>
    path.join(root, 'resources', 'templates', name),
  )
  const compilerOptions = { rootDirs: [labsFolder, generated, ...templates] }
  write(labsFolder, { compilerOptions, files: [globals, ...files], include, exclude })
  // A design can import the building blocks and the modules of the challenge's other designs.
  for (const designs of designFolders) {
    const rootDirs = [...listSubfolders(designs).reverse(), challenges]
    write(designs, { compilerOptions: { rootDirs }, include: [designs, globals] })
  }
  return projects
}
