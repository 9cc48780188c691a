import { expect, test } from 'vitest'
import { removeTerminalCodes } from './remove-terminal-codes.ts'

test.each([
  ['\x1b[1;31mred\x1b[0m\tand\r\nmore\n', 'red\tand\r\nmore\n'],
  ['\x1b]0;title\x07\x1b[2Jtext', 'text'],
  ['a\rb\x07\x9b\x1b[3', 'a\\u000db\\u0007\\u009b\\u001b[3'],
])('shows %j as %j', (printed, shown) => {
  expect(removeTerminalCodes(printed)).toBe(shown)
})
