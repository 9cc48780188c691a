/**
 * Assigns the tests to `npm test`, `.ci/run`, and `npm run test:full`. A new integration test joins
 * only the selection, which has a time limit, so it lengthens neither of the first two.
 */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { readLabRecords } from '../../tests/labs/verification/lab-records.mjs'
import { listLabs, root } from './test-steps.mjs'

/**
 * A unit is the smallest part of the tests that a command selects: a Vitest file, a Playwright
 * spec, a lab, the answers to one exercise, or a share of a challenge's designs.
 * @typedef {'files' | 'specs' | 'labs' | 'answers' | 'designs'} UnitKind
 * @typedef {{ kind: UnitKind, name: string, seconds: number }} TestUnit
 */

/** @param {readonly string[]} names */
const toTestPaths = (names) => names.map((name) => `tests/${name}.test.ts`)

/** The integration tests of `npm test`, which omits their tests with the tag `slow`. */
export const quickIntegrationFiles = toTestPaths([
  'figures/layouts',
  'http/services',
  'integration/contract',
  'integration/grading',
  'labs/courses',
  'labs/glossary',
  'labs/predictions',
  'labs/records',
  'labs/sections',
  'labs/structure',
  'labs/study-paths',
  'repository/contrast',
  'repository/conventions',
  'repository/docs',
  'repository/i18n',
  'repository/lab-revisions',
  'repository/layers',
  'repository/released-ids',
  'repository/test-plan',
])

/** `.ci/run` always adds these files, each of which takes a few seconds at most. */
export const cheapFiles = toTestPaths([
  'challenges/content',
  'challenges/whiteboard-screen',
  'determinism/golden',
  'determinism/platform',
  'figures/connections',
  'figures/levels',
  'figures/search-and-feeds',
  'figures/sketch',
  'integration/what-if',
  'labs/diagrams',
  'labs/startup-migrations',
  'libraries/licenses',
  'rabbitmq/behaviour',
  'rabbitmq/routing',
  'repository/course-notes',
  'repository/guides',
  'repository/installers',
  'repository/interviews',
  'repository/test-selection',
  'stepping/inspector',
  'stepping/routes',
])

/** These files test each lab that `ORRERY_LABS` selects. */
export const labFiles = toTestPaths([
  'labs/runs',
  'labs/verify',
  'labs/solution-types',
  'labs/sweep-parity',
  'figures/lesson-figures',
])
/** This file grades the exercises that `ORRERY_EXERCISES` selects. */
export const answersFile = 'tests/labs/answers.test.ts'
/** This file judges the designs that `ORRERY_DESIGNS` selects. */
export const designsFile = 'tests/challenges/verdicts.test.ts'
const designSharesPerChallenge = 15

/**
 * The selection of `.ci/run` starts with the tests of released data and of consent.
 * @param {TestUnit} unit
 */
export const isRequired = ({ name }) =>
  /^tests\/compatibility\/release-|^(tests|main)\/.*consent/.test(name)

/**
 * The seconds that one slow core needs for a typical unit, and each kind's share of the rotation.
 * `tests/support/slow-tests.json` lists the units that take much longer than is typical.
 */
const secondsByKind = {
  files: { unit: 12, share: 200 },
  specs: { unit: 30, share: 130 },
  labs: { unit: 70, share: 70 },
  answers: { unit: 12, share: 70 },
  designs: { unit: 50, share: 150 },
}
export const unitKinds = /** @type {UnitKind[]} */ (Object.keys(secondsByKind))

/** @param {TestUnit} unit */
export const getRotationWeight = ({ kind }) => secondsByKind[kind].share

/** @param {string} file */
const readText = (file) => readFileSync(path.join(root, file), 'utf8')

/** @type {Readonly<Record<string, number>>} */
export const slowUnitSeconds = JSON.parse(readText('tests/support/slow-tests.json'))

/**
 * @param {readonly string[]} folders
 * @param {RegExp} pattern
 */
