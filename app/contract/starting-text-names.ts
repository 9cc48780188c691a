/** `shop.ts.start` holds the text that the edit `shop.ts` started from. It never runs. */
export const startingTextSuffix = '.start'

/** Returns the edit whose starting text a path holds, or undefined if it holds something else. */
export const getEditOfStartingText = (path: string): string | undefined =>
  /^(.+\.(?:ts|proto))\.start$/i.exec(path)?.[1]
