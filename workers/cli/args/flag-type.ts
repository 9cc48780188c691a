/** The definition of a command-line flag. */
export interface CliFlagDefinition {
  /** The placeholder for the flag's value in messages. Absent if the flag takes no value. */
  readonly value?: string
  readonly short?: string
  readonly repeats?: boolean
}