const listFiles = (folders, pattern) =>
  folders
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll(path.sep, '/')}`,
      ),
    )
    .filter((file) => pattern.test(file))
    .sort()

export const listUnitTestFiles = () =>
  listFiles(['app', 'bench', 'main', 'renderer', 'workers'], /\.test\.tsx?$/)

/**
 * A file that replaces a module or a global cannot share its modules with other files.
 * @param {string} file
 */
export const needsIsolation = (file) =>
  /\bvi\.(mock|doMock|stub|resetModules|spyOn|useFakeTimers)/.test(readText(file))

/** Returns the Vitest files of `npm test`. */
export const listQuickFiles = () => [
  'tests/labs/runs.test.ts',
  ...quickIntegrationFiles,
  ...listUnitTestFiles().filter((file) => !(file in slowUnitSeconds)),
]

const listChallenges = () =>
  listFiles(['tests/challenges/designs'], /\.ts$/).map((file) => path.basename(file, '.ts'))

/**
 * @param {UnitKind} kind
 * @param {readonly string[]} names
 * @returns {TestUnit[]}
 */
const createUnits = (kind, names, seconds = secondsByKind[kind].unit) =>
  names.map((name) => ({ kind, name, seconds: slowUnitSeconds[name] ?? seconds }))

/** Returns the units of `npm run test:full`. */
export function listAllUnits() {
  const files = listFiles(['tests'], /\.test\.tsx?$/).filter(
    (file) => ![...labFiles, answersFile, designsFile].includes(file),
  )
  const exercises = Object.entries(readLabRecords()).flatMap(([lab, { exercises = {} }]) =>
    Object.keys(exercises).map((id) => `${lab}/${id}`),
  )
  const total = designSharesPerChallenge
  const designs = listChallenges().flatMap((id) =>
    Array.from({ length: total }, (_, index) => `${id}/${index + 1}-of-${total}`),
  )
  return [
    ...createUnits('files', listUnitTestFiles(), 1),
    ...createUnits('files', files),
    ...createUnits('specs', listFiles(['tests/e2e'], /\.spec\.ts$/)),
    ...createUnits('labs', listLabs()),
    ...createUnits('answers', exercises),
    ...createUnits('designs', designs),
  ]
}

/**
 * Divides units into shares of a similar duration.
 * @param {readonly TestUnit[]} units
 * @param {number} count
 */
export function divideUnits(units, count) {
  const shares = Array.from({ length: count }, () => ({ seconds: 0, members: new Set() }))
  for (const unit of units.toSorted((a, b) => b.seconds - a.seconds)) {
    const shortest = shares.reduce((a, b) => (b.seconds < a.seconds ? b : a))
    shortest.seconds += unit.seconds
    shortest.members.add(unit)
  }
  return shares.map(({ members }) => units.filter((unit) => members.has(unit)))
}

/**
 * Returns the units that a change can select. Each reference design is also a unit of its own.
 * @param {boolean} isCi Omits the files that `.ci/run` always runs completely.
 */
export function listSelectableUnits(isCi) {
  const complete = listQuickFiles().filter((file) => !readText(file).includes("'slow'"))
  const covered = new Set(isCi ? [...complete, ...cheapFiles] : [])
  const stages = listChallenges().flatMap((id) =>
    [1, 2, 3, 4].map((stage) => `${id}/stage-${stage}`),
  )
  return [
    ...listAllUnits().filter(({ name }) => !covered.has(name)),
    ...createUnits('designs', stages),
  ]
}

/**
 * Returns the seed of the sampled tests. It derives from the commit, so that one commit always has
 * the same result and successive commits cover different cases.
 */
export function getSampleSeed() {
  const given = process.env.ORRERY_SAMPLE_SEED
  if (given && !/^\d+$/.test(given))
    throw new Error(`ORRERY_SAMPLE_SEED must be a whole number, but it is "${given}".`)
  if (given) return Number(given)
  try {
    const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: root, stdio: 'pipe' })
    return Number.parseInt(commit.toString().slice(0, 6), 16)
  } catch {
    // A source archive has no commit.
    return 1
  }
}
