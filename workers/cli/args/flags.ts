/** Defines the flags of each command. Both the parser and the usage text read these tables. */
import { traceExportFormats } from '../../../app/analysis/formats/trace-export.ts'
import { failOnViolationFlags } from './fail-on-violation.ts'
import type { CliFlagTable } from './flag-definition.ts'
import { serverFlags } from './host.ts'
import type { CliRequest } from './parsed-command-types.ts'
import { serviceFlags } from './service.ts'
import { sweepFlags } from './sweep.ts'
import { verifyFlags } from './verify.ts'

export type CliCommandName = Exclude<CliRequest['command'], 'help' | 'version'>

/** The flags that select a run. */
export const runFlags: CliFlagTable = {
  variant: { value: 'NAME', help: 'Use this variant (default: pattern).' },
  scenario: { value: 'NAME', help: 'Use this scenario.' },
  seed: { value: 'N', help: 'Use this random seed.' },
  set: { value: 'name=value', repeats: true, help: 'Set a parameter (repeatable).' },
  fault: {
    value: 'FAULT',
    repeats: true,
    help: 'Inject a fault, such as stop:target=shop:atMs=500 (repeatable).',
  },
  'no-scenario-faults': { help: "Omit the scenario's own faults." },
  send: { value: 'FILE', help: 'Send the requests, messages, and SQL in this JSON file.' },
  'no-traffic': { help: "Omit the scenario's own requests." },
  code: { value: 'DIR', help: "Use your service files instead of the lab's." },
  host: {
    value: 'NAME',
    help: 'Run in the simulation (default), or in real time on threads or servers\n(run and trace only).',
  },
  ...serverFlags,
}

export const jsonFlag = { help: 'Print the result as JSON (all commands except trace).' }

const replayLabFlag = { value: 'DIR', help: 'Repeat saved runs with the lab in this folder.' }
const reportFlag = { value: 'FILE', help: 'Write a failure as Markdown for a bug report.' }
const approveCodeFlag = { help: 'Run the code in a replay file without asking.' }

