/** Parses the command-line arguments. Unknown and ambiguous arguments are errors. */
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import { parseBoardArgs } from './board.ts'
import { parseChallengeArgs } from './challenge.ts'
import { parseCompareFileArgs } from './compare.ts'
import { parseExerciseArgs } from './exercise.ts'
import { parseFailOnViolation } from './fail-on-violation.ts'
import { parseFaultArg } from './fault.ts'
import { flagsByCommand } from './flags.ts'
import { parseGradeArgs } from './grade.ts'
import { parseHostArgs } from './host.ts'
import type { CliRequest, RunArgs } from './parsed-command-types.ts'
import { parsePatchArgs } from './patch.ts'
import { readInputFile } from './send.ts'
import { parseServiceArg } from './service.ts'
import { splitCliArguments } from './split-arguments.ts'
import { parseStarterArgs } from './starter.ts'
import { parseStepTarget } from './step.ts'
import { parseSweepArgs } from './sweep.ts'
import { parseTemplateArg } from './template.ts'
import { parseTraceOutputArgs } from './trace.ts'
import { parseIntegerFlag, UsageError } from './usage-error.ts'
import { parseVerifyArgs } from './verify.ts'

export { UsageError } from './usage-error.ts'

const commands = Object.keys(flagsByCommand) as (keyof typeof flagsByCommand)[]

