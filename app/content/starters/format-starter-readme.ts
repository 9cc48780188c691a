/** Writes the README of a starter, which is enough to solve the exercise with any framework. */
import type { StarterToolchain } from './starter-toolchains.ts'
import type { StarterProvision, StarterRequest } from './starter-types.ts'

const kindLabels: Record<StarterProvision['kind'], string> = {
  route: 'Route',
  table: 'Table',
  exchange: 'Exchange',
  queue: 'Queue',
  call: 'Call',
  parameter: 'Parameter',
  addresses: 'Addresses',
  deadline: 'Deadline',
}

const formatCommands = (...commands: string[]): string => ['```sh', ...commands, '```'].join('\n')

function formatProvision({ kind, name, text }: StarterProvision): string {
  const label = name === undefined ? kindLabels[kind] : `${kindLabels[kind]} \`${name}\``
  return `- **${label}.** ${text}`
}

function formatCheckSteps(toolchain: StarterToolchain | undefined, checkCommand: string): string[] {
  if (toolchain === undefined) {
    return [
      'Write the program in this folder, and build it. Then run this command here, and replace `COMMAND` with the command that starts the program:',
      formatCommands(checkCommand),
      'Orrery repeats `COMMAND` after every crash, so it should not compile or download anything.',
    ]
  }
  const action = toolchain.buildCommand === undefined ? 'check' : 'build and check'
  return [
    `You need ${toolchain.prerequisites}. Set up the project once, in this folder:`,
    formatCommands(...toolchain.setupCommands),
    `The pattern belongs in \`${toolchain.mainFile}\`, and the other source files contain the connection code. After each change, ${action} the program:`,
    formatCommands(checkCommand),
  ]
}

function formatSolutionSteps({ contract, language, orreryCommand }: StarterRequest): string[] {
  const { lab, exercise } = contract
  const isOther = language === 'other'
  const options = `--language ${isOther ? 'python' : language} --solution`
  return [
    `This command writes a complete solution${isOther ? ' in Python' : ''} to another folder:`,
    formatCommands(
      `${orreryCommand} starter ${lab} ${exercise} ${options} ../${exercise}-solution`,
    ),
  ]
}

export function formatStarterReadme(
  request: StarterRequest,
  toolchain: StarterToolchain | undefined,
  checkCommand: string,
): string {
  const { contract, task } = request
  const requirements = [...(task.checklist ?? []), ...(task.constraints ?? [])]
  const paragraphs = [
    `# ${task.title}`,
    contract.goal,
    `Your program replaces the service \`${contract.service}\` in the Orrery lab \`${contract.lab}\`. Orrery provides the database and every other part of the system.`,
    '## Requirements',
    requirements.map(({ text }) => `- ${text}`).join('\n'),
    '## What your program must provide',
    contract.provides.map(formatProvision).join('\n'),
    '## Check your program',
    ...formatCheckSteps(toolchain, checkCommand),
    "Orrery starts the program for each run, with a new database, and injects faults. To simulate a crash, it kills the program and starts it again. If a run fails, Orrery prints the events that led to the failure, with a letter for each request. It cannot see which request caused a statement of your program, so it links them by a value that they share. Runs take real time, so a passing check can take a few minutes. Orrery's window reads the verdict from `result.json`. The exit code is 3 for a failure, and 4 if there is no verdict.",
    "`DATABASE_URL` begins with `postgresql://`, and both database URLs include the credentials. A server must listen on 127.0.0.1. The program has 60 s to start, and it must not fail clearly more requests than the lab's solution.",
    'The check needs Linux or macOS. On Windows, run Orrery and your program in WSL.',
    'The program has no sandbox. It runs with your permissions, so it can read your files and use the network.',
    '## Hint',
    contract.hint,
    '## Solution',
    ...formatSolutionSteps(request),
  ]
  return `${paragraphs.join('\n\n')}\n`
}
