/**
 * `npm run test:full` runs every test except those of `test:deep`. Its arguments select labs by ID
 * or other tests by path. `--shard K/N` runs one of N shares of the selection.
 */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { listPackagedAppSteps, packagedAppSpec } from './packaged-app-steps.mjs'
import {
  createBrowserStep,
  createVitestStep,
  listLabs,
  listStaticSteps,
  parseCommandLine,
  parseShard,
  requireLabs,
  root,
  runSteps,
} from './test-steps.mjs'

const { values, positionals } = parseCommandLine(
  'npm run test:full -- [LAB…] [PATH…] [--shard K/N]',
  { shard: { type: 'string', default: '1/1' } },
)
const shard = parseShard(values.shard)
const paths = positionals.filter((name) => existsSync(path.resolve(root, name)))
const namedLabs = positionals.filter((name) => !paths.includes(name))
requireLabs(namedLabs)

const isComplete = positionals.length === 0
const labs = shard.select(isComplete ? listLabs() : namedLabs)
const browserPaths = paths.filter((name) => /^(\.\/)?tests.e2e\b/.test(name))
const otherPaths = paths.filter((name) => !browserPaths.includes(name))
const suite = { ORRERY_SUITE: 'full' }
const shardOption = `--shard=${values.shard}`

/** @type {import('./test-steps.mjs').Step[]} */
const steps = []
if (shard.number === 1 && (isComplete || namedLabs.length > 0))
  steps.push(...listStaticSteps(namedLabs))
if (labs.length > 0)
  steps.push(createVitestStep('labs', ['--project=labs'], { ...suite, ORRERY_LABS: String(labs) }))
if (isComplete || otherPaths.length > 0) {
  const selection = isComplete ? ['--project=!labs'] : otherPaths
  steps.push(createVitestStep('unit and integration tests', [...selection, shardOption], suite))
}
const packagedSpec = path.join(root, packagedAppSpec)
const selectedBrowserPaths = browserPaths.map((name) => path.resolve(root, name))
if (isComplete || selectedBrowserPaths.some((name) => name !== packagedSpec))
  steps.push(createBrowserStep([...browserPaths, '--grep-invert=@packaged', shardOption], suite))
const selectsPackagedApp = selectedBrowserPaths.some((name) => packagedSpec.startsWith(name))
if (shard.number === 1 && (isComplete || selectsPackagedApp))
  steps.push(...listPackagedAppSteps(suite))
await runSteps(steps)
