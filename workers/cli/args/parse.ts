/** The words after `orrery`: which command, and what it is to do. Nothing is guessed. */
import { instead } from '../../../app/lab/suggestions.ts'
import { twoFiles } from './compare.ts'
import { exerciseWords } from './exercise.ts'
import { readFault } from './fault.ts'
import type { Flag } from './flag-type.ts'
import { flags } from './flags.ts'
import type { Request, RunWords } from './request.ts'
import { sweepWords } from './sweep.ts'
import { target } from './trace.ts'
import { UsageError, whole } from './usage-error.ts'

export { UsageError } from './usage-error.ts'

const commands = Object.keys(flags) as (keyof typeof flags)[]

/** Reads the words. Throws a {@link UsageError} whose message is one sentence. */
export function parseArguments(words: readonly string[]): Request {
  const [command, ...rest] = words
  if (command === undefined) throw new UsageError(`Say what to do: ${instead('', commands)}`)
  if (
    ['help', '--help', '-h'].includes(command) ||
    rest.includes('--help') ||
    rest.includes('-h')
  ) {
    return { command: 'help' }
  }
  if (!Object.hasOwn(flags, command)) {
    throw new UsageError(`No command is called "${command}": ${instead(command, commands)}`)
  }
  const known = command as keyof typeof flags
  const { plain, given } = split(known, rest)
  const has = (name: string) => given.has(name)
  if (known === 'list') {
    if (plain.length > 0) throw new UsageError(`list takes no name, found "${plain[0]}".`)
    return { command: 'list', json: has('json') }
  }
  if (known === 'note') {
    const seeds = whole('--seeds', given.get('seeds')?.[0] ?? '0', 0, 1_000)
    const lab = onlyLab(known, plain)
    return { command: 'note', lab, json: has('json'), write: has('write'), seeds }
  }
  if (known === 'exercise') return { command: 'exercise', ...exerciseWords(plain, given) }
  if (known === 'replay') {
    const [file, extra] = plain
    if (file === undefined) throw new UsageError('Say which file: replay FILE.orrery.')
    if (extra !== undefined) throw new UsageError(`replay takes one file, found "${extra}" too.`)
    return { command: 'replay', file, json: has('json') }
  }
  if (known === 'compare' && plain.some((word) => word.endsWith('.orrery'))) {
    const files = twoFiles(plain, [...given.keys()])
    if (typeof files === 'string') throw new UsageError(files)
    return { command: 'compare', files, json: has('json') }
  }
  const asked = known === 'sql' ? plain.splice(1, 1)[0] : undefined
  const run = runWords(known, plain, given)
  if (known === 'sql') return { command: 'sql', run, ...question(asked, given) }
  if (known === 'run') {
    if (has('json') && has('watch')) throw new UsageError('Choose one of --json and --watch.')
    const output = has('json') ? 'json' : has('watch') ? 'watch' : 'text'
    const csv = given.get('csv')?.[0]
    const save = given.get('save')?.[0]
    const exercise = given.get('exercise')?.[0]
    return {
      ...{ command: 'run', run, output },
      ...(csv === undefined ? {} : { csv }),
      ...(save === undefined ? {} : { save }),
      ...(exercise === undefined ? {} : { exercise }),
      ...(has('comparisons') ? { comparisons: true } : {}),
    }
  }
  if (known === 'sweep') {
    return { command: 'sweep', run, sweep: sweepWords(given), json: has('json') }
  }
  if (known === 'compare') {
    const other = (name: string) => given.get(name)?.[0] ?? null
    const second = {
      variant: other('with-variant'),
      code: other('with-code'),
      knobs: settings('--with-set', given.get('with-set')),
    }
    return { command: 'compare', run, with: second, json: has('json') }
  }
  return { command: 'trace', run, ...target(given) }
}

