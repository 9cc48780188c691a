import { expect, test } from 'vitest'
import { parseCliArguments } from './parse.ts'

const parse = (line: string, service: string) =>
  parseCliArguments([...line.split(' '), '--service', service])

test('the command can contain spaces and equals signs', () => {
  expect(JSON.stringify(parse('exercise outbox build', 'order=A=1 python3 main.py'))).toContain(
    '{"service":"order","command":"A=1 python3 main.py"}',
  )
})

test.each(['order', 'order=', '=python3', 'python3 main.py --mode=a'])('refuses "%s"', (value) => {
  expect(() => parse('run outbox', value)).toThrow('--service needs a name and a command')
})

test('an exercise is solved by a program or by code, but not by both', () => {
  expect(() => parse('exercise outbox build --code mine', 'order=true')).toThrow(
    '--code and --service cannot be used together.',
  )
})

test.each(['run outbox', 'sweep outbox', 'exercise outbox build'])('%s accepts --env', (line) => {
  expect(JSON.stringify(parse(`${line} --env A=http://a?b=c --env B=`, 'order=true'))).toContain(
    '"env":{"A":"http://a?b=c","B":""}',
  )
})

test('--env needs a value and a program, and cannot set PORT', () => {
  expect(() => parse('run outbox --env A', 'order=true')).toThrow('needs a name and a value')
  expect(() => parse('run outbox --env PORT=1', 'order=true')).toThrow('cannot set PORT')
  expect(() => parseCliArguments(['run', 'outbox', '--env', 'A=1'])).toThrow('needs a program')
})
