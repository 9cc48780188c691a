/**
 * `npm run lab:update -- LAB…` updates everything that derives from the files of a lab, and then
 * verifies the lab. Without an ID, it selects the labs that have changed. It stops at the first
 * step that fails, and it can be repeated.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, rmSync } from 'node:fs'
import path from 'node:path'
import { importSource, root } from '../import-source.mjs'
import { readChanges } from '../test/recent-changes.mjs'
import { listChangedLabs } from '../test/select-units.mjs'
import {
  exitWithUsageError,
  getLabPath,
  listLabs,
  parseCommandLine,
  requireLabs,
} from '../test/test-steps.mjs'

const usage =
  'npm run lab:update -- [LAB…] [--base COMMIT] [--variants] [--to DIR] [--thorough] [--renew] [--no-tests]'
const { values, positionals } = parseCommandLine(usage, {
  base: { type: 'string' },
  variants: { type: 'boolean' },
  to: { type: 'string' },
  thorough: { type: 'boolean' },
  renew: { type: 'boolean' },
  'no-tests': { type: 'boolean' },
})
requireLabs(positionals)

const base = values.base ?? 'HEAD'
const cli = 'out/workers/cli.js'

/** @param {string} title */
const printStep = (title) => console.log(`\n── ${title}`)

/**
 * @param {readonly string[]} args
 * @param {string} advice The message if the program fails.
 * @param {boolean} isQuiet Hides the standard output of a program that succeeds.
 */
function runNode(args, advice, isQuiet = false) {
  const { status, stdout } = spawnSync(process.execPath, args, {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', isQuiet ? 'pipe' : 'inherit', 'inherit'],
  })
  if (status === 0) return
  process.stdout.write(stdout ?? '')
  throw new Error(advice)
}

/**
 * Returns Git's ID of a file or folder in the base commit, or null if the commit lacks it.
 * @param {string} file
 */
const findCommittedId = (file) => runGit('rev-parse', '--verify', '--quiet', `${base}:${file}`)

/** @param {string[]} args */
function runGit(...args) {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  return status === 0 ? stdout.trimEnd() : null
}

function selectLabs() {
  const history = readChanges(root, base)
  if ('error' in history) return exitWithUsageError(history.error)
  const labs = positionals.length > 0 ? positionals : listChangedLabs(history.changes, listLabs())
  if (labs.length === 0) exitWithUsageError(`No lab has changed, so name one.\nUsage: ${usage}`)
  return labs
}

/** @param {readonly string[]} labs */
function formatLabs(labs) {
  const biome = ['node_modules/@biomejs/biome/bin/biome', 'check', '--linter-enabled=false']
  runNode([...biome, '--write', ...labs.map(getLabPath)], 'Correct the syntax errors.', true)
}

/** @param {readonly string[]} labs */
async function copySharedFiles(labs) {
  /** @type {typeof import('./shared-files.ts')} */
  const { spreadSharedFiles } = await importSource('scripts/content/shared-files.ts')
  const written = spreadSharedFiles(path.join(root, 'patterns'), ({ lab, file }) => {
    const committed = findCommittedId(`patterns/${file}`)
    if (committed === null || !labs.includes(lab)) return false
    return committed !== runGit('hash-object', `patterns/${file}`)
  })
  for (const { file } of written) console.log(`Wrote patterns/${file}`)
}

/**
 * Returns the labs that have the same change to a shared file as one of `labs`. A repeated command
 * has nothing to copy, but it must still finish those labs.
 * @param {readonly string[]} labs
 */
async function listLabsWithSameEdit(labs) {
  /** @type {typeof import('./shared-files.ts')} */
  const shared = await importSource('scripts/content/shared-files.ts')
  const diff = runGit('diff', '--name-only', '--diff-filter=M', base, '--', 'patterns') ?? ''
  const modified = new Set(diff.split('\n'))
  return shared.sharedFileNames.flatMap((name) => {
    const edited = shared
      .listSharedCopies(path.join(root, 'patterns'), name)
      .filter(({ file }) => modified.has(`patterns/${file}`))
      .map(({ lab }) => lab)
    return edited.some((lab) => labs.includes(lab)) ? edited : []
  })
}

/**
 * A rebase needs the services to which the patches apply. After an update that is not committed,
 * Git does not have those, so each update leaves a copy of the lab as a checkpoint.
 * @param {string} lab
 */
function rebaseLab(lab) {
  const folder = getLabPath(lab)
  const checkpoints = path.join(root, 'out', 'lab-update', lab)
  const committed = findCommittedId(folder)
  const checkpoint = path.join(checkpoints, committed ?? 'new')
  const saveCheckpoint = () => {
    rmSync(checkpoints, { recursive: true, force: true })
    cpSync(path.join(root, folder), checkpoint, { recursive: true })
  }
  const rebase = () => {
    const args = [
      cli,
      'patch',
      lab,
      '--rebase',
      '--base',
      existsSync(checkpoint) ? checkpoint : base,
    ]
    if (values.variants) args.push('--variants')
    if (values.to !== undefined) args.push('--to', path.join(values.to, lab))
    const advice = 'If you have already committed the change, add --base with the commit before it.'
    runNode(args, `Correct ${lab}, and repeat the command. ${advice}`)
    saveCheckpoint()
  }
  if (committed === null && !existsSync(checkpoint)) return saveCheckpoint()
  rebase()
  // A new name can make a line of a variant too long, and patches also quote the variants.
  formatLabs([lab])
  if (runGit('diff', '--no-index', '--quiet', checkpoint, folder) === null) rebase()
}

/** @param {readonly string[]} labs */
function testLabs(labs) {
  const args = ['scripts/test/test-lab.mjs', ...labs]
  if (values.base !== undefined) args.push('--base', values.base)
  if (values.thorough) args.push('--thorough')
  if (values.renew) args.push('--renew')
  runNode(args, 'Correct the problems above, and repeat the command.')
}

/** @param {string} lab */
const lacksThumbnail = (lab) =>
  !existsSync(path.join(root, getLabPath(lab), 'thumbnail.light.webp'))

async function updateLabs() {
  const selected = selectLabs()
  runNode(['scripts/build.mjs', '--quiet', 'workers'], 'The build failed.')
  printStep('formatting and shared files')
  formatLabs(selected)
  await copySharedFiles(selected)
  const labs = [...new Set([...selected, ...(await listLabsWithSameEdit(selected))])]
  const shipped = labs.filter((lab) => lab !== '_template')

  printStep('patches and quotations')
  for (const lab of labs) rebaseLab(lab)
  printStep('stable IDs')
  for (const lab of shipped)
    runNode(['scripts/release/lab-ids.mjs', lab], `Restore the released IDs of ${lab}.`, true)
  printStep('live numbers and excerpts')
  for (const lab of labs)
    runNode([cli, 'note', lab, '--write'], `Correct the wrong links of ${lab}.`, true)

  const newLabs = shipped.filter(lacksThumbnail)
  if (newLabs.length > 0) {
    printStep('thumbnails')
    runNode(['scripts/content/figures.mjs', '--thumbnails', ...newLabs], 'Drawing a figure failed.')
  }
  if (!values['no-tests']) testLabs(labs)
  const status = runGit('status', '--short', '--', 'patterns', 'resources')
  console.log(status ? `\nReview and commit these files:\n${status}` : '\nNothing has changed.')
  if (values['no-tests'])
    console.log('The labs are not verified, and their records can be outdated.')
}

try {
  await updateLabs()
} catch (error) {
  console.error(`\n${error instanceof Error ? error.message : error}`)
  process.exitCode = 1
}
