/** Replaces the values of fields in a text without a known format, such as a line of a log. */
import type { CredentialReplacer } from '../../../app/analysis/inputs/credential-replacer.ts'
import { isCredential } from '../../../app/analysis/inputs/map-credentials.ts'
import { isSecretVariable } from '../declared-secrets.ts'

interface Field {
  readonly name: string
  readonly value: string
  /** False if the value can be a word of a message, as in `auth: failed`. */
  readonly isAssigned: boolean
}

/** Matches what precedes the value in `token=a`, `"pass": "a"`, `auth: Bearer a`, and `--key a`. */
const fieldStart =
  /(?<![\w-])([\w-]{1,64})(?:\\?["'])?(=|: ?|(?<=--[\w-]+) )(?:\\?["'])?(Bearer |Basic )?(?=([^\s"'\\&,;)\]}]{1,4096}))/g

function replaceFields(
  replacer: CredentialReplacer,
  text: string,
  isSecret: (field: Field) => boolean,
): string {
  let replaced = ''
  let copiedUntil = 0
  for (const match of text.matchAll(fieldStart)) {
    const [start, name = '', sign, scheme, value = ''] = match
    const isAssigned = sign === '=' || scheme !== undefined
    if (match.index < copiedUntil || !isSecret({ name, value, isAssigned })) continue
    const at = match.index + start.length
    replaced += text.slice(copiedUntil, at) + replacer.replace(name, value)
    copiedUntil = at + value.length
  }
  return replaced + text.slice(copiedUntil)
}

/** A known secret of any length is replaced under a name that a secret variable could have. */
export const replaceNamedCopies = (replacer: CredentialReplacer, text: string): string =>
  replaceFields(
    replacer,
    text,
    ({ name, value }) => replacer.has(value) && isSecretVariable(name, value),
  )

export function replaceInOutput(replacer: CredentialReplacer, printed: string): string {
  const line = replacer.replaceInText(replacer.replaceCopies(printed, { mayBeShortened: true }))
  return replaceFields(
    replacer,
    line,
    ({ name, value, isAssigned }) =>
      isCredential(name, value) && (isAssigned || (value.length >= 8 && /\d/.test(value))),
  )
}
