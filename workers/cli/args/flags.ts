import { traceExportFormats } from '../../../app/formats/trace-files.ts'
import type { CliFlagDefinition } from './flag-type.ts'
import type { CliRequest } from './request.ts'
import { sweepFlags } from './sweep.ts'

const runFlags: Record<string, CliFlagDefinition> = {
  variant: { value: 'NAME' },
  scenario: { value: 'NAME' },
  seed: { value: 'N' },
  set: { value: 'name=value', repeats: true },
  fault: { value: 'JSON', repeats: true },
  'no-scenario-faults': {},
  code: { value: 'DIR' },
  host: { value: 'simulation|threads' },
}
/** The flags of each command, by long name. */
export const flagsByCommand: Record<
  Exclude<CliRequest['command'], 'help'>,
  Record<string, CliFlagDefinition>
> = {
  list: { json: {} },
  run: {
    ...runFlags,
    exercise: { value: 'ID' },
    comparisons: {},
    json: {},
    watch: {},
    csv: { value: 'DIR' },
    save: { value: 'FILE' },
  },
  sweep: { ...runFlags, ...sweepFlags, json: {} },
  trace: {
    ...runFlags,
    format: { value: traceExportFormats.join('|') },
    output: { value: 'FILE', short: 'o' },
  },
  compare: {
    ...runFlags,
    'with-variant': { value: 'NAME' },
    'with-code': { value: 'DIR' },
    'with-set': { value: 'name=value', repeats: true },
    json: {},
  },
  replay: { json: {} },
  sql: { ...runFlags, service: { value: 'NAME' }, at: { value: 'EVENT|TIME' }, json: {}, csv: {} },
  exercise: { code: { value: 'DIR' }, hint: {}, solution: {}, json: {} },
  note: { write: {}, seeds: { value: 'N' }, json: {} },
}
