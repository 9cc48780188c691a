/** The text by which a window and the main process compare two versions of a stored record. */
import { hashText } from '../analysis/formats/text-hash.ts'
import type { CapacityEstimate } from './challenges.ts'
import type { GuideAnswer } from './guides.ts'
import type { SavedInput } from './inputs.ts'

/** Returns the `baseHash` of a text, or null if there is no text. */
export const hashVersion = (text: string | null | undefined): string | null =>
  text === null || text === undefined ? null : hashText(text)

export const formatAttempts = (answer: Pick<GuideAnswer, 'attempts'> | undefined): string | null =>
  answer?.attempts.length ? JSON.stringify(answer.attempts) : null

export type Capacity = Pick<CapacityEstimate, 'cores' | 'databases' | 'bill'>

export const formatCapacity = (estimate: Capacity | undefined): string | null =>
  estimate ? [estimate.cores, estimate.databases, estimate.bill].join() : null

/** Validation changes the order of an input's keys, so they are sorted. */
export const formatSavedInput = (saved: Pick<SavedInput, 'input'> | undefined): string | null =>
  saved?.input ? JSON.stringify(saved.input, sortKeys) : null

const sortKeys = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value
