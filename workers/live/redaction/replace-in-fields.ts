/** Replaces the values of fields in a text without a known format, such as a line of a log. */
import type { CredentialReplacer } from '../../../app/analysis/inputs/credential-replacer.ts'
import { isCredential } from '../../../app/analysis/inputs/map-credentials.ts'
import { decodeEscapes } from '../../../app/analysis/inputs/percent-escapes.ts'
import { isSecretVariable } from '../declared-secrets.ts'

interface Field {
  readonly name: string
  readonly value: string
  /** False if the value can be a word of a message, as in `auth: failed`. */
  readonly isAssigned: boolean
}

/** Matches what precedes the value in `token=a`, `"pass": "a"`, `auth: Bearer a`, and `--key a`. */
const fieldStart =
  /(?<![\w-])([\w-]{1,64})(?:\\?["'])?(=|: ?|(?<=--[\w-]+) )(?:\\?["'])?(Bearer |Basic |Token )?(?=([^\s"'\\&,;)\]}]{1,4096}))/g

/** Matches the rest of a short string in quotes, which can contain spaces and punctuation. */
const quotedValue = /(?<=")(?:[^"\\]|\\.){1,64}?(?=\\?")|(?<=')[^']{1,64}(?=')/y

/** `findSecret` returns the secret that a field has, which can be its decoded value. */
function replaceFields(
  replacer: CredentialReplacer,
  text: string,
  findSecret: (field: Field) => string | undefined,
): string {
  let replaced = ''
  let copiedUntil = 0
  for (const match of text.matchAll(fieldStart)) {
    if (match.index < copiedUntil) continue
    const [start, name = '', sign, scheme, word = ''] = match
    // `Token` can also start a message, as in `auth: Token expired`.
    const isAssigned = sign === '=' || (scheme !== undefined && scheme !== 'Token ')
    const at = match.index + start.length
    quotedValue.lastIndex = at
    const quoted = quotedValue.exec(text)?.[0]
    const value = quoted !== undefined && replacer.has(quoted) ? quoted : word
    const secret = findSecret({ name, value, isAssigned })
    if (secret === undefined) continue
    replaced += text.slice(copiedUntil, at) + replacer.replace(name, secret)
    copiedUntil = at + value.length
  }
  return replaced + text.slice(copiedUntil)
}

/**
 * A known secret of any length is replaced under a name that a secret variable could have, or that
 * has had a secret. A flag or a small number is none, even if a variable such as `USE_KEY` has it.
 */
export const isNamedCopy = (replacer: CredentialReplacer, name: string, value: string): boolean =>
  replacer.has(value) &&
  (isSecretVariable(name, value) || replacer.names.has(name.toLowerCase())) &&
  !/^(t|f|true|false|\d{1,3})$/i.test(value)

export const replaceNamedCopies = (replacer: CredentialReplacer, text: string): string =>
  replaceFields(replacer, text, ({ name, value }) =>
    [value, decodeEscapes(value), decodeEscapes(value.replaceAll('+', ' '))].find((it) =>
      isNamedCopy(replacer, name, it),
    ),
  )

export function replaceInOutput(replacer: CredentialReplacer, printed: string): string {
  const line = replacer.replaceInText(replacer.replaceCopies(printed, { mayBeShortened: true }))
  return replaceFields(replacer, line, ({ name, value, isAssigned }) => {
    const isValue = isAssigned || (value.length >= 8 && /\d/.test(value))
    return isValue && isCredential(name, value) ? value : undefined
  })
}
