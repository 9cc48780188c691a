/** Identifies a workspace, which is one set of the user's edits within a lab. */

/**
 * - `variant:naive` holds the edits of a variant.
 * - `exercise:tidy-outbox` holds the answer to an exercise.
 * - `experiment:naive/<key>` holds the draft of a note's experiment, which starts from a variant.
 *
 * An ID is a string, so it can be compared with `===` and used as a key.
 */
export type WorkspaceId = `${'variant' | 'exercise' | 'experiment'}:${string}`

export type WorkspaceSubject =
  | { readonly kind: 'variant'; readonly variant: string }
  | { readonly kind: 'exercise'; readonly exercise: string }
  /** The key has 16 hexadecimal digits, such as `hashText` of the note's stable ID. */
  | { readonly kind: 'experiment'; readonly variant: string; readonly key: string }

/** The variant of an experiment is limited so that the name of its folder remains valid. */
const workspaceIdPattern =
  /^(?:variant:[a-z0-9-]{1,64}|exercise:.{1,100}|experiment:[a-z0-9-]{1,34}\/[0-9a-f]{16})$/s

export const isWorkspaceId = (value: unknown): value is WorkspaceId =>
  typeof value === 'string' && workspaceIdPattern.test(value)

export function formatWorkspaceId(subject: WorkspaceSubject): WorkspaceId {
  if (subject.kind === 'exercise') return `exercise:${subject.exercise}`
  if (subject.kind === 'experiment') return `experiment:${subject.variant}/${subject.key}`
  return `variant:${subject.variant}`
}

export function parseWorkspaceId(id: WorkspaceId): WorkspaceSubject {
  const name = id.slice(id.indexOf(':') + 1)
  if (id.startsWith('exercise:')) return { kind: 'exercise', exercise: name }
  const [variant = '', suffix = ''] = name.split('/')
  if (id.startsWith('experiment:')) return { kind: 'experiment', variant, key: suffix }
  return { kind: 'variant', variant }
}

/** The workspace of a lab without edits, and the only workspace of a design. */
export const patternWorkspaceId: WorkspaceId = 'variant:pattern'
