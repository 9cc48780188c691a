/** Keeps the results of `test:full` for `--continue`, and summarizes them. */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { getGroup, timesFile } from './test-plan.mjs'
import { readJsonLines } from './test-report.mjs'
import { root } from './test-steps.mjs'

/**
 * @import { TestUnit } from './test-plan.mjs'
 * @import { UnitResult } from './test-units.mjs'
 */

/** Names the commit, and any edits to its files except those that `--measure` makes. */
export function describeSources() {
  /** @param {string[]} args */
  const git = (...args) => spawnSync('git', args, { cwd: root, maxBuffer: 1 << 30 }).stdout ?? ''
  const commit = String(git('rev-parse', '--short', 'HEAD')).trim()
  if (commit === '') return 'sources without a commit'
  const edits = git('diff', 'HEAD', '--', '.', `:!${timesFile}`, ':!*/record.json')
  if (edits.length === 0) return `commit ${commit}`
  return `commit ${commit} with the edits ${createHash('sha256').update(edits).digest('hex').slice(0, 8)}`
}

/** The results of the units on one state of the sources. Results of any other are discarded. */
export class ResultStore {
  #file
  #sources
  /** @type {Map<string, UnitResult>} */
  #results

  /**
   * @param {string} file
   * @param {string} sources
   */
  constructor(file, sources) {
    this.#file = file
    this.#sources = sources
    mkdirSync(path.dirname(file), { recursive: true })
    appendFileSync(file, '')
    /** @type {{ sources: string, result: UnitResult }[]} */
    const lines = readJsonLines(file)
    const current = lines.filter((line) => line.sources === sources)
    this.#results = new Map(current.map(({ result }) => [result.name, result]))
  }

  /** @param {TestUnit} unit */
  find({ name }) {
    return this.#results.get(name)
  }

  /**
   * A unit that skipped every test runs again, because its server may have been installed since.
   * @param {TestUnit} unit
   */
  hasPassed(unit) {
    const result = this.find(unit)
    return result !== undefined && result.failed === 0 && result.passed > 0
  }

  /**
   * Repeating a few units keeps the results of all others.
   * @param {readonly TestUnit[]} units
   */
  discard(units) {
    for (const { name } of units) this.#results.delete(name)
    writeFileSync(this.#file, '')
    for (const result of [...this.#results.values()]) this.add(result)
  }

  /** @param {UnitResult} result */
  add(result) {
    this.#results.set(result.name, result)
    appendFileSync(this.#file, `${JSON.stringify({ sources: this.#sources, result })}\n`)
  }

  /**
   * Returns the lines of the summary, which includes the results from before an interruption.
   * @param {readonly TestUnit[]} units
   */
  summarize(units) {
    const results = units.flatMap((unit) => this.find(unit) ?? [])
    const skips = results
      .filter(({ skipped }) => skipped > 0)
      .map(({ name, passed, failed, skipped, skipReasons }) => {
        const share = `${skipped} of ${passed + failed + skipped} tests`
        return `Skipped in ${name} (${share}): ${skipReasons.join(' ')}`
      })
    /** @type {(title: string, members: readonly TestUnit[]) => string} */
    const formatTime = (title, members) => {
      const seconds = members.reduce((sum, unit) => sum + (this.find(unit)?.cpuSeconds ?? 0), 0)
      return `${(seconds / 60).toFixed(1).padStart(6)} CPU minutes  ${title}`
    }
    const groups = [...Map.groupBy(units, getGroup)].map((group) => formatTime(...group))
    const times = process.platform === 'linux' ? [...groups, formatTime('All', units)] : []
    const passed = units.filter((unit) => this.hasPassed(unit)).length
    return [...skips, ...times, `${passed} of ${units.length} units passed on ${this.#sources}.`]
  }
}
