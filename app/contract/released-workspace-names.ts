/**
 * Translates workspaces to and from the names of their folders in `answers/`. Released links,
 * preferences, and contract methods carry the same names in a field named `exercise`.
 */

import type { WorkspaceId, WorkspaceSubject } from './workspace-id.ts'
import { formatWorkspaceId } from './workspace-id.ts'

export function formatStoredWorkspaceName(subject: WorkspaceSubject): string {
  if (subject.kind === 'exercise') return subject.exercise
  if (subject.kind === 'variant') return `variant--${subject.variant}`
  return `experiment--${subject.variant}--${subject.key}`
}

export function parseStoredWorkspaceName(name: string): WorkspaceSubject {
  const variant = /^variant--(.+)$/.exec(name)
  if (variant) return { kind: 'variant', variant: variant[1]! }
  const experiment = /^experiment--(.+)--([0-9a-f]{16})$/.exec(name)
  if (experiment) return { kind: 'experiment', variant: experiment[1]!, key: experiment[2]! }
  return { kind: 'exercise', exercise: name }
}

export const getStoredWorkspaceId = (name: string): WorkspaceId =>
  formatWorkspaceId(parseStoredWorkspaceName(name))
