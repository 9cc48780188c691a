/** The size limits of input. They are apart from the schemas, which the UI does not load. */

/** The limit for a source file or a note. It is about 50 times the longest shipped file. */
export const maxTextCharacters = 512 << 10

/** The number of faults that a run can have in addition to those of its scenario. */
export const maxAddedFaults = 1_000

/** The maximum length of a replay file in characters. */
export const maxReplayCharacters = 3_000_000
/** The maximum size of a replay file that Orrery writes, which must fit in one call. */
export const maxReplayBytes = 4_000_000

/** The limits on what the user can send into one run. Together, the inputs fit in a replay file. */
export const userInputLimits = {
  inputs: 100,
  copies: 100,
  /** The size of one input as JSON. */
  characters: 20_000,
  atMs: 86_400_000,
} as const
