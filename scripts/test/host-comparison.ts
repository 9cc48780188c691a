/**
 * Runs the reference and naive variants of labs on both hosts and prints a Markdown table of their
 * invariants. Performance checks are counted, but they are not compared.
 */
import os from 'node:os'
import path from 'node:path'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import type { LabDescription } from '../../app/model/protocol/lab-description.ts'
import {
  type CheckResult,
  getCheckResultLabel,
  type RunResult,
  type RunSpec,
} from '../../app/model/protocol/run-types.ts'
import { readMachineInfo } from '../../app/simulation/supervisor/machine-info.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { PrivateRabbitMq } from '../../workers/servers/infrastructure/private-rabbitmq.ts'
import { findRabbitMqPrograms } from '../../workers/servers/interprocess/find-programs.ts'
import { listMissingPrograms } from '../../workers/servers/list-missing-programs.ts'

export interface HostComparisonOptions {
  readonly root: string
  /** The IDs of the labs to compare. If the list is empty, all labs are compared. */
  readonly labs: readonly string[]
  /** Otherwise, only the first scenario that is designed for the naive variant runs. */
  readonly allScenarios: boolean
  readonly jobs: number
  /**
   * A run on servers that disagrees is repeated up to this total, each time at three times the
   * previous time scale. A difference that then disappears was caused by the speed of the machine.
   */
  readonly attempts: number
  readonly timeScale: number
}

interface Comparison {
  readonly spec: RunSpec
  readonly verdict: 'agree' | 'disagree' | 'skipped'
  /** The cells for the simulation, the servers, the performance checks, and the verdict. */
  readonly cells: readonly string[]
  readonly notes: readonly string[]
}

/** Scenarios run in real time, so longer ones are skipped. */
const maxScenarioMs = 65_000

const print = (line = '') => process.stdout.write(`${line}\n`)

/** Returns whether the hosts agreed on every run. */
export async function compareHosts(options: HostComparisonOptions): Promise<boolean> {
  const machine = readMachineInfo(process.env, path.delimiter, os.tmpdir())
  const missing = listMissingPrograms(machine)
  if (missing.length > 0) throw new Error(`Real servers require ${missing.join(' and ')}.`)
  const folder = path.join(options.root, 'patterns')
  const remaining = [...(options.labs.length > 0 ? options.labs : listLabIds(folder))]
  // The runs share one broker, because starting RabbitMQ takes longer than many scenarios do.
  const broker = await PrivateRabbitMq.create(findRabbitMqPrograms(machine)!, machine.temporary)
  const fork = createLabProcessForker(path.join(options.root, 'out/workers/lab.process.js'), 'cold')
  const comparisons: Comparison[] = []
  const work = async () => {
    const supervisor = createSupervisor({ fork, clock: systemClock, spares: 0, keep: 1 })
    for (let id = remaining.shift(); id !== undefined; id = remaining.shift()) {
      const lab = readLabFiles(folder, id)
      const { lab: description, error } = await supervisor.describe(lab)
      if (description === null) throw new Error(`Could not load ${id}: ${error?.message}`)
      for (const spec of listRuns(lab, description, options.allScenarios)) {
        const comparison = await compareRun(supervisor, spec, description, broker.url, options)
        comparisons.push(comparison)
        for (const note of comparison.notes)
          process.stderr.write(`${id}, ${spec.variant}. ${note}\n`)
        print(`| ${[id, spec.scenario, spec.variant, ...comparison.cells].join(' | ')} |`)
      }
    }
    supervisor.close()
  }
  try {
    await broker.start()
    print('| Lab | Scenario | Variant | Simulation | Servers | Performance checks | Result |')
    print('|---|---|---|---|---|---|---|')
    await Promise.all(Array.from({ length: options.jobs }, work))
  } finally {
    await broker.remove()
  }
  printSummary(comparisons)
  return comparisons.every(({ verdict }) => verdict !== 'disagree')
}

function listRuns(lab: RunSpec['lab'], description: LabDescription, all: boolean): RunSpec[] {
  const { scenarios, variants } = description
  const first = scenarios.find(({ variant }) => variant === 'naive') ?? scenarios[0]!
  return (all ? scenarios : [first]).flatMap(({ id: scenario, seed }) =>
    ['pattern', 'naive']
      .filter((variant) => variants.includes(variant))
      .map((variant) => ({ lab, variant, scenario, seed, knobs: {} })),
  )
}

