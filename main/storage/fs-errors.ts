/** Translates file system error codes into messages for the user. */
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

/** Returns a clause such as `the disk is full`, or the system's message for an unknown code. */
export function reasonOf(error: unknown): string {
  const { code = '', message, syscall } = error as NodeJS.ErrnoException
  // Node.js reports this error for a recursive `mkdir` on a read-only disk.
  if (code === 'ENOENT' && syscall === 'mkdir') return 'no folder can be made there'
  return reasons.get(code) ?? message
}

export function isMissing(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOENT'
}