/** The flags of each command, in the order of the usage text. */
export const flagsByCommand: Readonly<Record<CliCommandName, CliFlagTable>> = {
  list: { json: jsonFlag },
  run: {
    ...runFlags,
    exercise: { value: 'ID', help: 'Also evaluate the check of an exercise.' },
    ...serviceFlags,
    comparisons: { help: "Also evaluate the lab's comparisons across several runs." },
    json: jsonFlag,
    watch: { help: 'Print every event while the lab runs.' },
    csv: { value: 'DIR', help: 'Also write the metrics and tables as CSV files.' },
    save: { value: 'FILE', help: 'Also save the run as a replay file (.orrery).' },
    report: reportFlag,
    ...failOnViolationFlags,
  },
  race: {
    max: { value: 'N', help: 'Try at most N orders at each isolation level (default: 5,000).' },
    json: jsonFlag,
    ...failOnViolationFlags,
  },
  sweep: {
    ...runFlags,
    ...sweepFlags,
    ...serviceFlags,
    report: reportFlag,
    json: jsonFlag,
    ...failOnViolationFlags,
  },
  step: {
    ...runFlags,
    request: { value: 'N', help: 'Follow the request or the timer of event N.' },
    line: { value: 'FILE:N', help: 'List each execution of this line.' },
    origin: {
      value: 'NAME',
      help: 'List the origin of a variable after the last execution of --line.',
    },
    follow: { value: 'INPUT', repeats: true, help: 'Continue that list at an input (repeatable).' },
    exercise: { value: 'ID', help: 'Start from the code and the settings of this exercise.' },
    json: jsonFlag,
    ...failOnViolationFlags,
  },
  serve: {
    ...Object.fromEntries(
      ['variant', 'scenario', 'seed', 'set', 'code'].map((name) => [name, runFlags[name]!]),
    ),
    port: { value: 'N', help: 'Listen on consecutive ports from N, or on any with 0.' },
    save: { value: 'FILE', help: 'Save the run as a replay file (.orrery) when it stops.' },
    json: { help: 'Print the addresses, and then each input, as lines of JSON.' },
  },
  trace: {
    ...runFlags,
    format: { value: traceExportFormats.join('|'), help: 'Use this format (required).' },
    output: { value: 'FILE', short: 'o', help: 'Write to this file (required).' },
    ...failOnViolationFlags,
  },
  compare: {
    ...runFlags,
    'with-variant': { value: 'NAME', help: 'Use this variant in the second run.' },
    'with-code': { value: 'DIR', help: 'Use these service files in the second run.' },
    'with-set': {
      value: 'name=value',
      repeats: true,
      help: 'Set a parameter in the second run (repeatable).',
    },
    lab: replayLabFlag,
    'approve-code': approveCodeFlag,
    json: jsonFlag,
  },
  replay: { lab: replayLabFlag, 'approve-code': approveCodeFlag, json: jsonFlag },
  sql: {
    ...runFlags,
    service: { value: 'NAME', help: 'Query only the tables of this service.' },
    at: {
      value: 'EVENT|TIME',
      help: 'Query the tables as of an event (1204) or a virtual time (300ms).',
    },
    json: jsonFlag,
    csv: { help: 'Print the result as CSV.' },
  },
  exercise: {
    code: { value: 'DIR', help: 'Grade the service files in a folder.' },
    ...serviceFlags,
    save: { value: 'FILE', help: 'Save the run that decides the verdict on --service.' },
    result: { value: 'FILE', help: 'Write the verdict on --service for the window.' },
    start: { value: 'DIR', help: 'Write the starting code to a folder.' },
    hint: { help: 'Show the hint.' },
    hints: { value: 'N', help: "Show the first N of an incident's three hints." },
    solution: { help: "Show the solution and the answer to the exercise's question." },
    json: jsonFlag,
    ...failOnViolationFlags,
  },
  starter: {
    language: { value: 'NAME', help: 'Use python, go, or java, or other for only the README.' },
    solution: { help: 'Write the solution instead of the starting code.' },
    json: jsonFlag,
  },
  challenge: {
    stage: { value: 'N', help: 'Use this stage, from 1 (default) to 4.' },
    board: { help: 'Write a board.json instead of code (start and reference only).' },
    trial: { value: 'ID', help: 'Run only this trial (run only).' },
    seed: { value: 'N', help: 'Use this random seed (run only).' },
    json: jsonFlag,
    ...failOnViolationFlags,
  },
  board: {
    example: { value: 'NAME', help: 'Start from notifications, file-sync, or likes (new only).' },
    json: jsonFlag,
    ...failOnViolationFlags,
  },
  grade: {
    lab: { value: 'LAB', help: 'With --exercise, name the assignment. Source files need this.' },
    exercise: { value: 'ID', help: 'Grade only the answers to this exercise.' },
    challenge: { value: 'ID', help: 'With --stage, name a design assignment.' },
    stage: { value: 'N', help: 'Judge every design at this stage.' },
    'no-sandbox': { help: 'Run the answers with your own rights, without bubblewrap.' },
    output: { value: 'DIR', short: 'o', help: 'Write the reports here (default: DIR-grades).' },
    json: jsonFlag,
  },
  note: {
    pair: { value: 'FILE', help: 'Print the lab that fits each section of your own notes.' },
    courses: { help: 'Verify the course notes instead of a lesson.' },
    write: { help: 'Update outdated numbers and code excerpts.' },
    seeds: { value: 'N', help: 'Also report links to events that are missing on seeds 1 to N.' },
    json: jsonFlag,
  },
  verify: { ...verifyFlags, json: jsonFlag },
  merge: {
    lab: { value: 'DIR', help: 'Merge the verification of the lab in this folder.' },
    json: jsonFlag,
    ...failOnViolationFlags,
  },
  postgres: { json: jsonFlag },
  export: {
    variant: { value: 'NAME', help: 'Export this variant (default: pattern).' },
    scenario: { value: 'NAME', help: "Use this scenario's parameters and requests." },
    set: { ...runFlags.set! },
    code: { ...runFlags.code! },
    json: jsonFlag,
  },
  new: {
    template: {
      value: 'NAME',
      help: {
        basic: "Use the SDK's call, handle, and db. This is the default.",
        http: 'Use Hono, fetch, pg, and an HTTP load.',
        api: 'Test your own API with concurrent requests, in any language.',
        consumer: 'Test your own consumer of RabbitMQ or Kafka, in any language.',
        webhook: 'Test your own webhook receiver, in any language.',
        job: 'Test your own scheduled job, in any language.',
        'kafka-streams': 'Count in windows with Kafka Streams, against a live lab.',
        'kafka-connect': 'Run a source and a sink of Kafka Connect, against a live lab.',
      },
    },
    json: jsonFlag,
  },
  types: { json: jsonFlag },
  patch: {
    from: { value: 'DIR', help: 'Write the patch from the edited files in a folder.' },
    to: {
      value: 'DIR',
      help: 'Write the patched files, or those with conflicts, to a new folder.',
    },
    rebase: { help: 'Update all patches and quoted code after the services have changed.' },
    base: {
      value: 'COMMIT',
      help: 'With --rebase, name the old commit or folder (default: HEAD).',
    },
    variants: { help: 'With --rebase, also merge the changed code into the variants.' },
    title: { value: 'TEXT', help: 'Set the title of an alternative solution or a wrong answer.' },
    told: { value: 'TEXT', help: 'Set the text of the message that must reject a wrong answer.' },
    json: jsonFlag,
  },
}