async function compareRun(
  supervisor: Supervisor,
  spec: RunSpec,
  description: LabDescription,
  amqp: string,
  { attempts, timeScale: firstScale }: HostComparisonOptions,
): Promise<Comparison> {
  const skip = (reason: string): Comparison => ({
    spec,
    verdict: 'skipped',
    cells: ['', '', '', 'skipped'],
    notes: [reason],
  })
  const { endMs, faults = [] } = description.scenarios.find(({ id }) => id === spec.scenario)!
  if (endMs > maxScenarioMs) return skip(`The scenario would take ${endMs / 1000} s.`)
  const run = async (host: Partial<RunSpec>) =>
    (await supervisor.run({ ...spec, ...host }, () => {}).done).result
  const simulated = await run({})
  const crashesBroker = faults.some((fault) => fault.kind === 'crash' && fault.target === 'broker')
  const notes: string[] = []
  for (let attempt = 1; ; attempt++) {
    const timeScale = firstScale * 3 ** (attempt - 1)
    const real = await run({
      host: 'servers',
      serverUrls: crashesBroker ? {} : { amqp },
      timeScale,
    })
    if (real.error?.code === 'lab' && /on real servers/.test(real.error.message))
      return skip(real.error.message)
    const differences = listDifferences(description, simulated, real)
    notes.push(...differences.map((difference) => `At time scale ${timeScale}: ${difference}`))
    if (differences.length > 0 && attempt < attempts) continue
    const verdict = differences.length === 0 ? 'agree' : 'disagree'
    const label = attempt > 1 ? `${verdict} at time scale ${timeScale}` : verdict
    const counts = [
      countPassed(simulated, selectChecks(description, simulated, 'invariant')),
      countPassed(real, selectChecks(description, real, 'invariant')),
      countPassed(real, selectChecks(description, real, 'performance')),
    ]
    return { spec, verdict, cells: [...counts, label], notes }
  }
}

/** As in `orrery verify`, an `always` or `eventually` check without a role is an invariant. */
function selectChecks(
  description: LabDescription,
  { checks }: RunResult,
  wanted: 'invariant' | 'performance',
): CheckResult[] {
  return checks.filter(({ id, kind }) => {
    const declared = description.checks.find((check) => check.id === id)?.role
    return (declared ?? (kind === 'sometimes' ? 'demonstration' : 'invariant')) === wanted
  })
}

function countPassed({ error }: RunResult, checks: readonly CheckResult[]): string {
  const count = `${checks.filter(({ held }) => held).length} of ${checks.length} passed`
  return [checks.length > 0 ? count : 'none', ...(error === null ? [] : ['error'])].join(', ')
}

function listDifferences(description: LabDescription, simulated: RunResult, real: RunResult) {
  const differences: string[] = []
  if (simulated.error?.code !== real.error?.code) {
    const [host, { error }] = real.error === null ? ['simulation', simulated] : ['servers', real]
    differences.push(`Only the ${host} reported an error: ${error!.message}`)
    if (real.checks.length === 0) return differences
  }
  const expected = selectChecks(description, simulated, 'invariant')
  const actual = selectChecks(description, real, 'invariant')
  for (const name of new Set([...expected, ...actual].map((check) => check.name))) {
    const results = [expected, actual].map((checks) => checks.find((check) => check.name === name))
    const labels = results.map((check) => (check ? getCheckResultLabel(check) : 'not applicable'))
    if (labels[0] === labels[1]) continue
    const [inSimulation, onServers] = labels.map((label) => label.replace('held', 'passed'))
    const witness = results.find((check) => check?.held === false)?.witness?.because ?? 'no witness'
    differences.push(`“${name}”: simulation ${inSimulation}, servers ${onServers} (${witness})`)
  }
  return differences
}

function printSummary(comparisons: readonly Comparison[]): void {
  const select = (wanted: Comparison['verdict']) =>
    comparisons.filter(({ verdict }) => verdict === wanted)
  const [agreed, disagreed] = [select('agree'), select('disagree')]
  const labCount = new Set([...agreed, ...disagreed].map(({ spec }) => spec.lab.id)).size
  print()
  for (const { spec, notes } of comparisons)
    for (const note of notes) print(`- ${spec.lab.id}, ${spec.scenario}, ${spec.variant}. ${note}`)
  print()
  print(
    `In ${labCount} labs, ${agreed.length} runs agree and ${disagreed.length} disagree. ${select('skipped').length} runs were skipped.`,
  )
}
