/**
 * Finds credentials by their names, and passes each one to a function that can replace it.
 *
 * For `GET /a?token=abc` with `Authorization: Bearer xyz`, the function receives `abc` under the
 * name `token`, and `xyz` under `authorization`. Everything else stays exactly as it was written.
 */
import { joinRedisCommand, splitRedisCommand } from '../../model/protocol/user-inputs.ts'
import { minDistinctiveLength } from './value-forms.ts'

declare function atob(text: string): string
declare function btoa(bytes: string): string

/** Returns the value itself to keep it. Another result must need no escaping. */
export type MapCredential = (name: string, value: string) => string

/** The parts of an input, a request, or a message that can hold a credential. */
export interface SentTexts {
  readonly method?: string | undefined
  readonly path?: string | undefined
  readonly headers?: Readonly<Record<string, unknown>> | undefined
  readonly body?: string | undefined
  readonly sql?: string | undefined
  readonly command?: string | undefined
}

/** `docs/reference/inputs.md` lists these endings. */
const nameEndings = [
  'authorization|auth|cookie|token|jwt|secret|credentials?|signature',
  'password|passwd|pwd|passphrase|session[-_]?id',
  '(?:api|access|secret|private|subscription)[-_]?key',
].join('|')
const credentialName = new RegExp(`(?:${nameEndings})\\]?$`, 'i')
/** These names are too common in other places. */
const credentialParameter = /^(?:key|sig)$/i