/** Throws a {@link UsageError} with a one-line message if the arguments are invalid. */
export function parseCliArguments(args: readonly string[]): CliRequest {
  const [command, ...rest] = args
  if (command === undefined)
    throw new UsageError(`Missing command: ${suggestAlternatives('', commands)}`)
  if (
    ['help', '--help', '-h'].includes(command) ||
    rest.includes('--help') ||
    rest.includes('-h')
  ) {
    const topic = [command, rest[0] ?? ''].find((name) => Object.hasOwn(flagsByCommand, name))
    return { command: 'help', ...(topic && { topic }) }
  }
  if (command === '--version') return { command: 'version' }
  if (!Object.hasOwn(flagsByCommand, command)) {
    throw new UsageError(`Unknown command "${command}": ${suggestAlternatives(command, commands)}`)
  }
  const known = command as keyof typeof flagsByCommand
  const { positionals, flagValues } = splitCliArguments(known, rest)
  const has = (name: string) => flagValues.has(name)
  if (known === 'list') {
    if (positionals.length > 0)
      throw new UsageError(`Unexpected argument "${positionals[0]}". list takes no arguments.`)
    return { command: 'list', json: has('json') }
  }
  if (known === 'postgres') {
    if (positionals.join(' ') !== 'install')
      throw new UsageError('The postgres command has one action. Use postgres install.')
    return { command: 'postgres', json: has('json') }
  }
  if (known === 'new' || known === 'types') {
    const [folder = known === 'types' ? '.' : '', extra] = positionals
    if (folder === '') throw new UsageError(`Missing folder. Use ${known} DIR.`)
    if (extra !== undefined)
      throw new UsageError(`Unexpected argument "${extra}". ${known} takes one folder.`)
    return { command: known, folder, json: has('json'), ...parseTemplateArg(flagValues) }
  }
  const replayLab = has('lab') ? { lab: flagValues.get('lab')![0]! } : {}
  const approval = has('approve-code') ? ({ approveCode: true } as const) : {}
  // The verdict on a shard comes from `merge`.
  const givesVerdict = known === 'merge' || known === 'race' || (known === 'sweep' && !has('shard'))
  const failOnViolation = parseFailOnViolation(flagValues, givesVerdict)
  const strictness = failOnViolation ? { failOnViolation } : {}
  if (known === 'note' && has('pair')) {
    if (positionals.length > 0 || has('courses') || has('write') || has('seeds'))
      throw new UsageError('--pair takes one file. Use note --pair FILE, with or without --json.')
    return { command: 'note', pair: flagValues.get('pair')![0]!, json: has('json') }
  }
  if (known === 'note' && has('courses')) {
    if (has('write') || has('seeds'))
      throw new UsageError('--write and --seeds need one lab. Use note <lab> without --courses.')
    return { command: 'note', subjects: positionals, json: has('json') }
  }
  if (known === 'note') {
    const seeds = parseIntegerFlag('--seeds', flagValues.get('seeds')?.[0] ?? '0', 0, 1_000)
    const lab = parseLabArg(known, positionals)
    return { command: 'note', lab, json: has('json'), write: has('write'), seeds }
  }
  if (known === 'race') {
    const [file, extra] = positionals
    if (file === undefined) throw new UsageError('Missing file name. Use race FILE.sql.')
    if (extra !== undefined)
      throw new UsageError(`Unexpected argument "${extra}". race takes one file.`)
    const max = flagValues.get('max')?.[0]
    const maxOrders = max === undefined ? undefined : parseIntegerFlag('--max', max, 1, 1_000_000)
    return { command: 'race', file, maxOrders, json: has('json'), ...strictness }
  }
  if (known === 'verify') {
    const lab = parseLabArg(known, positionals)
    return { command: 'verify', lab, json: has('json'), ...parseVerifyArgs(flagValues) }
  }
  if (known === 'merge') {
    if (positionals.length === 0)
      throw new UsageError('Missing results. Use merge FILE … or merge DIR.')
    const options = { ...replayLab, ...strictness }
    return { command: 'merge', paths: positionals, ...options, json: has('json') }
  }
  if (known === 'exercise')
    return { command: 'exercise', ...parseExerciseArgs(positionals, flagValues) }
  if (known === 'starter')
    return { command: 'starter', ...parseStarterArgs(positionals, flagValues) }
  if (known === 'board') return { command: 'board', ...parseBoardArgs(positionals, flagValues) }
  if (known === 'challenge')
    return { command: 'challenge', ...parseChallengeArgs(positionals, flagValues) }
  if (known === 'grade') return { command: 'grade', ...parseGradeArgs(positionals, flagValues) }
  if (known === 'patch') return { command: 'patch', ...parsePatchArgs(positionals, flagValues) }
  if (known === 'replay') {
    const [file, extra] = positionals
    if (file === undefined) throw new UsageError('Missing file name. Use replay FILE.orrery.')
    if (extra !== undefined)
      throw new UsageError(`Unexpected argument "${extra}". replay takes one file.`)
    return { command: 'replay', file, ...replayLab, ...approval, json: has('json') }
  }
  if (known === 'compare' && positionals.some((arg) => arg.endsWith('.orrery'))) {
    const files = parseCompareFileArgs(positionals, [...flagValues.keys()])
    if (typeof files === 'string') throw new UsageError(files)
    return { command: 'compare', files, ...replayLab, ...approval, json: has('json') }
  }
  if (has('approve-code')) throw new UsageError('--approve-code applies only to replay files.')
  if (has('lab')) {
    throw new UsageError(
      '--lab applies only to replay files. To compare two runs of a lab in a folder, use compare DIR.',
    )
  }
  if (known === 'export') {
    const [lab, folder, extra] = positionals
    if (!lab || !folder) throw new UsageError('Missing lab or folder. Use export <lab> DIR.')
    if (extra !== undefined)
      throw new UsageError(`Unexpected argument "${extra}". export takes a lab and a folder.`)
    const run = parseRunArgs(known, [lab], flagValues)
    return { command: 'export', run, folder, json: has('json') }
  }
  const query = known === 'sql' ? positionals.splice(1, 1)[0] : undefined
  const run = parseRunArgs(known, positionals, flagValues)
  if (known === 'sql') return { command: 'sql', run, ...parseSqlArgs(query, flagValues) }
  const report = has('report') ? { report: flagValues.get('report')![0]! } : {}
  if (known === 'run') {
    if (has('json') && has('watch'))
      throw new UsageError('--json and --watch cannot be used together.')
    const output = has('json') ? 'json' : has('watch') ? 'watch' : 'text'
    const csv = flagValues.get('csv')?.[0]
    const save = flagValues.get('save')?.[0]
    const exercise = flagValues.get('exercise')?.[0]
    return {
      command: 'run',
      run,
      output,
      ...strictness,
      ...(csv === undefined ? {} : { csv }),
      ...(save === undefined ? {} : { save }),
      ...report,
      ...(exercise === undefined ? {} : { exercise }),
      ...(has('comparisons') ? { comparisons: true } : {}),
      ...parseServiceArg(flagValues, ['host', 'time-scale', 'comparisons']),
    }
  }
  if (known === 'serve') {
    const [port, save] = [parsePort(flagValues.get('port')?.[0]), flagValues.get('save')?.[0]]
    return { command: 'serve', run, port, save, json: has('json') }
  }
  if (known === 'step') {
    const [target, exercise] = [parseStepTarget(flagValues), flagValues.get('exercise')?.[0]]
    return { command: 'step', run, target, exercise, json: has('json'), ...strictness }
  }
  if (known === 'sweep') {
    return {
      command: 'sweep',
      run,
      ...parseServiceArg(flagValues, ['host', 'bound', 'services', 'crashes', 'shard']),
      sweep: parseSweepArgs(flagValues),
      ...report,
      ...strictness,
      json: has('json'),
    }
  }
  if (known === 'compare') {
    const other = (name: string) => flagValues.get(name)?.[0] ?? null
    const second = {
      variant: other('with-variant'),
      code: other('with-code'),
      knobs: parseKnobSettings('--with-set', flagValues.get('with-set')),
    }
    return { command: 'compare', run, with: second, json: has('json') }
  }
  return { command: 'trace', run, ...parseTraceOutputArgs(flagValues), ...strictness }
}

