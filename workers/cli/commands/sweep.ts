/** `sweep`: many runs in search of one that breaks a check, and the smallest one that does. */
import { availableParallelism } from 'node:os'
import { toJson } from '../../../app/formats/json.ts'
import type { Report } from '../../../app/protocol/messages.ts'
import type {
  Shrunk,
  SweepMode,
  SweepProgress,
  SweepResult,
  SweepSpec,
  Violation,
} from '../../../app/protocol/sweep.ts'
import { search } from '../../../app/supervisor/sweep-and-shrink.ts'
import { counted } from '../../../app/trace/text/format-value.ts'
import type { Request } from '../args/request.ts'
import { UsageError } from '../args/usage-error.ts'
import { comparisonLines } from '../output/claims-report.ts'
import { faultText } from '../output/format-fault.ts'
import { problemLine, replayCommand, titleLine } from '../output/run-report.ts'
import { saveReplay } from '../output/save-replay.ts'
import { coverageLines } from '../output/sweep-coverage.ts'
import { figure, grouped, span, table, wrapped } from '../output/table.ts'
import { checkFile } from '../output/write-file.ts'
import { type Bench, type Prepared, prepare } from '../resolve-run.ts'
import { follow } from './run.ts'

/** Sweeps, prints, and answers the exit code: violations are what was looked for, not a failure. */
export async function sweep(
  bench: Bench,
  request: Extract<Request, { command: 'sweep' }>,
): Promise<number> {
  const { terminal } = bench
  const { file } = request.sweep
  if (file !== undefined) checkFile(file)
  const prepared = await prepare(bench, request.run)
  const spec = specOf(prepared, request)
  // The runs that are compared are not those of the base.
  const title =
    spec.mode === 'comparisons'
      ? terminal.style('bold', prepared.title)
      : titleLine(terminal, prepared.title, spec.base)
  if (!request.json) await terminal.print(title)
  const startedMs = performance.now()
  let latest: SweepProgress | null = null
  const end = terminal.progress(
    () => progressLine(latest, performance.now() - startedMs),
    request.json ? 'never' : 'once',
  )
  const work = search(bench.supervisor, spec, sweepParts(), (report: Report) => {
    if (report.type === 'sweep-progress') latest = report
  })
  bench.working(work)
  const { result } = await work.done
  end()
  if (request.json) await terminal.print(toJson(result))
  else {
    const findings = summary(bench, spec, result, request.run.code)
    await terminal.print(...findings, ...coverageLines(spec.mode, result, terminal.width))
  }
  if (file !== undefined) terminal.tell(await keep(bench, file, spec, result))
  if (result.error === null) return 0
  terminal.tell(terminal.style('red', problemLine(result.error)))
  return 1
}

function specOf(
  { spec: base, description }: Prepared,
  { sweep }: Extract<Request, { command: 'sweep' }>,
): SweepSpec {
  const { file: _, ...asked } = sweep
  for (const name of asked.services ?? []) {
    if (description.services.includes(name)) continue
    const known = description.services.join(', ')
    throw new UsageError(`${description.id} has no service "${name}" (it has: ${known}).`)
  }
  return { base, ...asked }
}

/** Runs the smallest failing schedule once more and writes it; answers what became of it. */
async function keep(
  bench: Bench,
  file: string,
  { base, mode }: SweepSpec,
  { shrunk, first }: SweepResult,
): Promise<string> {
  const found = shrunk[0] ?? first
  if (found === null) return `${file} was not written: no check failed.`
  const faults = [...(base.faults ?? []), ...found.faults]
  const alone = mode === 'seeds' ? {} : { withoutScenarioFaults: true }
  const spec = { ...base, ...alone, seed: found.seed, faults }
  const { trace, done } = await follow(bench, spec, true)
  return saveReplay(file, spec, trace, done)
}

