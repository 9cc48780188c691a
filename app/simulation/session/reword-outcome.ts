/** Prepares the messages of a run's result, so that no reader has to convert them. */
import { toStandardWording, usesEarlierWording } from '../../model/trace/text/engine-messages.ts'
import type { FinishedRunOutcome } from '../judging/run-outcome.ts'

/** Many checks insert a count before a fixed plural. */
const oneTimes = /(?<=[a-z] )1 times(?=$|[.,;:]| (?:in|within|for|to|but|and)\b)/g

const reword = (text: string): string => (usesEarlierWording() ? toStandardWording(text) : text)
const rewordMessage = <Item extends { message: string }>(item: Item): Item => ({
  ...item,
  message: reword(item.message),
})

export function rewordOutcome(outcome: FinishedRunOutcome): FinishedRunOutcome {
  const { checks, error, uncaught, remarks } = outcome
  return {
    ...outcome,
    checks: checks.map((check) => {
      if (check.witness === null) return check
      const because = reword(check.witness.because).replace(oneTimes, 'once')
      return { ...check, witness: { ...check.witness, because } }
    }),
    error: error && rewordMessage(error),
    uncaught: uncaught.map(rewordMessage),
    remarks: remarks.map(rewordMessage),
  }
}