const jsonString = String.raw`"(?:[^"\\]|\\.)*"`
/** Go and Java store the values of a header in such a list. */
const jsonStrings = String.raw`\[\s*${jsonString}(?:\s*,\s*${jsonString}){0,15}\s*\]`
const jsonMember = new RegExp(
  String.raw`(${jsonString})(?:(\s*:\s*)(${jsonString}|${jsonStrings}|\d[\d.eE+-]*))?`,
  'g',
)
const parameter = /(?<=^|[?&#])([\w.[\]-]{1,64})=([^&#\s"'\\]+)/g
/** Matches `token = 'a'`, `"token": "a"`, and the `password 'a'` of SQL. */
const assignment = new RegExp(
  String.raw`(?<![\w-])([\w-]{0,40}?(?:${nameEndings}))` +
    String.raw`(?:\\?["']?\s*(?::|={1,3})\s*|(?<=password) +(?='))` +
    String.raw`(\\?["'])(?![\s,)}\]"'])(.+?)(?<!\\)\2`,
  'gi',
)
/** Matches a line or a string such as `X-Api-Key: a1b2c3d4`, but not `Authorization: denied`. */
const headerLine =
  /(?<=^|["'])((?:\w{1,32}-){1,4}\w{1,32}|authorization): ((?:basic|bearer|token) [\w.~+/=-]+|(?=[\w.~+/=-]*\d)[\w.~+/=-]{8,})(?=$|["'])/gim
const multipartField = /; name="([^"]{1,64})"\r?\n\r?\n([^\r\n]+)/g
const urlPassword = /(?<=:\/\/[^\s/:@]{0,64}:)[^\s/@"']+(?=@)/g
const bearerToken = new RegExp(`(?<=\\bBearer )[\\w.~+/=-]{${minDistinctiveLength},}`, 'g')
const basicLogin = /(?<=\bBasic )[A-Za-z\d+/]{8,}=*/g
/** A message of these protocols starts with its length, which a replacement would falsify. */
const framedContentType = /grpc|proto|connect\+/i

/** Returns undefined if the text cannot be decoded. */
function tryDecode<T>(decode: (text: string) => T, text: string): T | undefined {
  try {
    return decode(text)
  } catch {
    return undefined
  }
}

const isLogin = (encoded: string): boolean => /^[ -~]+:[ -~]*$/.test(tryDecode(atob, encoded) ?? '')

/** The login stays valid, so that a password equals the one that was sent in a field. */
function mapBasicLogin(name: string, encoded: string, map: MapCredential): string {
  const [, user, password] = /^([^:]*):(.*)$/s.exec(tryDecode(atob, encoded) ?? '') ?? []
  if (user === undefined || password === undefined) return map(name, encoded)
  // Some services take their key as the name of the user.
  const isUserSecret = password === '' || user.length >= minDistinctiveLength
  const login = [isUserSecret ? map(name, user) : user, password && map(name, password)].join(':')
  return login === `${user}:${password}` ? encoded : btoa(login)
}

function mapValue(name: string, value: string, map: MapCredential): string {
  if (/cookie$/i.test(name))
    // A response has only one cookie, which its attributes follow.
    return value.replace(/^set-/i.test(name) ? /^[^;]+/ : /[^;]+/g, (pair) => {
      const start = pair.indexOf('=') + 1
      return start === pair.length ? pair : pair.slice(0, start) + map(name, pair.slice(start))
    })
  const [, scheme, rest] = /^((?:basic|bearer|digest|token) +)(\S.*)$/is.exec(value) ?? []
  if (scheme === undefined) return value && map(name, value)
  return scheme + (/^basic/i.test(scheme) ? mapBasicLogin(name, rest!, map) : map(name, rest!))
}

/** A fencing token is a number, and it is no secret. */
export const isCredential = (name: string, value: string): boolean =>
  credentialName.test(name) && !(/token$/i.test(name) && /^\d{1,15}$/.test(value))

export const mapField = (name: string, value: string, map: MapCredential): string =>
  isCredential(name, value) ? mapValue(name, value, map) : mapTextCredentials(value, map)

function mapJson(text: string, map: MapCredential): string {
  const mapLiteral = (literal: string, name: string): string => {
    if (literal.startsWith('['))
      return literal.replace(new RegExp(jsonString, 'g'), (item) => mapLiteral(item, name))
    const value = literal.startsWith('"') ? JSON.parse(literal) : literal
    const mapped = mapField(name, value, map)
    return mapped === value ? literal : JSON.stringify(mapped)
  }
  return text.replace(jsonMember, (_, first: string, colon?: string, second?: string) =>
    second === undefined
      ? mapLiteral(first, '')
      : first + colon + mapLiteral(second, JSON.parse(first)),
  )
}

/** Maps the credentials in JSON, a URL, a form, SQL, or code. */
export function mapTextCredentials(text: string, map: MapCredential): string {
  if (/^\s*[[{]/.test(text) && tryDecode(JSON.parse, text) !== undefined) return mapJson(text, map)
  const mapEnd = (whole: string, name: string, value: string, suffix = ''): string =>
    whole.slice(0, -value.length - suffix.length) + mapValue(name, value, map) + suffix
  const mapNamedEnd = (whole: string, name: string, value: string): string =>
    isCredential(name, value) ? mapEnd(whole, name, value) : whole
  return text
    .replace(parameter, (whole, name: string, written: string) => {
      if (!isCredential(name, written) && !credentialParameter.test(name)) return whole
      const value = tryDecode(decodeURIComponent, written.replaceAll('+', ' ')) ?? written
      const mapped = mapValue(name, value, map)
      return mapped === value ? whole : `${name}=${encodeURIComponent(mapped)}`
    })
    .replace(assignment, (whole, name: string, quote: string, value: string) =>
      isCredential(name, value) ? mapEnd(whole, name, value, quote) : whole,
    )
    .replace(headerLine, mapNamedEnd)
    .replace(multipartField, mapNamedEnd)
    .replace(urlPassword, (value) => map('password', value))
    .replace(bearerToken, (value) => map('authorization', value))
    .replace(basicLogin, (encoded) =>
      isLogin(encoded) ? mapBasicLogin('authorization', encoded, map) : encoded,
    )
}

function mapRedisCommand(command: string, map: MapCredential): string {
  const words = splitRedisCommand(command)
  if (words === null) return mapTextCredentials(command, map)
  const verb = words[0]?.toUpperCase() ?? ''
  const mapped = words.map((word, index) => {
    if (verb === 'AUTH' && index > 0 && index === words.length - 1) return map('password', word)
    const isFieldValue = /^HM?SET(NX)?$/.test(verb) && index > 2 && index % 2 === 1
    return mapField(isFieldValue ? words[index - 1]! : '', word, map)
  })
  return mapped.every((word, index) => word === words[index]) ? command : joinRedisCommand(mapped)
}

/** `mapText` then receives each text that can be changed. */
export function mapInputCredentials<Input extends SentTexts>(
  input: Input,
  map: MapCredential,
  mapText: (text: string) => string = (text) => text,
): Input {
  const headers = Object.entries(input.headers ?? {})
  const isFramed = headers.some(
    ([name, value]) => /^content-type$/i.test(name) && framedContentType.test(String(value)),
  )
  const mapHeader = (name: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((item) => mapHeader(name, item))
    return typeof value === 'string' ? mapText(mapField(name, value, map)) : value
  }
  const changes: Record<string, unknown> = {}
  for (const part of ['method', 'path', 'body', 'sql', 'command'] as const) {
    const text = input[part]
    if (typeof text !== 'string' || (part === 'body' && isFramed)) continue
    changes[part] = mapText((part === 'command' ? mapRedisCommand : mapTextCredentials)(text, map))
  }
  if (headers.length > 0)
    changes.headers = Object.fromEntries(headers.map(([name, it]) => [name, mapHeader(name, it)]))
  return { ...input, ...changes }
}
