/** Runs the requested suites, prints their results, and stores them if asked to. */
import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { build } from 'vite'
import { type Benchmark, benchmarksBySuite, type SuiteName, suiteNames } from './benchmark-list.ts'
import type { BenchmarkResult } from './measure.ts'
import {
  attachReferences,
  type Measurement,
  readMeasurements,
  writeMeasurements,
} from './measurements.ts'
import { benchmarksPage, formatTerminalRow, summarize, updatePage } from './report.ts'

const usage = `Usage: npm run bench -- [--write [--reset-budgets]] [SUITE …]
  --write          Store the results and update ${benchmarksPage}
  --reset-budgets  Derive the budgets from these results
  SUITE            ${suiteNames.join(', ')} (default: all)`

async function bundleSuites(root: string, outDir: string): Promise<string> {
  await build({
    configFile: false,
    root,
    logLevel: 'warn',
    publicDir: false,
    build: {
      ssr: true,
      target: 'node20',
      outDir,
      emptyOutDir: true,
      minify: false,
      rolldownOptions: {
        input: path.join(root, 'bench', 'main.ts'),
        output: { format: 'es', entryFileNames: 'main.mjs', codeSplitting: false },
      },
    },
  })
  return path.join(outDir, 'main.mjs')
}

/** Runs a suite in its own process. Returns null if it fails, after it has printed the cause. */
function runSuite(root: string, program: string, suite: SuiteName): BenchmarkResult[] | null {
  try {
    const output = execFileSync(process.execPath, [program, suite], {
      cwd: root,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    return JSON.parse(output) as BenchmarkResult[]
  } catch {
    return null
  }
}

function describeEnvironment(): string {
  return [
    `${os.availableParallelism()} cores of ${os.cpus()[0]?.model.trim() ?? 'an unknown processor'}`,
    `${Math.round(os.totalmem() / 2 ** 30)} GB of memory`,
    `${os.type()} ${process.arch}`,
    `Node.js ${process.versions.node}`,
    new Date().toISOString().slice(0, 10),
  ].join(', ')
}

/** Returns the exit code, which is 0 even if a budget is missed. */
export async function runBenchmarks(root: string, args: readonly string[]): Promise<number> {
  const writes = args.includes('--write')
  const resetsBudgets = args.includes('--reset-budgets')
  const known = ['--write', ...(writes ? ['--reset-budgets'] : []), ...suiteNames]
  const unknown = args.find((arg) => !known.includes(arg))
  if (unknown !== undefined) {
    console.error(`Unexpected argument '${unknown}'.\n\n${usage}`)
    return 2
  }
  const requested = suiteNames.filter((suite) => args.includes(suite))
  const environment = describeEnvironment()
  // The load is read first, because the benchmarks add to it.
  const wasBusy = os.loadavg()[0]! > os.availableParallelism()
  console.log(environment)
  if (wasBusy) console.log('The machine is busy, so the results are provisional.')
  const outDir = path.join(root, 'out', 'bench')
  const program = await bundleSuites(root, outDir)
  const rows: [Benchmark, Measurement][] = []
  const failed: SuiteName[] = []
  for (const suite of requested.length > 0 ? requested : suiteNames) {
    const startedMs = Date.now()
    const measured = runSuite(root, program, suite)
    if (measured === null) {
      failed.push(suite)
      continue
    }
    console.log(`\n── ${suite} (${Math.round((Date.now() - startedMs) / 1_000)} s)`)
    const stored = readMeasurements(root)
    const earlier = resetsBudgets ? {} : (stored[suite]?.results ?? {})
    const results = attachReferences(suite, measured, earlier)
    for (const benchmark of benchmarksBySuite[suite]) {
      rows.push([benchmark, results[benchmark.id]!])
      console.log(formatTerminalRow(benchmark, results[benchmark.id]!))
    }
    if (!writes) continue
    const updated = { ...stored, [suite]: { environment, wasBusy, results } }
    const page = path.join(root, benchmarksPage)
    writeMeasurements(root, updated)
    writeFileSync(page, updatePage(readFileSync(page, 'utf8'), updated))
  }
  rmSync(outDir, { recursive: true, force: true })
  console.log(`\n${summarize(rows)}`)
  if (failed.length > 0) console.error(`These suites failed: ${failed.join(', ')}.`)
  return failed.length > 0 ? 1 : 0
}
