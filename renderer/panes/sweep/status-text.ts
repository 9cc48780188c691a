import type {
  SweepMode,
  SweepProgress,
  SweepResult,
} from '../../../app/model/protocol/sweep-types.ts'
import { stripCodeSpans } from '../../base/controls/code-spans.ts'
import { t } from '../../base/i18n/translate.ts'

/** Formats the completed runs, the rate, and the number of failures. */
export function formatSweepProgressText(progress: SweepProgress | null, elapsedMs: number): string {
  if (progress === null) return t('search.starting')
  const { done, total, violations, reducing, racing } = progress
  if (racing === true) return t('search.testingRaces', { done, total })
  if (reducing === true) return t('search.minimizing', { done })
  const perSecond = Math.round((done * 1000) / Math.max(1, elapsedMs))
  return t('search.progress', { done, total, perSecond, violations })
}

/** Summarizes the result as a list of sentences. */
export function formatSweepSummary(mode: SweepMode, result: SweepResult): string[] {
  const { schedules, violations, pruned, limited, unfinished, error } = result
  if (schedules === 0 && error?.code === 'stopped') return [t('search.stoppedBeforeFirstRun')]
  const runs = schedules + (result.races?.runs ?? 0) + (result.races?.search?.orders ?? 0)
  const isComplete = unfinished === null && !result.races?.untested
  const head =
    violations === 0
      ? t(isComplete ? 'search.allRunsPassed' : 'search.noVerdict', { runs })
      : t('search.someRunsFailed', { runs, violations })
  const sentences = [error?.code === 'stopped' ? t('search.stoppedAfter', { head }) : head]
  if (mode === 'orders' && pruned > 0) {
    sentences.push(t('search.equivalentRunsSkipped', { pruned }))
  }
  if (limited && error === null) sentences.push(t('search.runLimitHint'))
  if (unfinished !== null) {
    const { count, because } = unfinished
    sentences.push(t('search.notEvaluated', { count, because: stripCodeSpans(because) }))
  }
  return sentences
}
