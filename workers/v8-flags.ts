/** How V8 compiles the WebAssembly of a process: Postgres, and what strips types. */
import { setFlagsFromString } from 'node:v8'

/**
 * So much of a function runs before it is compiled a second time, for speed. V8 counts in bytes of
 * code passed, so that a huge `switch` like Postgres' parser seems hot after a few statements and
 * takes longer to compile than a whole run does. What is hot in earnest still gets there.
 * Sooner would make a long sweep a tenth faster, and cost more than that in its first 1,000 runs.
 */
const optimizedAfter = 1_000_000_000

/** Has nothing checked or compiled before it is needed. Call it before a module is compiled. */
export function compileSparingly(): void {
  setFlagsFromString(`--wasm-tiering-budget=${optimizedAfter}`)
  setFlagsFromString('--wasm-lazy-validation')
}
