/** Returns the two replay files of `compare A.orrery B.orrery`, or an error message. */
export function twoFiles(
  positionals: readonly string[],
  flags: readonly string[],
): readonly [a: string, b: string] | string {
  const [a, b, extra] = positionals
  if (a === undefined || b === undefined || extra !== undefined) {
    return 'compare takes two replay files: compare A.orrery B.orrery.'
  }
  const flag = flags.find((name) => name !== 'json')
  if (flag !== undefined) return `A replay file says itself what is run: leave out --${flag}.`
  return [a, b]
}
