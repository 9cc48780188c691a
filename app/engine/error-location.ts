/** Errors that know their place. */

/**
 * Marks an error with the line of a program's file that it comes from, where no frame of its stack
 * tells: what answers a call fails in an event of its own. Not enumerable, so that it is no part of
 * what the error says.
 */
export function placed<E extends object>(error: E, program: string, line: number): E {
  if (line > 0 && program !== '') {
    Object.defineProperty(error, 'file', { value: `${program}.ts` })
    Object.defineProperty(error, 'line', { value: line })
  }
  return error
}
