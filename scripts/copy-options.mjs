/** Without a filter, a recursive copy crashes Node.js 22 on Windows if a path is not ASCII. */
export const copyOptions = { recursive: true, filter: () => true }
