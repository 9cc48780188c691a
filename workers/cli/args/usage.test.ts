import { expect, test } from 'vitest'
import { flagsByCommand } from './flags.ts'
import { cliHelpText, formatCommandHelp } from './usage.ts'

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

test('the help of a command lists exactly its own options', () => {
  for (const [command, flags] of Object.entries(flagsByCommand)) {
    const rows = formatCommandHelp(command).matchAll(/^ {2}(?:-\w, )?--([\w-]+)/gm)
    expect([...new Set([...rows].map(([, name]) => name))]).toEqual(Object.keys(flags))
  }
})
