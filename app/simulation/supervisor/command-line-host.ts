/** The interface between the command line and the program that runs it: Node.js or Electron. */
import type { LabProcess } from './lab-process-interface.ts'

export interface CommandLineHost {
  /** Starts a lab process. The host kills the remaining processes when it exits. */
  readonly fork: () => LabProcess
  /** The folder that contains the shipped labs. */
  readonly patternsFolder: string
  /** Ends the program before the command has finished. Under Electron, this function returns. */
  readonly exit: (code: number) => void
}

/** Runs one command and returns its exit code. */
export type RunCommandLine = (args: readonly string[], host: CommandLineHost) => Promise<number>
