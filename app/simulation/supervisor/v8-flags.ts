/** The V8 flags that every lab process starts with, under Node.js and under Electron. */
import { defaultRunLimits } from '../../model/protocol/run-limits.ts'

/**
 * Disables `eval` and the `Function` constructors in every context and thread of a process. Without
 * it, lab code that obtains any host object can compile code that has access to Node.js.
 */
export const noCodeGenerationFlag = '--disallow-code-generation-from-strings'

export const labProcessFlags: readonly string[] = [
  `--max-old-space-size=${defaultRunLimits.memoryMb}`,
  // Under so high a limit, V8 would let the garbage grow to three times the live objects.
  '--heap-growing-percent=30',
  noCodeGenerationFlag,
]
