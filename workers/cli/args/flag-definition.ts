/** The definition of a command-line flag. */
export interface CliFlagDefinition {
  /** The placeholder for the flag's value in messages. Absent if the flag takes no value. */
  readonly value?: string
  readonly short?: string
  readonly repeats?: boolean
  /** The description in the usage text, or a separate description for each allowed value. */
  readonly help: string | Readonly<Record<string, string>>
}

/** Flags by long name. */
export type CliFlagTable = Readonly<Record<string, CliFlagDefinition>>
