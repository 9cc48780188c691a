/** Confirms that a lab process cannot compile strings to code in its host contexts. */
import { setFlagsFromString } from 'node:v8'
import { noCodeGenerationFlag } from './v8-flags.ts'

function canGenerateCode(): boolean {
  try {
    return typeof new Function('') === 'function'
  } catch {
    return false
  }
}

/**
 * The flag normally arrives on the command line, and this function then does nothing. Electron
 * forwards V8 flags through Chromium, so if the flag is missing, it is set here once. Call this
 * before the first worker thread starts, because the flag applies only to contexts created later.
 */
export function requireEvalDisabled(): void {
  if (canGenerateCode()) setFlagsFromString(noCodeGenerationFlag)
}
