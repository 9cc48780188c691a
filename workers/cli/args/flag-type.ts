/** What a flag of the command line is. */

/** A flag of a command. */
export interface Flag {
  /** What stands for its value in the usage; none for a switch. */
  readonly value?: string
  readonly short?: string
  readonly repeats?: boolean
}
