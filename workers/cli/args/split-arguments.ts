import { parseArgs } from 'node:util'
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import { type CliCommandName, flagsByCommand } from './flags.ts'
import { UsageError } from './usage-error.ts'

/** Separates positional arguments from flags and their values. Throws a {@link UsageError}. */
export function splitCliArguments(command: CliCommandName, args: readonly string[]) {
  const table = flagsByCommand[command]
  const options = Object.fromEntries(
    Object.entries(table).map(([name, { value, short }]) => [
      name,
      { type: value === undefined ? 'boolean' : 'string', ...(short && { short }) } as const,
    ]),
  )
  // Strict mode would reject negative numbers as values, and its errors suggest no alternatives.
  const { tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true })
  const positionals: string[] = []
  const flagValues = new Map<string, string[]>()
  for (const token of tokens) {
    if (token.kind === 'positional') {
      positionals.push(token.value)
      continue
    }
    // Comparing with the written name rejects `-output`, which parseArgs reads as `-o utput`.
    const [written = '', ...afterEquals] = args[token.index]!.split('=')
    if (written === '--revision') {
      throw new UsageError(
        '--revision no longer exists, because each lab and challenge has one version. ' +
          'Remove the option, or use Orrery 0.9.0 to run an earlier revision.',
      )
    }
    if (written === '--require-race-tests') {
      throw new UsageError(
        '--require-race-tests was removed, because race tests now run on every computer. Remove ' +
          'the option. The exit code is 4 if they do not finish.',
      )
    }
    if (token.kind !== 'option' || token.rawName !== written || !Object.hasOwn(table, token.name)) {
      const names = Object.keys(table).map((name) => `--${name}`)
      throw new UsageError(
        `Unknown option ${written} for ${command}: ${suggestAlternatives(written, names)}`,
      )
    }
    const { name, inlineValue } = token
    const flag = table[name]!
    // For `-o=FILE`, parseArgs includes the equals sign in the value.
    const value = inlineValue ? afterEquals.join('=') : token.value
    if (flagValues.has(name) && flag.repeats !== true)
      throw new UsageError(`--${name} can be specified only once.`)
    if (flag.value === undefined && value !== undefined)
      throw new UsageError(`--${name} does not take a value. Remove "=${value}".`)
    // A separate argument that starts with a dash is the next flag, unless it is a negative number.
    const isMissing = value === undefined || (!inlineValue && /^-[^\d.]/.test(value))
    if (flag.value !== undefined && isMissing)
      throw new UsageError(`--${name} requires a value. Use --${name} ${flag.value}.`)
    flagValues.set(name, [...(flagValues.get(name) ?? []), value ?? ''])
  }
  return { positionals, flagValues }
}
