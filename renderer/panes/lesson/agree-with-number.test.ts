import { expect, test } from 'vitest'
import { agreeWithNumber } from './agree-with-number.ts'

test.each([
  [' seats. The sales', ' seat. The sales'],
  [' seats are sold twice', ' seat is sold twice'],
  [' DNS queries', ' DNS query'],
  [' failed requests and', ' failed request and'],
  [' calls reach the server', ' call reaches the server'],
  [' of them miss', ' of them misses'],
  [' are confirmed', ' is confirmed'],
])('changes "%s" only after the number 1', (plural, singular) => {
  const texts = ['0', '1', '1.0', '21'].map((shown) => agreeWithNumber(plural, '6', shown))
  expect(texts).toEqual([plural, singular, plural, plural])
})

test.each([' admits more', ' ms', ' of the servers', '% of requests', ' and requests fail'])(
  'keeps "%s"',
  (text) => expect(agreeWithNumber(text, '6', '1')).toBe(text),
)
