/** What a search says of itself. */
import type { SweepMode, SweepProgress, SweepResult } from '../../app/protocol/sweep.ts'
import { t } from '../i18n/translate.ts'

/** How far it is: `312 of 1,000 runs, 85 a second, 3 failed`. */
export function searchedText(progress: SweepProgress | null, passedMs: number): string {
  if (progress === null) return t('search.starting')
  const { done, total, violations, reducing } = progress
  if (reducing === true) return t('search.makingItSmallerTries', { done })
  const perSecond = Math.round((done * 1000) / Math.max(1, passedMs))
  return t('search.ofRunsASecond', { done, total, perSecond, violations })
}

/** What came out of it, in sentences. */
export function resultText(mode: SweepMode, result: SweepResult): string[] {
  const { schedules, violations, pruned, limited, unfinished, error } = result
  if (schedules === 0 && error?.code === 'stopped') return [t('search.stoppedBeforeTheFirst')]
  const head =
    violations === 0
      ? t('search.andEveryCheckHeld', { runs: schedules })
      : t('search.andInOfThem', { runs: schedules, violations })
  const sentences = [error?.code === 'stopped' ? t('search.stoppedAfter', { head }) : head]
  if (mode === 'orders' && pruned > 0) {
    sentences.push(t('search.moreWouldHaveBeen', { pruned }))
  }
  if (limited && error === null) sentences.push(t('search.thereAreMoreTo'))
  if (unfinished !== null) {
    const { count, because } = unfinished
    sentences.push(t('search.withoutAVerdict', { count, because }))
  }
  return sentences
}