function parseSqlArgs(
  sql: string | undefined,
  flagValues: ReadonlyMap<string, readonly string[]>,
): Omit<Extract<CliRequest, { command: 'sql' }>, 'command' | 'run'> {
  if (sql === undefined) throw new UsageError('Missing query. Use sql <lab> "select …".')
  if (flagValues.has('json') && flagValues.has('csv'))
    throw new UsageError('--json and --csv cannot be used together.')
  const output = flagValues.has('json') ? 'json' : flagValues.has('csv') ? 'csv' : 'text'
  return {
    sql,
    service: flagValues.get('service')?.[0] ?? null,
    at: flagValues.get('at')?.[0] ?? null,
    output,
  }
}

function parseLabArg(command: string, [lab, extra]: readonly string[]): string {
  if (lab === undefined)
    throw new UsageError(`Missing lab name. Use ${command} <lab>, or use list to see the labs.`)
  if (extra !== undefined)
    throw new UsageError(`Unexpected argument "${extra}". ${command} takes one lab.`)
  return lab
}

function parseRunArgs(
  command: string,
  positionals: readonly string[],
  flagValues: ReadonlyMap<string, readonly string[]>,
): RunArgs {
  return {
    lab: parseLabArg(command, positionals),
    variant: flagValues.get('variant')?.[0] ?? '',
    scenario: flagValues.get('scenario')?.[0] ?? null,
    seed: parseSeed(flagValues.get('seed')?.[0]),
    knobs: parseKnobSettings('--set', flagValues.get('set')),
    faults: [
      ...(flagValues.get('fault') ?? []).map(parseFaultArg),
      ...(flagValues.get('send') ?? []).flatMap(readInputFile),
      ...(flagValues.has('no-traffic') ? [{ kind: 'noTraffic' as const }] : []),
    ],
    withoutScenarioFaults: flagValues.has('no-scenario-faults'),
    code: flagValues.get('code')?.[0] ?? null,
    ...parseHostArgs(command, flagValues),
  }
}

function parseSeed(written: string | undefined): number | null {
  return written === undefined
    ? null
    : parseIntegerFlag('--seed', written, 0, Number.MAX_SAFE_INTEGER)
}

function parseKnobSettings(
  flag: string,
  flagValues: readonly string[] = [],
): ReadonlyMap<string, string> {
  const knobs = new Map<string, string>()
  for (const setting of flagValues) {
    const at = setting.indexOf('=')
    if (at < 1)
      throw new UsageError(`${flag} must have the form name=value, but it is "${setting}".`)
    const knob = setting.slice(0, at)
    if (knobs.has(knob)) throw new UsageError(`${flag} ${knob} can be specified only once.`)
    knobs.set(knob, setting.slice(at + 1))
  }
  return knobs
}

function parsePort(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text)
  throw new UsageError(`--port must be a number from 0 to 65535, but it is "${text}".`)
}
