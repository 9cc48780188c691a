import { expect, test } from 'vitest'
import { flagsByCommand } from './flags.ts'
import { cliHelpText } from './usage.ts'

test.each(Object.entries(flagsByCommand))(
  'the usage text lists every flag of %s',
  (command, table) => {
    const own = cliHelpText
      .split(/\n\n|Commands:\n/)
      .find((part) => part.startsWith(`  ${command} `))
    const shared = cliHelpText.slice(cliHelpText.indexOf('Options that select'))
    expect(own).toBeDefined()
    const listed = [...`${own}\n${shared}`.matchAll(/^ {2,4}(?:-\w, )?--([\w-]+)/gm)]
    expect(listed.map(([, name]) => name)).toEqual(expect.arrayContaining(Object.keys(table)))
  },
)

test('the usage text fits in 100 columns', () => {
  expect(cliHelpText.split('\n').filter((line) => line.length > 100)).toEqual([])
})
