import { readUserText } from '../../../app/analysis/formats/decode-text.ts'
import { UsageError } from './usage-error.ts'

/** Throws a {@link UsageError} that names the line if the file is not valid text. */
export function readTextArgument(name: string, bytes: Uint8Array): string {
  try {
    return readUserText(name, bytes)
  } catch (error) {
    throw new UsageError((error as Error).message)
  }
}
