/** Replaces the credentials in a line that a program prints, or in its command. */
import type { CredentialReplacer } from '../../../app/analysis/inputs/credential-replacer.ts'
import { isCredential } from '../../../app/analysis/inputs/map-credentials.ts'
import { isSecretVariable } from '../declared-secrets.ts'

/** Matches what precedes the value in `token=a`, `Authorization: Bearer a`, and `--api-key a`. */
const fieldStart =
  /(?<![\w-])([\w-]{1,64})(=|: ?|(?<=--[\w-]+) )["']?(Bearer |Basic )?(?=([^\s"'&,;)\]}]+))/g

export function replaceInOutput(replacer: CredentialReplacer, printed: string): string {
  const line = replacer.replaceInText(replacer.replaceCopies(printed, { mayBeShortened: true }))
  let replaced = ''
  let copiedUntil = 0
  for (const match of line.matchAll(fieldStart)) {
    const [start, name = '', sign, scheme, value = ''] = match
    const isKnown = replacer.has(value) && isSecretVariable(name, value)
    // After a colon, the value can be a word of a message, as in `auth: failed`.
    const isValue = sign === '=' || scheme !== undefined || (value.length >= 8 && /\d/.test(value))
    if (match.index < copiedUntil || !(isKnown || (isValue && isCredential(name, value)))) continue
    const at = match.index + start.length
    replaced += line.slice(copiedUntil, at) + replacer.replace(name, value)
    copiedUntil = at + value.length
  }
  return replaced + line.slice(copiedUntil)
}
