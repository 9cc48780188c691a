import type { ApiParams } from '../../../app/contract/api.ts'

/** The window's description of a run. */
export type RunRequest = ApiParams<'startRun'>
