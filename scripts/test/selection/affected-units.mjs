/** Finds the units of the test plan that changed files can affect, and how directly. */
import { packagedAppSpec } from '../packaged-app-steps.mjs'
import { getLabPath } from '../test-steps.mjs'
import { programDistance, readDependencyGraph } from './dependency-graph.mjs'

/**
 * @import { TestUnit } from '../test-plan.mjs'
 * @import { Impact } from './dependency-graph.mjs'
 * @typedef {readonly [paths: readonly string[], distance: number]} Inputs
 */

/** These files can affect every unit. */
const toolchainPattern =
  /^(package|vitest\.|scripts\/(build|bundle|patch)|tests\/support\/(global-setup|seed-))/
/** @type {Inputs} */
const builtApp = [
  [
    'renderer',
    'renderer/main.tsx',
    'electron.vite.config.ts',
    'playwright.config.ts',
    'patterns',
    'resources',
  ],
  2 * programDistance,
]
const packaging = ['scripts/packaging', 'electron-builder.yml', 'resources/linux']

const contentPattern = /^((patterns|resources)\/[^/]+|tests\/challenges\/(designs|boards))\//

/**
 * @param {TestUnit} unit
 * @returns {Inputs[]}
 */
function listOwnInputs({ kind, name, files }) {
  const [id] = name.split('/')
  switch (kind) {
    case 'files':
      return [[files, 0]]
    case 'specs':
      return [[[name], 0], builtApp, [name === packagedAppSpec ? packaging : [], 1]]
    case 'labs':
      return [[[getLabPath(name)], 1]]
    case 'designs':
      return [
        [[`resources/challenges/${id}`], 1],
        [['resources/challenges/blocks', 'resources/challenges/judge'], 2],
        [[`tests/challenges/designs/${id}.ts`, `tests/challenges/boards/${id}.ts`], 2],
      ]
  }
}

/**
 * Returns the words of a path in the singular, without its first folder and its extensions.
 * @param {string} file
 */
const listWords = (file) =>
  (file.replace(/^[^/]*\/|\..*/g, '').match(/[A-Za-z][a-z]+/g) ?? []).map((word) =>
    word.toLowerCase().replace(/s$/, ''),
  )

/** @param {readonly (Impact | undefined)[]} impacts */
const findNearest = (impacts) =>
  impacts.reduce((a, b) => (a === undefined || (b && b.distance < a.distance) ? b : a), undefined)

/**
 * Returns a function that lists the affected units, nearest first. Ties keep the given order.
 * @param {readonly TestUnit[]} units
 */
export function createAffectedUnitFinder(units) {
  const { files, findImpacts } = readDependencyGraph()
  /** @type {Map<string, number>} */
  const wordCounts = new Map()
  for (const word of files.flatMap(listWords)) wordCounts.set(word, (wordCounts.get(word) ?? 0) + 1)
  const candidates = units.map((unit) => ({
    unit,
    inputs: listOwnInputs(unit),
    words: unit.name.startsWith('tests/') ? listWords(unit.name) : [],
  }))
  /** @type {(impacts: Map<string, Impact>, inputs: Inputs) => Impact | undefined} */
  const follow = (impacts, [paths, distance]) => {
    const nearest = findNearest(paths.map((name) => impacts.get(name)))
    return nearest && { file: nearest.file, distance: nearest.distance + distance }
  }

  /** @param {readonly string[]} changedFiles */
  return (changedFiles) => {
    const impacts = findImpacts(changedFiles)
    const codeImpacts = findImpacts(changedFiles.filter((file) => !contentPattern.test(file)))
    const tool = changedFiles.find((file) => toolchainPattern.test(file))
    const toolchainImpact = tool ? { file: tool, distance: 2 * programDistance } : undefined
    // All tests of a built program are equally far from its code. A rare word in both paths, such
    // as "redis", shows which of them are about the changed file.
    /** @type {Map<string, Impact>} */
    const subjects = new Map()
    for (const file of changedFiles.filter((name) => !/^(tests\/|patterns\/)/.test(name)))
      for (const word of listWords(contentPattern.exec(file)?.[0] ?? file))
        subjects.set(word, { file, distance: 1 + Math.log10(wordCounts.get(word) ?? 1) })
    return candidates
      .flatMap(({ unit, inputs, words }) => {
        const impact = findNearest([
          ...inputs.map((input) => follow(impacts, input)),
          toolchainImpact,
          // One file tests every lab or challenge, but a unit reads only its own content.
          follow(codeImpacts, [unit.files, 2]),
        ])
        const shortcuts = impact ? words.map((word) => subjects.get(word)) : []
        const nearest = findNearest([impact, ...shortcuts])
        return nearest ? [{ unit, ...nearest }] : []
      })
      .sort((a, b) => a.distance - b.distance)
  }
}
