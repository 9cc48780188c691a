/**
 * `npm run bench [engine|large|labs|outbox|libraries|first|memory|trace|threads]` prints every
 * result with its baseline and its budget. Each suite runs in its own process. The exit code is 0
 * even if a budget is missed.
 */
import { spawn } from 'node:child_process'
import { mkdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'vite'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const out = path.join(root, 'out', 'bench')
const suites = [
  'engine',
  'large',
  'labs',
  'outbox',
  'libraries',
  'first',
  'memory',
  'trace',
  'threads',
]
const requested = process.argv.slice(2)
const unknown = requested.find((name) => !suites.includes(name))
if (unknown !== undefined) {
  process.stderr.write(
    `Unknown benchmark suite '${unknown}'. Available suites: ${suites.join(', ')}.\n`,
  )
  process.exit(2)
}

await build({
  configFile: false,
  root,
  logLevel: 'warn',
  publicDir: false,
  build: {
    ssr: true,
    target: 'node20',
    outDir: out,
    emptyOutDir: true,
    minify: false,
    rolldownOptions: {
      input: path.join(root, 'bench', 'main.ts'),
      output: { format: 'es', entryFileNames: 'main.mjs', codeSplitting: false },
    },
  },
})
mkdirSync(out, { recursive: true })

/**
 * Runs one suite, which writes its results to stdout as JSON.
 * @param {string} suite
 * @returns {Promise<import('./measure.ts').BenchmarkResult[]>}
 */
function measure(suite) {
  return new Promise((resolve, reject) => {
    const args = [path.join(out, 'main.mjs'), suite]
    const child = spawn(process.execPath, args, {
      cwd: root,
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    let output = ''
    child.stdout.on('data', (text) => {
      output += text
    })
    child.on('error', reject)
    child.on('close', (code) => {
      if (code !== 0) reject(new Error(`The suite '${suite}' exited with code ${code}`))
      else resolve(JSON.parse(output))
    })
  })
}

/** @param {import('./measure.ts').BenchmarkResult} figure */
function formatRow({ what, value, baseline, ratio, budget, met }) {
  const times = `${Number(ratio.toPrecision(3))}×`
  const row = [what.padEnd(58), value.padStart(24), times.padStart(9), budget.padStart(10)]
  return `${row.join('  ')}  ${met ? 'met    ' : 'NOT MET'}  baseline: ${baseline}`
}

process.stdout.write(`Node ${process.version}, ${process.platform} ${process.arch}\n`)
let total = 0
let met = 0
for (const suite of requested.length > 0 ? requested : suites) {
  process.stdout.write(`\n── ${suite}\n`)
  for (const figure of await measure(suite)) {
    process.stdout.write(`${formatRow(figure)}\n`)
    total++
    if (figure.met) met++
  }
}
process.stdout.write(`\n${met} of ${total} budgets met\n`)
rmSync(out, { recursive: true, force: true })
