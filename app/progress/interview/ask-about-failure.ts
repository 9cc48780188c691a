/**
 * Turns the first failure of a presented design into the interviewer's question.
 *
 * One requirement can fail in several ways. "No seat is sold twice" fails if two orders share a
 * seat, and also if an order gets a seat that does not exist. The recorded reason therefore selects
 * the question. The reason itself is not shown, because it can give the cause away. The question
 * repeats only what happened to the machines.
 */
import type { DesignRequirement, DesignResult } from '../../contract/challenges.ts'
import { findFirstFailure } from '../../design/diagnosis/list-violations.ts'

export interface FailureQuestion {
  readonly requirement: string
  /** The reason must contain one of these, in which `…` stands for any text. */
  readonly phrases: readonly string[]
  readonly text: string
}

/** Returns undefined unless a requirement failed in a design that ran to the end. */
export function askAboutFailure(
  questions: readonly FailureQuestion[],
  result: Pick<DesignResult, 'requirements' | 'failure' | 'error'> &
    Partial<Pick<DesignResult, 'cause' | 'bottleneck' | 'measurements'>>,
): string | undefined {
  const failed = result.error ? undefined : findFirstFailure(result)
  if (failed === undefined) return undefined
  const { id, name, reason = '' } = failed
  if (reason.includes('does not have the form that the brief describes'))
    return 'A user got a response that does not have the form that the API promises. How?'
  const written = questions.find(
    ({ requirement, phrases }) =>
      requirement === id && phrases.some((phrase) => containsPhrase(reason, phrase)),
  )
  const question =
    written?.text ??
    askAboutObjective(failed) ??
    askAboutProbe(reason) ??
    `Your design broke the requirement “${name}.” How?`
  // An instance that is down because of its own memory is a symptom, and not the scenario's fault.
  const hasExhaustedMemory = `${result.cause} ${result.bottleneck}`.includes('ran out of memory')
  // The result of an overload shows the exhausted machine, and not the outages of the scenario.
  const isOverload =
    result.measurements?.exhausted && (result.failure?.isOverload ?? !result.failure)
  const fault = hasExhaustedMemory || isOverload ? undefined : findFault(failed)
  return fault ? `In this scenario, ${fault}. ${question}` : question
}

/** Returns the fault that the failure met, without what the design lacked. */
function findFault({ id, reason = '' }: DesignRequirement): string | undefined {
  const crashed = /The instance (\S+) crashed/.exec(reason)?.[1]
  if (crashed) return `\`${crashed}\` crashed while it was working on a write`
  if (id !== 'availability' && id !== 'latency') return undefined
  const incident = /^[^:]*?, while (.+?)(?: and had no standby)?\.(?: |$)/.exec(reason)?.[1]
  return incident
    ?.replace(/^(?!zone )(?:database\/)?(\S+)/, '`$1`')
    .replace('was partitioned', 'was cut off from the other machines')
}

function containsPhrase(reason: string, phrase: string): boolean {
  let position = 0
  for (const part of phrase.split(' … ')) {
    const index = reason.indexOf(part, position)
    if (index < 0) return false
    position = index + part.length
  }
  return true
}

/** All challenges have these requirements. */
function askAboutObjective(failed: DesignRequirement): string | undefined {
  const { id, measured, limit, reason = '' } = failed
  switch (id) {
    case 'budget':
      return `Your design costs $${measured} a month, and the budget is $${limit}. What would you give up?`
    case 'availability':
      return `Users got an error or no response for ${measured}% of their requests, and the limit is ${limit}%. Why?`
    case 'latency':
      return Number.isFinite(measured)
        ? `One request in a hundred took about ${measured} ms or longer, and the limit in this scenario is ${limit} ms. Where does the time go?`
        : 'Users got an error or no response for at least 1% of their requests. Why?'
    case 'audit': {
      const method = /^The audit could not call (\S+)\. /.exec(reason)?.[1]
      return method
        ? `After the traffic had ended, a user called \`${method}\` and got an error or no response. Why?`
        : 'A user was still waiting when the scenario ended. Why?'
    }
    default:
      return undefined
  }
}

/** A probe sends one write and reads it back. */
function askAboutProbe(reason: string): string | undefined {
  const write = /^The call to (\w+) for /.exec(reason)?.[1]
  if (write === undefined) return undefined
  if (reason.includes('must take effect once'))
    return `One \`${write}\` request took effect more than once. How?`
  if (reason.includes('took effect only in part'))
    return `One \`${write}\` request took effect only in part: one read showed its result, and another did not. How?`
  return undefined
}
