/** Finds the units of the test plan that changed files can affect, and how directly. */
import { packagedAppSpec } from '../packaged-app-steps.mjs'
import { answersFile, designsFile, labFiles } from '../test-plan.mjs'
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

/** These files test every lab or challenge, but one unit reads only its own content. */
const sharedTestFiles = {
  files: [],
  specs: [],
  labs: labFiles,
  answers: [answersFile],
  designs: [designsFile],
}
const contentPattern = /^((patterns|resources)\/[^/]+|tests\/challenges\/(designs|boards))\//

/**
 * @param {TestUnit} unit
 * @returns {Inputs[]}
 */
function listOwnInputs({ kind, name }) {
  const [id, part = ''] = name.split('/')
  const lab = [id === '_template' ? 'resources/templates/lab' : `patterns/${id}`]
  switch (kind) {
    case 'files':
      return [[[name], 0]]
    case 'specs':
      return [[[name], 0], builtApp, [name === packagedAppSpec ? packaging : [], 1]]
    case 'labs':
      return [[lab, 1]]
    case 'answers':
      return [
        [[`patterns/${id}/exercises/${part}`], 0],
        [lab, 2],
      ]
    case 'designs': {
      const distance = part.startsWith('stage-') ? 1 : 3
      return [
        [[`resources/challenges/${id}`], distance],
        [['resources/challenges/blocks', 'resources/challenges/judge'], distance + 1],
        [[`tests/challenges/designs/${id}.ts`, `tests/challenges/boards/${id}.ts`], 2],
      ]
    }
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
          follow(codeImpacts, [sharedTestFiles[unit.kind], 2]),
        ])
        const shortcuts = impact ? words.map((word) => subjects.get(word)) : []
        const nearest = findNearest([impact, ...shortcuts])
        return nearest ? [{ unit, ...nearest }] : []
      })
      .sort((a, b) => a.distance - b.distance)
  }
}
