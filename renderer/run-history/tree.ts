/** Kept runs as a tree: branches under the run they were made from. */
import { type CheckResult, isViolated, verdictWord } from '../../app/protocol/run.ts'
import { t } from '../i18n/translate.ts'

interface Node {
  readonly id: number
  readonly branch: { readonly parent: number } | null
}

/** A run and how deep it hangs; `rails` says for each level above whether its line goes on. */
export interface Leaf<Run> {
  readonly run: Run
  readonly rails: readonly boolean[]
  /** Nothing of the same parent comes after it. */
  readonly last: boolean
}

/** Roots in the order they were made, each followed by its branches. */
export function treeOf<Run extends Node>(runs: readonly Run[]): Leaf<Run>[] {
  const known = new Set(runs.map(({ id }) => id))
  const parentOf = ({ branch }: Run) => (branch && known.has(branch.parent) ? branch.parent : null)
  const leaves: Leaf<Run>[] = []
  const add = (parent: number | null, rails: readonly boolean[]) => {
    const children = runs.filter((run) => parentOf(run) === parent)
    for (const [at, run] of children.entries()) {
      const last = at === children.length - 1
      leaves.push({ run, rails, last })
      add(run.id, parent === null ? [] : [...rails, !last])
    }
  }
  add(null, [])
  return leaves
}

/** The run at the top of a run's tree. */
export function rootOf<Run extends Node>(runs: readonly Run[], id: number): Run | undefined {
  let at = runs.find((run) => run.id === id)
  for (;;) {
    const parent = at?.branch?.parent
    const above = runs.find((run) => run.id === parent)
    if (above === undefined) return at
    at = above
  }
}

/** `2 held, 1 failed, 1 unseen`: unseen is a `sometimes` that never happened, seen is held. */
export function verdictText(checks: readonly CheckResult[]): string {
  if (checks.length === 0) return t('runs.noChecks')
  const words = checks.map((check) => (check.held ? 'held' : verdictWord(check)))
  return ['held', 'failed', 'unseen', 'not judged']
    .map((word) => [word, words.filter((one) => one === word).length] as const)
    .filter(([, count]) => count > 0)
    .map(([word, count]) => t('runs.judged', { count, word }))
    .join(', ')
}

/** Names of checks that fail where the parent's did not, and the other way round. */
export function changedChecks(
  checks: readonly CheckResult[],
  before: readonly CheckResult[],
): { nowHeld: string[]; nowFailed: string[] } {
  const failed = new Map(before.map((check) => [check.name, isViolated(check)]))
  const nowHeld = checks.filter((check) => failed.get(check.name) === true && check.held)
  const nowFailed = checks.filter((check) => failed.get(check.name) === false && isViolated(check))
  return {
    nowHeld: nowHeld.map(({ name }) => name),
    nowFailed: nowFailed.map(({ name }) => name),
  }
}
