/** Generates the usage text from the flag tables. */
import { cliCommandPrefix, isDesktopProgram, openAppCommand } from '../program-name.ts'
import { failOnViolationFlags } from './fail-on-violation.ts'
import type { CliFlagDefinition } from './flag-definition.ts'
import { type CliCommandName, flagsByCommand, jsonFlag, runFlags } from './flags.ts'

/** The syntax and description of each form of each command, in display order. */
const commandForms: Readonly<Record<CliCommandName, Readonly<Record<string, string>>>> = {
  list: { list: 'List the labs with their variants, scenarios, parameters, and checks.' },
  run: { 'run <lab>': 'Run a lab and print its trace, checks, latencies, and fingerprint.' },
  step: { 'step <lab>': 'Run a lab and print its executed lines with their values.' },
  exercise: { 'exercise <lab> [<id>]': 'Show all exercises of a lab, or one of them.' },
  starter: { 'starter <lab> <id> DIR': 'Write a project for an exercise in Python, Go, or Java.' },
  challenge: {
    'challenge list': 'List the design challenges and their stages.',
    'challenge show <id>': 'Print the brief of a challenge.',
    'challenge start <id> DIR': 'Create a design with the brief and empty handlers.',
    'challenge run <id> DIR': "Make a practice run of a stage's own trials.",
    'challenge submit <id> DIR': 'Judge a design against all requirements of a stage.',
    'challenge reference <id> DIR': "Write a stage's reference design to a folder.",
  },
  board: {
    'board new DIR': 'Write the board.json of a system of your own.',
    'board test DIR': 'Test the promises of that system.',
  },
  grade: { 'grade DIR': 'Grade a class, given a folder or zip file of submissions.' },
  replay: { 'replay FILE.orrery': 'Repeat a saved run and report whether and where it diverges.' },
  sweep: { 'sweep <lab>': 'Search many runs for one that fails a check.' },
  race: { 'race FILE.sql': 'Run two or three transactions in every order.' },
  serve: { 'serve <lab>': 'Run a lab live, for curl, psql, and your own programs.' },
  trace: { 'trace <lab>': 'Run a lab and export its trace.' },
  compare: {
    'compare A.orrery B.orrery': 'Compare two saved runs.',
    'compare <lab>':
      'Show where two runs diverge and what each one costs. Without a --with\n' +
      'option, the second run uses the pattern variant.',
  },
  sql: {
    'sql <lab> "select …"': 'Run a lab and query its tables, such as events, messages, and calls.',
  },
  note: {
    'note <lab>': "Verify the links, numbers, and code in a lab's lesson and cards.",
    'note --pair FILE': 'Print the lab that fits each section of your own notes.',
    'note --courses [<id> …]': 'Verify all course notes, or those of a lab, course, or chapter.',
  },
  verify: { 'verify <lab>': 'Test the fault tolerance, grading, and lesson of a lab.' },
  merge: { 'merge FILE|DIR …': 'Combine the JSON results of the shards of a sweep or verify.' },
  postgres: { 'postgres install': 'Download the PostgreSQL server for --host servers.' },
  export: { 'export <lab> DIR': "Write a lab's services as a Node.js project." },
  new: { 'new DIR': 'Create a small lab in a folder, with types for your editor.' },
  types: { 'types [DIR]': "Update the SDK's type declarations in a lab's folder." },
  patch: {
    'patch <lab> <id> [<name>]': 'Write or apply a patch of an exercise (default name: solution).',
    'patch <lab> --rebase': 'Update the patches of a lab after its services have changed.',
  },
}

const labHelp = '<lab> is the ID of a shipped lab, or the path of a folder that contains lab.ts.'
const descriptionColumn = 30

/** Formats a row with two columns. After a long first column, the description starts a new line. */
function formatRow(indent: number, syntax: string, description: string): string {
  const left = ' '.repeat(indent) + syntax
  const newLine = `\n${' '.repeat(descriptionColumn)}`
  const start = left.length < descriptionColumn ? left.padEnd(descriptionColumn) : left + newLine
  return start + description.replaceAll('\n', newLine)
}

function formatFlag(
  indent: number,
  name: string,
  { short, value, help }: CliFlagDefinition,
): string {
  const names = short === undefined ? `--${name}` : `-${short}, --${name}`
  const rows = typeof help === 'string' ? { [value ?? '']: help } : help
  return Object.entries(rows)
    .map(([argument, text]) => formatRow(indent, `${names} ${argument}`.trimEnd(), text))
    .join('\n')
}

/** Formats a command with its own flags. The flags that commands share have separate sections. */
function formatCommand(command: CliCommandName): string {
  const forms = Object.entries(commandForms[command])
  const ownFlags = Object.entries(flagsByCommand[command]).filter(
    ([name, flag]) =>
      flag !== runFlags[name] && flag !== jsonFlag && !(name in failOnViolationFlags),
  )
  return [
    ...forms.map(([syntax, description]) => formatRow(2, syntax, description)),
    ...ownFlags.map(([name, flag]) => formatFlag(4, name, flag)),
  ].join('\n')
}

/** Returns the help of one command, with every option that it accepts. */
export function formatCommandHelp(name: string): string {
  const command = name as CliCommandName
  const forms = Object.entries(commandForms[command])
  return [
    ...forms.flatMap(([syntax, description], i) => [
      `${i === 0 ? 'Usage:' : '   or:'} ${cliCommandPrefix} ${syntax} [options]`,
      ...description.split('\n').map((line) => `         ${line}`),
    ]),
    ...(forms.some(([syntax]) => syntax.includes('<lab>')) ? ['', labHelp] : []),
    '',
    'Options:',
    ...Object.entries(flagsByCommand[command]).map(([flag, definition]) =>
      formatFlag(2, flag, definition),
    ),
    '',
    `For all commands and the exit codes, run: ${cliCommandPrefix} --help`,
  ].join('\n')
}

const commands = Object.keys(commandForms) as CliCommandName[]
const runFlagRows = Object.entries(runFlags).map(([name, flag]) => formatFlag(2, name, flag))
const verdictFlagRows = Object.entries(failOnViolationFlags).map(([name, flag]) =>
  formatFlag(2, name, flag),
)

const appOptions = isDesktopProgram
  ? '[--data DIR] [FILE.orrery]'
  : '[--web] [--port N] [--data DIR] [--no-open]'

export const cliHelpText = `Usage: ${cliCommandPrefix} <command> [options]

To open the app: ${openAppCommand} ${appOptions}

${labHelp}

Commands:
${commands.map(formatCommand).join('\n\n')}

Options that select the run (for run, step, sweep, trace, compare, and sql):
${runFlagRows.join('\n')}

Other options:
${formatFlag(2, 'json', jsonFlag)}
${verdictFlagRows.join('\n')}
${formatFlag(2, 'help', { short: 'h', help: 'Show this help, or after a command, the help of that command.' })}
${formatFlag(2, 'version', { help: 'Show the version of Orrery.' })}

Exit codes:
  0  The command completed. Unless --fail-on-violation applies, a check may have failed.
  1  The code did not compile, the run aborted, a replay diverged, a query failed, or a lesson
     has an error.
  2  The arguments are invalid, or the code in a replay was not approved.
  3  A check failed, or verify has findings.
  4  The result is inconclusive.
`
