import { z } from 'zod'
import { isWorkspaceId, type WorkspaceId } from './workspace-id.ts'

export const workspaceIdSchema = z.custom<WorkspaceId>(
  isWorkspaceId,
  'must be a workspace such as variant:naive or exercise:retry',
)

/**
 * The workspace that the `code` of a request came from. With it, `code` is complete: saved edits
 * are checked for consent, but they are never added.
 */
export const sourceWorkspaceField = { workspace: workspaceIdSchema.optional() }
