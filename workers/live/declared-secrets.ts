/** Finds the secrets that a program's variables and a lab's `settings.json` declare. */
import {
  isCredential,
  type MapCredential,
  mapTextCredentials,
} from '../../app/analysis/inputs/map-credentials.ts'
import { decodeEscapes } from '../../app/analysis/inputs/percent-escapes.ts'
import { minDistinctiveLength } from '../../app/analysis/inputs/value-forms.ts'

/** Returns the placeholder of the secret. */
type AddSecret = (value: string) => string

export type Variable = readonly [name: string, value: string]

/** `docs/reference/own-programs.md` describes these rules. */
const secretWords = [
  '(API|APP|AUTH|ACCESS|SECRET|PRIV(ATE)?|MASTER|LICENSE|SIGNING|ENC(RYPTION)?)?KEYS?',
  '[A-Z]*(SECRET|TOKEN)S?|TKN|TOK|CRED(ENTIAL)?S?|SALT|PEPPER|PAT|PSK|(?<=_)SK|PIN',
  '[A-Z]*(PASS(WORDS?|WR?D|PHRASE|CODE)|(?<!BY|COM|ASK)PASS|PSWD?|PWD)',
  // The variables of Playwright start with `PW_`.
  '(?!^PW_)[A-Z]*PW',
]
const secretWord = new RegExp(String.raw`(^|_)(${secretWords.join('|')})(_|\d*$)`)
const ordinaryName =
  /^(OLD)?PWD$|(IDEMPOTENCY|PARTITION|ROUTING|SHARD|CACHE|LOCK|QUEUE|PUBLIC)_KEY|_(FILE|PATH|DIR|UR[IL]|HEADER|NAME|PREFIX|TABLE|TOPIC|QUEUE)$/
/** The address itself grants access, as that of a chat's webhook does. */
const secretAddressName = /HOOK|DSN/
const addressPart = /(?<=\/)(?=[\w-]*\d)[\w-]{16,}/g
/** These match a token in the place of a URL's user, and the passwords of MySQL and Oracle. */
const loginPatterns = [
  /(?<=:\/\/)(?=[\w.-]*\d)[\w.-]{16,}(?=(:[^\s/]*)?@)/g,
  /(?<=^[\w.-]+:)(?!\/\/).+(?=@(tcp|unix)\()/g,
  /(?<=^jdbc:oracle:\w+:[^/@]+\/)[^@]+(?=@)/g,
]
/** Matches a part of a connection string, of a list of headers, or of a list of options. */
const setting = /(?<![\w.-])([\w.-]{1,64})=([^\s;,&"']+)/g
const templatePlaceholder = /\{\w+\}/

const normalizeName = (name: string): string =>
  name.replace(/(?<=[a-z])(?=[A-Z])|[-.]/g, '_').toUpperCase()

export function isSecretVariable(name: string, value: string): boolean {
  const normalized = normalizeName(name)
  if (ordinaryName.test(normalized)) return false
  return secretWord.test(normalized) || isCredential(name, value)
}

/** Lists the secrets that are only a part of a variable's value. */
function* listContainedSecrets(name: string, value: string): Generator<string> {
  const normalized = normalizeName(name)
  const patterns = [...loginPatterns, ...(secretAddressName.test(normalized) ? [addressPart] : [])]
  for (const pattern of patterns) yield* value.match(pattern) ?? []
  for (const [, key = '', part = ''] of value.matchAll(setting)) {
    // Each vendor has its own header for a key, as in `OTEL_EXPORTER_OTLP_HEADERS`.
    const isHeaderKey =
      normalized.endsWith('HEADERS') && part.length >= minDistinctiveLength && /\d/.test(part)
    if (isHeaderKey || isSecretVariable(key, part)) yield part
  }
}

export function addVariableSecrets(variables: Iterable<Variable>, add: AddSecret): void {
  for (const [name, value] of variables) {
    if (value === '') continue
    mapTextCredentials(value, (_, secret) => {
      // A driver decodes the password of a URL.
      for (const form of new Set([secret, decodeEscapes(secret)])) add(form)
      return secret
    })
    for (const part of listContainedSecrets(name, value)) add(part)
    if (!isSecretVariable(name, value)) continue
    add(value)
    // A program can use one key of a list, or print a certificate line by line.
    for (const part of value.split(/\\n|[\s,]/)) if (part.length >= minDistinctiveLength) add(part)
  }
}

/** Returns the text with placeholders. A value such as `v1={signature}` is only a template. */
export function replaceSettingsSecrets(settings: string, add: AddSecret): string {
  const replace: MapCredential = (name, value) =>
    name !== 'secret' && templatePlaceholder.test(value)
      ? value.replace(/(?<![{\w])[\w+/-]{16,}/g, (literal) => add(literal))
      : add(value)
  const replaced = mapTextCredentials(settings, replace)
  // A header can have the name of a secret variable, such as `x-shared-key`.
  return replaced.replace(/(?<="([\w.-]+)"\s*:\s*")[^"\\]{16,}(?=")/g, (value, name: string) =>
    isSecretVariable(name, value) && !isCredential(name, value) ? replace(name, value) : value,
  )
}

/** Lists the headers that a template sends. Settings of another form have none. */
export function listSettingsHeaders(settings: string): Variable[] {
  try {
    const headers: [string, unknown][] = Object.entries(JSON.parse(settings).headers)
    return headers.map(([name, value]) => [name, String(value)])
  } catch {
    return []
  }
}
