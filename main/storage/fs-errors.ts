/** Why the system refused a file, in words that say what to do about it. */
const reasons = new Map([
  ['ENOSPC', 'the disk is full'],
  ['EDQUOT', 'your share of the disk is used up'],
  ['EROFS', 'the disk can only be read'],
  ['EACCES', 'you have no right to it'],
  ['EPERM', 'you have no right to it'],
  ['EISDIR', 'it is a folder'],
  ['ENOTDIR', 'what should be its folder is a file'],
  ['EEXIST', 'what should be its folder is a file'],
  ['EIO', 'the disk has a fault'],
])

/** The end of a sentence: `the disk is full`; the system's own words where there are no better. */
export function reasonOf(error: unknown): string {
  const { code = '', message, syscall } = error as NodeJS.ErrnoException
  // So Node tells of folders and their parents on a disk that can only be read.
  if (code === 'ENOENT' && syscall === 'mkdir') return 'no folder can be made there'
  return reasons.get(code) ?? message
}

/** Whether there is no such file: the one refusal that means nothing is wrong. */
export function isMissing(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOENT'
}
