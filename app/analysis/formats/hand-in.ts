/** The file that a student hands in. It contains no verdict, because the teacher grades it. */

export const handInFormat = { format: 'orrery-hand-in', version: 2 } as const

interface HandInContents {
  /** The version of Orrery that saved the file. Absent before 0.6.0. */
  readonly appVersion?: string | undefined
  /** The simulation version. Absent before 0.10.0. */
  readonly simulation?: number | undefined
  /** The hash of the code that grades the lab or the challenge. Absent before 0.10.0. */
  readonly labHash?: string | undefined
  /** The edited files of an answer, all files of a design, or only `board.json`. */
  readonly files: Readonly<Record<string, string>>
}

export interface ExerciseHandIn extends HandInContents {
  readonly lab: string
  readonly exercise: string
}

export interface DesignHandIn extends HandInContents {
  readonly challenge: string
  readonly stage: number
}

export type HandIn = ExerciseHandIn | DesignHandIn

export const nameAssignment = (handIn: HandIn): string =>
  'lab' in handIn ? `${handIn.lab}-${handIn.exercise}` : `${handIn.challenge}-stage-${handIn.stage}`

export const nameHandInFile = (handIn: HandIn): string => `${nameAssignment(handIn)}.hand-in.json`

export const formatHandIn = (handIn: HandIn): string =>
  `${JSON.stringify({ ...handInFormat, ...handIn }, null, 2)}\n`
