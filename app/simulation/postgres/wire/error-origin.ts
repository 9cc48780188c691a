/** Describes where PostgreSQL raised an error, without the functions that Orrery installs. */

/** The fields have the names that `pg` gives them. */
export interface ErrorOrigin {
  /** The call stack of SQL functions, with the innermost frame first. */
  readonly where?: string | undefined
  /** The file, line, and routine refer to the source code of PostgreSQL. */
  readonly file?: string | undefined
  readonly line?: string | undefined
  readonly routine?: string | undefined
}

const internalFrame = /^PL\/pgSQL function "?orrery\.\w+["(]/

export function createErrorOrigin(origin: ErrorOrigin): ErrorOrigin {
  const lines = origin.where?.split('\n') ?? []
  const outermost = lines.findLastIndex((line) => internalFrame.test(line))
  if (outermost < 0) return origin
  // The routine can be the one that executes RAISE in the internal function, so it is omitted too.
  return { where: lines.slice(outermost + 1).join('\n') || undefined }
}
