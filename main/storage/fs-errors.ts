/** Translates file system error codes into messages for the user. */
const reasons = new Map([
  ['ENOSPC', 'the disk is full'],
  ['EDQUOT', 'your disk quota is exceeded'],
  ['EROFS', 'the disk is read-only'],
  ['EACCES', 'permission was denied'],
  ['EPERM', 'permission was denied'],
  ['EISDIR', 'it is a folder'],
  ['ENOTDIR', 'a part of its path is not a folder'],
  ['EEXIST', 'a part of its path is not a folder'],
  ['EIO', 'a disk I/O error occurred'],
])

/** Returns a clause such as `the disk is full`, or the system's message for an unknown code. */
export function describeFsError(error: unknown): string {
  const { code = '', message, syscall } = error as NodeJS.ErrnoException
  // Node.js reports this error for a recursive `mkdir` on a read-only disk.
  if (code === 'ENOENT' && syscall === 'mkdir') return 'the folder could not be created'
  return reasons.get(code) ?? message.replace(/\.$/, '')
}

export function isFileNotFoundError(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOENT'
}
