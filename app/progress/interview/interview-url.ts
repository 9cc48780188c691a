/** Parses and formats the URLs of interviews, such as `#/interview/bank`. */

export interface InterviewAddress {
  readonly challenge: string
  /** Names one of the user's interviews. It is absent for the page that starts one. */
  readonly startedAt?: string | undefined
  /** A question that the start page shows with its answer, because a search found it. */
  readonly question?: string | undefined
}

export function formatInterviewUrlHash({
  challenge,
  startedAt,
  question,
}: InterviewAddress): string {
  const path = `#/interview/${challenge}${startedAt ? `/${startedAt}` : ''}`
  return question ? `${path}?question=${question}` : path
}

/** Returns null if the hash belongs to another page. */
export function parseInterviewUrlHash(hash: string): InterviewAddress | null {
  const [, challenge, startedAt, question] =
    /^#\/interview\/([a-z0-9-]+)(?:\/(.+)|\?question=(.+))?/.exec(hash) ?? []
  return challenge === undefined ? null : { challenge, startedAt, question }
}
