/**
 * `npm run test:deep [-- lab …]` tests each lab on 1,000 seeds, with a crash at every SDK call, and
 * with every knob at its minimum and maximum. It runs all of `orrery verify` on each lab.
 * Without arguments, it also runs the long forms of the tests in `engineTests`. They repeat every
 * golden run with other garbage collector, compiler, and locale settings, kill the app 1,000 times
 * while it writes, and kill 20 runs on real servers.
 *
 * With `--shard K/N`, it tests every N-th lab and runs shard K of each verification. `--merge` then
 * evaluates the results, which the shards have written to `out/deep/<lab>/`.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { labFile } from './test-plan.mjs'
import {
  createBuildStep,
  createProgramStep,
  createStepRecord,
  createVitestStep,
  listLabs,
  parseCommandLine,
  parseShard,
  requireLabs,
  root,
  runSteps,
} from './test-steps.mjs'

const engineTests = [
  'tests/reference-model',
  'tests/determinism/stress',
  'tests/integration/durability',
  'tests/servers/cleanup',
]
const results = path.join(root, 'out', 'deep')
const cli = path.join(root, 'out', 'workers', 'cli.js')
const { values, positionals } = parseCommandLine(
  'npm run test:deep -- [LAB…] [--shard K/N | --merge]',
  { shard: { type: 'string' }, merge: { type: 'boolean' } },
)
requireLabs(positionals)
const labs = positionals.length === 0 ? listLabs() : positionals
const shard = parseShard(values.shard ?? '1/1')

/**
 * A shard's findings are left to `--merge`, so only a verification that cannot finish fails here.
 * @param {string} lab
 * @returns {import('./test-steps.mjs').Step}
 */
const createShardStep = (lab) => async () => {
  const title = `shard ${values.shard} of ${lab}`
  process.stdout.write(`Verifying ${title} …\n`)
  const startedMs = Date.now()
  const args = [cli, 'verify', lab, '--shard', `${values.shard}`, '--json']
  const { status, stdout } = spawnSync(process.execPath, args, {
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: 2 ** 30,
  })
  mkdirSync(path.join(results, lab), { recursive: true })
  writeFileSync(path.join(results, lab, `${shard.number}.json`), stdout)
  const record = createStepRecord(title, status === 0 || status === 3)
  const seconds = Math.round((Date.now() - startedMs) / 1_000)
  return { title, records: [record], seconds, wasStopped: false }
}

function listTestSteps() {
  const isSharded = values.shard !== undefined
  const ownLabs = shard.select(labs)
  const environment = {
    ORRERY_SUITE: 'deep',
    ORRERY_LABS: String(ownLabs),
    ORRERY_DEEP_SHARDED: isSharded ? '1' : '',
  }
  const steps = []
  // The files run sequentially because each one already uses all cores.
  if (ownLabs.length > 0)
    steps.push(
      createVitestStep(
        'labs',
        [labFile, 'tests/labs/sweep-parity', '--no-file-parallelism'],
        environment,
      ),
    )
  if (positionals.length === 0 && shard.number === shard.total)
    steps.push(createVitestStep('engine', engineTests, { ORRERY_SUITE: 'deep' }))
  return [...steps, ...(isSharded ? shippedLabs.map(createShardStep) : [])]
}

const shippedLabs = labs.filter((id) => id !== '_template')
await runSteps([
  createBuildStep('workers'),
  ...(values.merge
    ? shippedLabs.map((lab) => createProgramStep(lab, [cli, 'merge', path.join(results, lab)]))
    : listTestSteps()),
])
