/**
 * Returns the code of a Node.js system error, such as `ENOENT`.
 * @param {unknown} error
 */
export function getErrorCode(error) {
  return error instanceof Error && 'code' in error ? error.code : undefined
}
