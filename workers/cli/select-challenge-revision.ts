/** Selects the revision of a challenge by which the command line judges a design. */
import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import { getRevision } from '../../app/design/challenge/challenge-revision.ts'
import { readArchivedChallenges } from '../read-challenges.ts'
import type { ChallengeArgs } from './args/challenge.ts'
import type { RevisionArg } from './args/revision.ts'
import { UsageError } from './args/usage-error.ts'
import { readDesignRevision } from './read-design-folder.ts'
import type { CliCommandContext } from './resolve-run-arguments.ts'

/** The last revision whose designs did not record it. */
export const lastUnrecordedRevision = 3

export function findChallengeRevision(
  labsFolder: string,
  current: Challenge,
  revision: RevisionArg,
): Challenge | undefined {
  if (revision === 'current' || revision === getRevision(current)) return current
  return readArchivedChallenges(labsFolder, revision).find(({ id }) => id === current.id)
}

export const formatArchiveNotice = (challenge: Challenge, reason: string): string =>
  `Using archived revision ${getRevision(challenge)} of ${challenge.id}, because ${reason}. ` +
  'To use the current challenge, add --revision current.'

/** Throws a {@link UsageError} if the revision does not exist. */
export function selectChallengeRevision(
  context: CliCommandContext,
  current: Challenge,
  { folder, revision: requested }: ChallengeArgs,
): Challenge {
  const named = requested ?? readDesignRevision(folder, current)
  const challenge = findChallengeRevision(context.folder, current, named ?? lastUnrecordedRevision)
  if (challenge === undefined && named !== undefined) {
    throw new UsageError(
      `This version of Orrery does not have revision ${named} of ${current.id}. To use revision ${getRevision(current)}, specify --revision current.`,
    )
  }
  if (challenge?.archivedPlatform && requested === undefined) {
    const reason = named ? 'the design names it' : 'the design names no revision'
    context.terminal.warnOnce(formatArchiveNotice(challenge, reason))
  }
  return challenge ?? current
}
