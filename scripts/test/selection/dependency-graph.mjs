/**
 * Finds what each file depends on by reading its string literals, which name imports, built
 * programs, labs, and data files alike. A superfluous dependency costs only test time.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { posix as path } from 'node:path'
import { root } from '../test-steps.mjs'

/** @typedef {{ distance: number, file: string }} Impact The nearest changed file. */

const ignoredFolder = /^(node_modules|out|dist|test-results|playwright-report|\.(?!ci$|github$).*)$/
/** An import has the distance 1. A test uses only a small part of a program that it starts. */
export const programDistance = 5

/** The sources of built programs, other than those in `workers` that have the program's name. */
const programSources = {
  'node.js': ['main/web/node-entry-point.ts'],
  'content-index.bin': ['main/labs/precompute-content-index.ts'],
  'descriptions.json': ['main/labs/precompute-lab-descriptions.ts'],
}

/**
 * @param {string} folder
 * @returns {string[]}
 */
const listFiles = (folder) =>
  readdirSync(`${root}/${folder}`, { withFileTypes: true }).flatMap((entry) => {
    const name = path.join(folder, entry.name)
    if (entry.isDirectory()) return ignoredFolder.test(entry.name) ? [] : listFiles(name)
    return entry.isFile() ? [name] : []
  })

/** @param {string} file */
const listFolders = (file) => [...file.matchAll(/\//g)].map(({ index }) => file.slice(0, index))

/** @param {string} file */
const isContent = (file) => /^(patterns|resources)\//.test(file)
/** @param {string} file */
const isBuildCode = (file) => /^scripts\/(?!test)|^electron\.vite/.test(file)
/** @param {string} file */
const isTestCode = (file) => /^tests\/|\.test\.tsx?$/.test(file)

/**
 * Returns the paths that a literal can stand for. Most of them do not exist.
 * @param {string} file
 * @param {string} literal
 */
function listCandidates(file, literal) {
  if (/^[./]*$/.test(literal)) return []
  const name = literal.replace(/^[#/]+|\/$/g, '')
  const sibling = path.join(path.dirname(file), name)
  if (/^\.\.?\//.test(name)) return [sibling]
  if (isContent(file)) return []
  if (/^_(template|starter)/.test(name)) return ['resources/templates']
  if (/^(archives|challenges|courses|guides|released-ids)$/.test(name)) return [`resources/${name}`]
  if (isBuildCode(file)) return /\.\w+$/.test(name) ? [name] : []
  if (!isTestCode(file)) return []
  // These words are usually parts of a path in `out`.
  if (/^(app|main|renderer|workers|tests)$/.test(name)) return []
  const [id] = name.split('/')
  const content = ['patterns', 'resources/challenges', 'resources/guides', 'resources/courses'].map(
    (kind) => `${kind}/${id}`,
  )
  return [name, sibling, ...content]
}

export function readDependencyGraph() {
  const files = listFiles('')
  /** @type {Map<string, number>} */
  const fileCounts = new Map()
  for (const name of files.flatMap((file) => [file, ...listFolders(file)]))
    fileCounts.set(name, (fileCounts.get(name) ?? 0) + 1)
  const programs = new Map(Object.entries(programSources))
  for (const file of files.filter((name) =>
    /^workers\/.*\b(cli|process|worker|entry)\.ts$/.test(name),
  ))
    programs.set(path.basename(file).replace(/(\.entry)?\.ts$/, '.js'), [file])

  /** @type {Map<string, Map<string, number>>} */
  const dependents = new Map()
  /** @type {(file: string, dependency: string, distance?: number) => void} */
  const add = (file, dependency, distance = 1) => {
    const count = fileCounts.get(dependency)
    if (count === undefined) return
    // The larger a folder is, the less a reference to it says about each of its files.
    const total = distance + Math.round(Math.log10(count) ** 2 / 2)
    dependents.set(dependency, (dependents.get(dependency) ?? new Map()).set(file, total))
  }
  for (const file of files.filter((name) => /\.(tsx?|[cm]js|css|html)$/.test(name))) {
    // The type checker covers imports of types.
    const text = readFileSync(`${root}/${file}`, 'utf8').replace(
      /^import type [^']*'.*|^\s*(\/?\*|\/\/).*/gm,
      '',
    )
    for (const literal of new Set(text.match(/(?<=['"`}])[\w#./-]+(?=['"`?*$])/g))) {
      for (const candidate of listCandidates(file, literal)) add(file, candidate)
      for (const source of programs.get(path.basename(literal)) ?? [])
        add(file, source, programDistance)
    }
    if (!/^(patterns|resources|tests)\//.test(file)) continue
    // Services receive Orrery's implementation of a module such as `redis`.
    for (const [, name] of text.matchAll(/from '(\w+)'/g))
      add(file, `app/simulation/platform/modules/${name === 'ws' ? 'websocket' : name}`)
  }

  /**
   * Returns every file and folder that the changed files can affect, by Dijkstra's algorithm.
   * @param {readonly string[]} changedFiles These can include deleted files.
   */
  function findImpacts(changedFiles) {
    /** @type {Map<string, Impact>} */
    const impacts = new Map()
    /** @type {{ name: string, file: string }[][]} */
    const buckets = [changedFiles.map((file) => ({ name: file, file }))]
    for (const [distance, bucket = []] of buckets.entries()) {
      for (const { name, file } of bucket) {
        if (impacts.has(name)) continue
        impacts.set(name, { distance, file })
        // A folder stands for the text of its files. Only content is also executed by folder.
        if (distance === 0 || isContent(name)) bucket.push({ name: path.dirname(name), file })
        for (const [dependent, length] of dependents.get(name) ?? []) {
          const later = buckets[distance + length] ?? []
          later.push({ name: dependent, file })
          buckets[distance + length] = later
        }
      }
    }
    return impacts
  }
  return { files, findImpacts }
}
