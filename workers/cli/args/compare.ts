/** The words after `compare` where the runs are two that were kept. */

/** The two replay files; or what is wrong with the words, as a sentence. */
export function twoFiles(
  plain: readonly string[],
  flags: readonly string[],
): readonly [a: string, b: string] | string {
  const [a, b, extra] = plain
  if (a === undefined || b === undefined || extra !== undefined) {
    return 'compare takes two replay files: compare A.orrery B.orrery.'
  }
  const flag = flags.find((name) => name !== 'json')
  if (flag !== undefined) return `A replay file says itself what is run: leave out --${flag}.`
  return [a, b]
}
