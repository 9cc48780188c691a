/**
 * Attaches a source file and line to an error whose stack has no frame in service code, such as a
 * call failure raised in a later event. The properties are not enumerable, so they are not
 * serialized with the error.
 */
export function withSourceLocation<E extends object>(error: E, program: string, line: number): E {
  if (line > 0 && program !== '') {
    Object.defineProperty(error, 'file', { value: `${program}.ts` })
    Object.defineProperty(error, 'line', { value: line })
  }
  return error
}
