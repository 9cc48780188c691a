/** A sequence that sets a color or moves the cursor, or one that sets a title or a link. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these sequences start with ESC
const terminalCode = /\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b]*(?:\x07|\x1b\\))/g

/** The escapes are also valid in a JSON string. */
export const escapeControls = (text: string): string =>
  text.replace(
    /(?![\t\n]|\r\n)\p{Cc}/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )

/** Returns what a program printed as plain text, with its tabs and line breaks. */
export const removeTerminalCodes = (text: string): string =>
  escapeControls(text.replace(terminalCode, ''))
