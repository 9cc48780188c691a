/** Tracks which revision of the open lab the window displays. */
import type { LabRevisionInfo } from '../../../app/contract/revisions.ts'
import { createStore } from '../../create-store.ts'

/** `revisions` is undefined for a lab without archived revisions. */
export const labRevisionStore = createStore<{
  lab: string | null
  revisions: LabRevisionInfo | undefined
}>({ lab: null, revisions: undefined })

/** Returns the parameter that makes a call use the displayed revision, if the lab is open. */
export function getRevisionParam(lab: string): { revision?: number } {
  const { lab: openLab, revisions } = labRevisionStore.get()
  return openLab === lab && revisions !== undefined ? { revision: revisions.revision } : {}
}

/** Returns a key that identifies a lab and, if it is open, its displayed revision. */
export function getLabRevisionKey(lab: string): string {
  const { revision } = getRevisionParam(lab)
  return revision === undefined ? lab : `${lab}@${revision}`
}

/** Returns whether a revision of the open lab is the displayed one. */
export function isRevisionDisplayed(revision: number | 'current'): boolean {
  const { revisions } = labRevisionStore.get()
  if (revisions === undefined) return true
  if (revision !== 'current') return revision === revisions.revision
  return !revisions.archived || revisions.current === null
}
