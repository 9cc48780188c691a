/** Returns the two replay files of `compare A.orrery B.orrery`, or an error message. */
export function parseCompareFileArgs(
  positionals: readonly string[],
  flags: readonly string[],
): readonly [a: string, b: string] | string {
  const [a, b, extra] = positionals
  if (a === undefined || b === undefined || extra !== undefined) {
    return 'compare requires exactly two replay files. Usage: compare A.orrery B.orrery'
  }
  const flag = flags.find((name) => !['json', 'lab', 'approve-code'].includes(name))
  if (flag !== undefined)
    return `--${flag} cannot be used with replay files, because each file defines its own run.`
  return [a, b]
}
