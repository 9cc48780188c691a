/** Reads from Git which files have changed recently. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import path from 'node:path'

/**
 * A change is one commit, or all uncommitted edits.
 * @typedef {{ name: string, files: string[] }} Change
 */

const recentCommitCount = 200

/**
 * @param {string} folder
 * @param {readonly string[]} args
 */
function runGit(folder, args) {
  const result = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 28 })
  return result.status === 0 ? result.stdout : null
}

/**
 * Returns the last commit that `HEAD` shares with a branch, or null if there is none.
 * @param {string} folder
 */
export const findBranchPoint = (folder, branch = 'main') =>
  runGit(folder, ['merge-base', '--end-of-options', branch, 'HEAD'])?.trim() ?? null

/**
 * Returns the number of commits up to `HEAD`, or null if the history is missing or shallow.
 * @param {string} folder
 */
export function countCommits(folder) {
  if (runGit(folder, ['rev-parse', '--is-shallow-repository'])?.trim() !== 'false') return null
  const count = runGit(folder, ['rev-list', '--count', 'HEAD', '--'])
  return count === null ? null : Number(count)
}

/**
 * Returns the changes, newest first. A clone does not show which commits have been tested, so
 * without a base, all recent commits count.
 * @param {string} folder
 * @param {string} [base]
 * @returns {{ changes: Change[], summary: string } | { error: string }}
 */
export function readChanges(folder, base) {
  const git = (/** @type {string[]} */ ...args) => runGit(folder, args)
  // An unpacked source archive can be inside an unrelated repository.
  if (!existsSync(path.join(folder, '.git')) || git('rev-parse', 'HEAD') === null) {
    const reason = 'Git is not installed or cannot read the history of this folder'
    return base === undefined
      ? { changes: [], summary: `${reason}, so the changes are unknown.` }
      : { error: `${reason}. Omit --base.` }
  }
  const ancestor = base === undefined ? '' : findBranchPoint(folder, base)
  if (ancestor === null) {
    const advice = 'Correct the name, or run `git fetch --unshallow` in a shallow clone.'
    return { error: `--base "${base}" is not a commit that shares history with HEAD. ${advice}` }
  }
  const range = ancestor ? `${ancestor}..HEAD` : `--max-count=${recentCommitCount}`
  const names = ['--name-only', '--no-renames', '-z']
  const log = git('log', range, '--first-parent', '-m', '--format=%x01%h %p', ...names, '--')
  if (log === null) return { error: '`git log` failed. Run `git fsck` to check the repository.' }
  /** @param {string | null} output */
  const split = (output) => (output ?? '').split(/\0\n?/).filter(Boolean)
  const commits = log.split('\x01').flatMap((entry) => {
    const [header = '', ...files] = split(entry)
    const [name = '', parent] = header.split(' ')
    // The oldest commit of a shallow clone has no parent, and it appears to add every file.
    return parent ? [{ name, files }] : []
  })
  const uncommitted = [
    ...split(git('diff', ...names, 'HEAD', '--')),
    ...split(git('ls-files', '--others', '--exclude-standard', '-z')),
  ]
  const changes = [{ name: 'uncommitted', files: uncommitted }, ...commits].filter(
    ({ files }) => files.length > 0,
  )
  const subject = ancestor ? `Commits since ${base}` : 'Recent commits'
  const isShallow = !ancestor && git('rev-parse', '--is-shallow-repository')?.trim() === 'true'
  const warning = isShallow ? ' This clone is shallow, so earlier changes are unknown.' : ''
  const summary = `${subject}: ${commits.length}. Uncommitted files: ${uncommitted.length}.${warning}`
  return { changes, summary }
}
