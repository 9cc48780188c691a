import type { ApiParams } from '../../app/contract/api.ts'
import type { ApiClient } from '../../app/contract/client.ts'
import { patternWorkspaceId } from '../../app/contract/workspace-id.ts'

type RunCode = Pick<ApiParams<'startRun'>, 'variant' | 'workspace' | 'base' | 'code'>

/** Returns the fields with which a window runs the saved edits of `pattern`, or a saved answer. */
export async function readSavedCode(
  client: ApiClient,
  lab: string,
  exercise?: string,
): Promise<RunCode> {
  const { edits, exerciseCode } = await client.openLab({ lab })
  const answer = exerciseCode?.find((candidate) => candidate.exercise === exercise)
  if (answer === undefined) return { variant: 'mine', workspace: patternWorkspaceId, code: edits }
  const code = { ...answer.start, ...answer.edits }
  return { variant: 'mine', workspace: `exercise:${exercise}`, base: answer.variant, code }
}
