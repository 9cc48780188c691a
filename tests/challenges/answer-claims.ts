/** Compares the numbers of a worked answer with the verdict on one of its boards. */
import {
  type Answer,
  getAnswerPath,
  parseAnswer,
  type StatedMeasurement,
} from '../../app/design/answer/parse-answer.ts'
import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import type { DesignVerdict } from '../../app/design/challenge/verdict-types.ts'

export function readAnswer({ id, library }: Challenge): Answer {
  return parseAnswer(id, library[getAnswerPath(id)] ?? '')
}

/** Returns the measured value, and by how much the text may differ from it. */
function measure(verdict: DesignVerdict, subject: string, points: number) {
  if (subject === 'bill') return { measured: verdict.bill, tolerance: 0 }
  const [trial, ...rest] = subject.split('/')
  const name = rest.join('/')
  const usage = verdict.usage.find((item) => item.trial === trial)
  const machine = usage?.machines.find((item) => item.name === name)
  if (machine) return { measured: Math.round(machine.utilization * 100), tolerance: points }
  const { measured } =
    verdict.requirements.find((item) => item.trial === trial && item.id === name) ?? {}
  return { measured, tolerance: (measured ?? 0) / 4 }
}

/**
 * Returns a sentence for each number that the verdict does not confirm. The figure next to the text
 * shows the utilization of the first seed, so only other seeds get a wider tolerance.
 */
export function listWrongNumbers(
  stated: readonly StatedMeasurement[],
  verdict: DesignVerdict,
  hasOtherSeeds = false,
): string[] {
  return stated.flatMap(({ board, subject, value }) => {
    const { measured, tolerance } = measure(verdict, subject, hasOtherSeeds ? 5 : 2)
    if (typeof measured === 'number' && Math.abs(measured - value) <= tolerance) return []
    return `The answer states ${value} for ${board}/${subject}, but the run measured ${measured ?? 'nothing'}.`
  })
}
