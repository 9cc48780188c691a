import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseCurl } from './parse-curl.ts'

test.each([
  ['curl localhost:3000', { host: 'localhost', method: 'GET /', headers: {} }],
  [
    `curl -sXPUT http://order/a \\\n -H 'Content-Type: application/json' -d '{"a": 1}' | jq`,
    { method: 'PUT /a', headers: { 'content-type': 'application/json' }, body: '{"a": 1}' },
  ],
  ['curl order/a -d b=1 -d c=2', { method: 'POST /a', body: 'b=1&c=2' }],
  ['curl -G order/a --data-urlencode "q=a b"', { method: 'GET /a?q=a%20b' }],
  ["curl order -d '{", { problem: 'quote' }],
  ['curl order -d @body.json', { problem: 'file' }],
  ['curl order -F a=b', { problem: 'option', text: '-F' }],
  ['curl order/a?x=1&y=2 2>&1', { method: 'GET /a?x=1&y=2' }],
  ["curl 'http://order/a?id\\[\\]=1'", { method: 'GET /a?id[]=1' }],
  ['curl ^"http://order/a?id^\\[^\\]=%^C3%^A9^"', { method: 'GET /a?id[]=%C3%A9' }],
  ["curl 'http://[::1]:80/a?id[1-2]=1' --globoff", { host: '[::1]', method: 'GET /a?id[1-2]=1' }],
  [
    "curl order -H 'a;' -H 'b: 1' -H 'B: 2' -b 'c=1' -H 'Cookie: d=2'",
    { headers: { a: '', b: '1, 2', cookie: 'c=1; d=2' } },
  ],
  [String.raw`curl order -d $'Jos\xc3\xa9 \U0001F600 \q'`, { body: 'José 😀 \\q' }],
  [String.raw`curl order -d 'it'\''s ^"';`, { body: 'it\'s ^"' }],
  ['curl "http://order" ^\r\n--data "{\\"a\\":1}"', { body: '{"a":1}' }],
  ['curl "http://order" --data-raw "{""a"":""5"%"""}"', { body: '{"a":"5%"}' }],
  ["curl.exe order `\n -d 'a'", { body: 'a' }],
  ['curl order -H "Authorization: Bearer $TOKEN"', { problem: 'variable', text: '$TOKEN' }],
  ['curl order -d $(date)', { problem: 'variable', text: '$(date)' }],
  ["curl 'order/a' ;\ncurl 'order/b'", { problem: 'several' }],
  ['curl ^"order/a^" &\r\ncurl ^"order/b^"', { problem: 'several' }],
  ['curl order/[1-5]', { problem: 'several' }],
  ['curl "order" --data-raw "^{^\\^"a^\\^":1^}"', { problem: 'ambiguous' }],
  ["curl 'order/a?x=1^&y=2'", { problem: 'caret', text: '^&' }],
  ['curl ^"order^" -d ^"a', { problem: 'quote' }],
  ['curl order -H', { problem: 'value', text: '-H' }],
  ['curl order -b cookies.txt', { problem: 'file' }],
  ['curl order -X GET -d a', { problem: 'body', text: 'GET' }],
  [String.raw`curl order --data-raw $'\x1f\x8b\x00'`, { problem: 'binary' }],
  [
    String.raw`curl order -H 'content-type: multipart/form-data; boundary=x' --data-raw $'--x\r\nContent-Disposition: form-data; name="f"; filename="a.png"\r\nContent-Type: image/png\r\n\r\n\r\n--x--'`,
    { problem: 'file', text: 'a.png' },
  ],
])('reads %s', (command, expected) => {
  expect(parseCurl(command)).toMatchObject(expected)
})

const toHex = (character: string, digits: number): string =>
  character.charCodeAt(0).toString(16).padStart(digits, '0')

/** Applies a function to each UTF-16 code unit, as browsers do. */
const escapeEach = (text: string, escapeOne: (character: string) => string): string =>
  text.split('').map(escapeOne).join('')

const ansiEscapes: Record<string, string> = { '\\': '\\\\', "'": "\\'", '\n': '\\n' }

/** These functions imitate how each browser quotes an argument. */
const quotings: Record<string, (text: string) => string> = {
  'Chrome for bash': (text) =>
    `$'${escapeEach(text, (it) => ansiEscapes[it] ?? (/[\t!]/.test(it) ? `\\u${toHex(it, 4)}` : it))}'`,
  'Firefox for POSIX': (text) =>
    `$'${escapeEach(text, (it) => {
      if (it === '!') return '\\041'
      if (it > '\xff') return `\\u${toHex(it, 4)}`
      return ansiEscapes[it] ?? (/[ -~]/.test(it) ? it : `\\x${toHex(it, 2)}`)
    })}'`,
  'Chrome for cmd': (text) =>
    `^"${escapeEach(text.replace(/["\\]/g, '\\$&'), (it) => {
      if (it === '\n') return '^\r\n\r\n'
      return /[\w\s']/.test(it) ? it : `^${it}`
    }).replace(/%(?=\w)/g, '%^')}^"`,
  'Firefox for Windows': (text) =>
    `^"${escapeEach(text.replace(/["\\$`]/g, '\\$&'), (it) => {
      if (it === '\n') return '^\n\n'
      return /[\w\s'"\\$&{}`]/.test(it) ? it : `^${it}`
    }).replace(/%(?=\w)/g, '%^')}^"`,
}

test.each(Object.keys(quotings))('a body from %s is exact, or it is refused', async (browser) => {
  const quote = quotings[browser]!
  const unit = fc.constantFrom(...'an01 \t\n!"\'\\$`%^&|<>{}#;é€😀')
  let refusals = 0
  await fc.assert(
    fc.property(fc.string({ unit, minLength: 1 }), (body) => {
      const parsed = parseCurl(`curl ${quote('http://order/')} --data-raw ${quote(body)}`)
      if ('problem' in parsed) refusals++
      else expect(parsed.body).toBe(body)
    }),
    { numRuns: 1_000 },
  )
  expect(refusals).toBeLessThan(20)
})
