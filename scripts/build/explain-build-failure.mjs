/**
 * @param {unknown} error
 * @returns {string[]} The messages of the error and of its causes.
 */
function listMessages(error) {
  if (!(error instanceof Error)) return [String(error)]
  return [error.message, ...[error.cause ?? []].flat().flatMap(listMessages)]
}

const blockedBindingAdvice =
  'On Windows, Smart App Control can block this unsigned file. Build Orrery in WSL, or install an ' +
  'npm package that another computer has built.'

/**
 * Returns the report of a failed build. If a native module does not load, its loader blames npm and
 * advises deleting the lock file, so only the causes are reported.
 * @param {unknown} error
 */
export function explainBuildFailure(error, platform = process.platform) {
  const messages = listMessages(error)
  if (!messages.some((message) => message.includes('native binding')))
    return `The build failed: ${messages.join('\n  Cause: ')}\n`
  const causes = messages
    .map((message) =>
      message.replace(/Cannot find native binding\..*|Require stack:[\s\S]*/g, '').trim(),
    )
    // The loader also tries a WebAssembly build, which is never installed.
    .filter((message) => message !== '' && !/^Cannot find module \S*wasi/.test(message))
  return [
    'The build failed, because a native module of the bundler could not be loaded.',
    ...causes.map((cause) => `  Cause: ${cause}`),
    platform === 'win32' ? blockedBindingAdvice : 'Run npm ci again, without --omit=optional.',
    'See "Troubleshooting" in docs/learn/installing.md.\n',
  ].join('\n')
}
