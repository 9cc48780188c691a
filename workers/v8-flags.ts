/** Configures how V8 compiles WebAssembly modules, namely PostgreSQL and the type stripper. */
import { setFlagsFromString } from 'node:v8'

/**
 * The execution budget after which V8 recompiles a function with optimizations. V8 counts bytes of
 * code, so with the default budget, a huge `switch` such as the PostgreSQL parser looks hot after a
 * few statements and takes longer to compile than a whole run. Code that is really hot still
 * reaches this budget. A lower value would make long sweeps 10% faster, but would cost more than
 * that in the first 1,000 runs.
 */
const tieringBudget = 1_000_000_000

/**
 * Defers WebAssembly validation and optimization until they are needed. Call this before compiling
 * a module.
 */
export function enableLazyWasmCompilation(): void {
  setFlagsFromString(`--wasm-tiering-budget=${tieringBudget}`)
  setFlagsFromString('--wasm-lazy-validation')
}
