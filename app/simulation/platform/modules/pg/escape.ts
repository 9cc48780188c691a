export const escapeIdentifier = (name: string): string => `"${name.replaceAll('"', '""')}"`

/** Quotes a string constant as `pg` does. */
export function escapeLiteral(text: unknown): string {
  if (typeof text !== 'string') return "''"
  const quoted = `'${text.replace(/['\\]/g, '$&$&')}'`
  return text.includes('\\') ? ` E${quoted}` : quoted
}