function progressLine(latest: SweepProgress | null, passedMs: number): string {
  if (latest === null) return `starting the sweep … ${span(passedMs)}`
  const { done, total, violations, reducing } = latest
  if (reducing) return `reducing what was found … ${grouped(done)} tries`
  const perSecond = figure(done / Math.max(0.001, passedMs / 1000))
  const counts = `${grouped(done)} of ${grouped(total)} schedules, ${perSecond} a second`
  return `${counts}, ${grouped(violations)} violations`
}

/** One simulation a core; each has its own databases, so not more than a small machine bears. */
function sweepParts(): number {
  return Math.min(8, availableParallelism())
}

const nouns: Readonly<Record<SweepMode, readonly [one: string, many: string]>> = {
  seeds: ['seed', 'seeds'],
  'crash-points': ['crash point', 'crash points'],
  messages: ['plan of message faults', 'plans of message faults'],
  orders: ['order', 'orders'],
  mix: ['mixed plan', 'mixed plans'],
  comparisons: ['run', 'runs'],
}

function summary(
  { terminal }: Bench,
  spec: SweepSpec,
  result: SweepResult,
  code: string | null,
): string[] {
  if (result.schedules === 0 && result.comparisons === undefined) return []
  if (result.comparisons !== undefined) {
    return comparisonLines(terminal, spec.base.lab, result.comparisons, code)
  }
  const count = counted(result.schedules, ...nouns[spec.mode])
  const head = `${count} at ${figure(result.perSecond)} a second`
  const verdict =
    result.violations === 0
      ? terminal.style('green', 'every check held')
      : terminal.style('red', `${grouped(result.violations)} broke a check`)
  const lines = ['', `${head}: ${verdict}`, ...asides(result)]
  if (result.violations === 0) return lines
  const byCheck = Object.entries(result.byCheck).map(([name, times]) => [
    `  ${name}`,
    grouped(times),
  ])
  lines.push('', ...table(byCheck))
  for (const example of result.examples) {
    const found = result.shrunk.find(({ check }) => check === example.check) ?? example
    // The smallest schedule may break the check another way than the one it was made of.
    const { check, because } = found
    lines.push('', `${terminal.style('red', '✗')} ${terminal.style('bold', check)}`)
    for (const line of wrapped(because, terminal.width - 4)) lines.push(`  ${line}`)
    lines.push(...findingLines(spec, result, found, code))
  }
  return lines
}

/** What the counts do not say. */
function asides({ pruned, limited, unfinished }: SweepResult): string[] {
  const lines: string[] = []
  if (pruned > 0) {
    const are = pruned === 1 ? 'is' : 'are'
    lines.push(`  ${grouped(pruned)} more ${are} one of these in other words, and not run`)
  }
  if (limited) lines.push('  there are more: --max raises the limit')
  if (unfinished !== null) {
    lines.push(`  ${counted(unfinished.count, 'run')} without a verdict: ${unfinished.because}`)
  }
  return lines
}

function findingLines(
  spec: SweepSpec,
  result: SweepResult,
  found: Violation | Shrunk,
  code: string | null,
): string[] {
  const { seed, faults, event } = found
  const lines: string[] = []
  if ('tries' in found && found.from > 0) lines.push(`  size   ${sizeText(found)}`)
  lines.push(`  seed   ${seed}`)
  for (const fault of faults) lines.push(`  fault  ${faultText(fault)}`)
  lines.push(`  event  ${grouped(event)}`)
  const { first } = result
  const isFirst = first !== null && first.schedule === found.schedule && first.check === found.check
  const print = 'tries' in found ? found.fingerprint : isFirst ? first.fingerprint : ''
  if (print !== '') lines.push(`  print  ${print}`)
  const alone = spec.mode === 'seeds' ? {} : { withoutScenarioFaults: true }
  const again = replayCommand({ ...spec.base, ...alone, seed }, { code, faults })
  lines.push(`  again  ${again}`)
  return lines
}

/** How much smaller a schedule became: `2 faults of 5, after 31 tries`. */
function sizeText({ faults, from, tries }: Shrunk): string {
  return `${faults.length} of ${counted(from, 'fault')}, after ${counted(tries, 'try', 'tries')}`
}