function question(
  sql: string | undefined,
  given: ReadonlyMap<string, readonly string[]>,
): Omit<Extract<Request, { command: 'sql' }>, 'command' | 'run'> {
  if (sql === undefined) throw new UsageError('Say what to ask: sql <lab> "select …".')
  if (given.has('json') && given.has('csv')) throw new UsageError('Choose one of --json and --csv.')
  const output = given.has('json') ? 'json' : given.has('csv') ? 'csv' : 'text'
  return {
    sql,
    service: given.get('service')?.[0] ?? null,
    at: given.get('at')?.[0] ?? null,
    output,
  }
}

/** Separates names from flags, each flag with its values. */
function split(command: keyof typeof flags, words: readonly string[]) {
  const valid = flags[command]
  const plain: string[] = []
  const given = new Map<string, string[]>()
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!
    if (!word.startsWith('-') || word === '-') {
      plain.push(word)
      continue
    }
    const [written, inline] = word.includes('=')
      ? [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]
      : [word, undefined]
    const name = flagName(valid, written)
    if (name === undefined) {
      const names = Object.keys(valid).map((flag) => `--${flag}`)
      throw new UsageError(`${command} has no flag ${written}: ${instead(written, names)}`)
    }
    const flag = valid[name]!
    if (given.has(name) && flag.repeats !== true) throw new UsageError(`--${name} is there twice.`)
    let value = inline ?? ''
    if (flag.value === undefined) {
      if (inline !== undefined) throw new UsageError(`--${name} takes no value, found "${inline}".`)
    } else if (inline === undefined) {
      const next = words[++i]
      // A value may begin with a dash only as a number does, or it is the next flag.
      if (next === undefined || /^-[^\d.]/.test(next)) {
        throw new UsageError(`--${name} needs a value: --${name} ${flag.value}.`)
      }
      value = next
    }
    given.set(name, [...(given.get(name) ?? []), value])
  }
  return { plain, given }
}

function flagName(valid: Record<string, Flag>, written: string): string | undefined {
  const name = written.slice(2)
  if (written.startsWith('--')) return Object.hasOwn(valid, name) ? name : undefined
  return Object.keys(valid).find((long) => valid[long]!.short === written.slice(1))
}

function onlyLab(command: string, [lab, extra]: readonly string[]): string {
  if (lab === undefined) throw new UsageError(`Say which lab: ${command} <lab>; list shows them.`)
  if (extra !== undefined)
    throw new UsageError(`${command} takes one lab, found "${extra}" as well.`)
  return lab
}

function runWords(
  command: string,
  plain: readonly string[],
  given: ReadonlyMap<string, readonly string[]>,
): RunWords {
  return {
    lab: onlyLab(command, plain),
    variant: given.get('variant')?.[0] ?? '',
    scenario: given.get('scenario')?.[0] ?? null,
    seed: readSeed(given.get('seed')?.[0]),
    knobs: settings('--set', given.get('set')),
    faults: (given.get('fault') ?? []).map(readFault),
    withoutScenarioFaults: given.has('no-scenario-faults'),
    code: given.get('code')?.[0] ?? null,
    host: readHost(command, given.get('host')?.[0] ?? 'simulation'),
  }
}

function readSeed(written: string | undefined): number | null {
  return written === undefined ? null : whole('--seed', written, 0, Number.MAX_SAFE_INTEGER)
}

function settings(flag: string, given: readonly string[] = []): ReadonlyMap<string, string> {
  const knobs = new Map<string, string>()
  for (const setting of given) {
    const at = setting.indexOf('=')
    if (at < 1) throw new UsageError(`${flag} takes knob=value, found "${setting}".`)
    const knob = setting.slice(0, at)
    if (knobs.has(knob)) throw new UsageError(`${flag} ${knob} is there twice.`)
    knobs.set(knob, setting.slice(at + 1))
  }
  return knobs
}

function readHost(command: string, host: string): RunWords['host'] {
  if (host === 'threads' && command !== 'run' && command !== 'trace') {
    throw new UsageError(`${command} repeats a run, which real threads cannot: leave --host away.`)
  }
  if (host === 'simulation' || host === 'threads') return host
  throw new UsageError(`No host is called "${host}": ${instead(host, ['simulation', 'threads'])}`)
}
