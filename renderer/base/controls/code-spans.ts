/**
 * Splits a message into text (even indexes) and code (odd indexes). A backtick without a partner on
 * the same line remains text.
 */
export function splitCodeSpans(text: string): string[] {
  return text.split(/`([^`\n]+)`/)
}

/** Removes the backticks around code, for places that cannot contain elements, such as `title`. */
export function stripCodeSpans(text: string): string {
  return splitCodeSpans(text).join('')
}
