/** Corrects the grammar of the messages in a run's result. */
import type { FinishedRunOutcome } from '../judging/run-outcome.ts'

/** Many checks insert a count before a fixed plural. */
const oneTimes = /(?<=[a-z] )1 times(?=$|[.,;:]| (?:in|within|for|to|but|and)\b)/g

export function rewordOutcome(outcome: FinishedRunOutcome): FinishedRunOutcome {
  return {
    ...outcome,
    checks: outcome.checks.map((check) => {
      if (check.witness === null) return check
      const because = check.witness.because.replace(oneTimes, 'once')
      return { ...check, witness: { ...check.witness, because } }
    }),
  }
}
