/** A check's outcome in words. */
import { type CheckResult, isViolated, verdictWord } from '../../app/protocol/run.ts'
import { t } from '../i18n/translate.ts'

/** The sign beside it: a cross is of what failed alone. */
export function signOf(check: CheckResult): 'check' | 'cross' | 'minus' {
  if (check.held) return 'check'
  return isViolated(check) ? 'cross' : 'minus'
}

/** What to say of a check, and the words that lead to its place in the run ('' for none). */
export function verdictOf(check: CheckResult, events: number): { words: string; link: string } {
  const { kind, judged, held, witness, count } = check
  if (!judged)
    return {
      words: `${t('checks.verdict', { word: verdictWord(check) })}: ${witness?.because}`,
      link: '',
    }
  if (kind === 'sometimes') {
    if (!held) return { words: t('checks.neverHappenedInThis'), link: '' }
    // One witness may be all that the check looked for: that is not `once`.
    return count > 1
      ? { words: t('checks.happenedTimes', { count }), link: t('checks.first') }
      : { words: t('checks.happened'), link: t('checks.seeIt') }
  }
  if (held) {
    return kind === 'always'
      ? { words: t('checks.heldAtEvents', { events }), link: '' }
      : { words: t('checks.heldAtTheEnd'), link: '' }
  }
  const because = (witness?.because ?? t('checks.itDidNotHold')).replace(/\.$/, '')
  if (witness === null) return { words: because, link: '' }
  return {
    words: `${because},`,
    link: count > 1 ? t('checks.firstOf', { count }) : t('checks.seeIt'),
  }
}
