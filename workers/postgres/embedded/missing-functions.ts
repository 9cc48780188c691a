/**
 * Some bundled libraries import functions that PGlite does not export, such as those that convert
 * between encodings. Calling one would end the database, so each gets a substitute that raises an
 * error.
 */
import { type PostgresExports, webAssemblyApi } from './pglite-types.ts'
import type { TrackedMemory } from './tracked-memory.ts'

/** The value of `ERROR` among the levels of a report. */
const errorLevel = 21
/** `ERRCODE_FEATURE_NOT_SUPPORTED`, which is `0A000` with six bits for each character. */
const featureNotSupported = 17 << 6

/** Returns the functions that a library imports, but that neither it nor `available` defines. */
export function listMissingFunctions(library: Uint8Array, available: object): string[] {
  const { Module } = webAssemblyApi
  const module = new Module(library)
  const own = new Set(Module.exports(module).map(({ name }) => name))
  return Module.imports(module)
    .filter(({ kind, name }) => kind === 'function' && !own.has(name) && !(name in available))
    .map(({ name }) => name)
}

/** Does what `ereport(ERROR, …)` does, and therefore never returns. */
export function raiseMissingFunctionError(
  name: string,
  exports: PostgresExports,
  memory: TrackedMemory,
): void {
  const message = `this statement is not supported, because the embedded PostgreSQL lacks the function ${name}`
  exports.errstart(errorLevel, 0)
  const messageAt = exports.palloc(message.length + 1)
  memory.bytes.write(`${message}\0`, messageAt, 'latin1')
  exports.errcode(featureNotSupported)
  exports.errmsg_internal(messageAt, 0)
  exports.errfinish(0, 0, 0)
}
