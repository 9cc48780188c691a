/**
 * Adapts pino to the run's log, dotenv to the `env` of its service, `stream` to Node.js, and other
 * packages to the modules of the realm.
 */
import { applyPackageEdits, type PackageEdit } from './package-edits.ts'

/** Replaces pino's writer for file descriptors. */
const logWriter = `const { warn } = require('orrery:warnings')
module.exports = class SonicBoom extends require('events') {
  writable = true;
  [Symbol.for('pino.metadata')] = true
  constructor({ dest } = {}) {
    super()
    if (typeof dest === 'string') warn('A service has no files, so pino writes to the log instead.')
  }
  write(text) {
    process.stdout.lastLevel = this.lastLevel
    this.lastLevel = undefined
    return process.stdout.write(text)
  }
  flush(done) { if (done) process.nextTick(done) }
  flushSync() {}
  end() {}
}`

const transport = `module.exports = () => {
  require('orrery:warnings').warn('The simulation ignores the transport of pino, and writes JSON to the log.')
  return new (require('sonic-boom'))()
}`

export const replacedPinoSources: Readonly<Record<string, string>> = {
  'sonic-boom/index.js': logWriter,
  'pino/lib/transport.js': transport,
  // Only a transport needs the paths of the callers, and only a file must be flushed at an exit.
  'pino/lib/caller.js': 'module.exports = () => []',
  'on-exit-leak-free/index.js': 'module.exports = {}',
}

/** pg-boss measures its process and its container, and reports null for what it cannot read. */
const nurse = `const names = 'cgroup cpu cpuLimit cpuThrottled rss heapUsed heapLimit memoryUsed memoryLimit loopDelay loopDelayMax loopUtilization'
export default class Nurse {
  start() {}
  stop() {}
  async check() { return Object.fromEntries(names.split(' ').map((name) => [name, null])) }
}`

export const replacedPgBossSources: Readonly<Record<string, string>> = {
  'pg-boss/dist/nurse.js': nurse,
  // pg-boss reads no crontab file.
  'cron-parser/dist/CronFileParser.js': 'module.exports = {}',
}

const pinoEdits: readonly PackageEdit[] = [
  ['lib/tools.js', "require('worker_threads')", '{ isMainThread: false }'],
]

const dotenvEdits: readonly PackageEdit[] = [
  ['dist/index.cjs', 'require("fs")', 'require("orrery:env-file")'],
]

const streamSupport = "require('orrery:stream-support')"

const streamEdits: readonly PackageEdit[] = [
  // The `stream` module of Node.js has no property named `default`.
  ['lib/ours/browser.js', 'module.exports.default = module.exports', ''],
  ['lib/internal/streams/state.js', '16 * 1024', `${streamSupport}.highWaterMark`],
  // As in Node.js, a pipeline waits for all of its streams, and reports the most specific error.
  ...[
    [
      '      finish(new ERR_STREAM_PREMATURE_CLOSE())',
      'noteError(new ERR_STREAM_PREMATURE_CLOSE())',
    ],
    ['function pipe(src, dst, finish,', 'function pipe(src, dst, finish, noteError,'],
    ['pipe(ret, stream, finish,', 'pipe(ret, stream, finish, (err) => finishImpl(err, false),'],
    [
      "'ERR_STREAM_PREMATURE_CLOSE') {\n          finish(err)",
      "'ERR_STREAM_PREMATURE_CLOSE') { finishImpl(err, false)",
    ],
    ['(!error || error.code', "(!error || error.name === 'AbortError' || error.code"],
  ].map(([from, to]): PackageEdit => ['lib/internal/streams/pipeline.js', from!, to!]),
  ...['readable', 'writable', 'duplex'].map(
    (name): PackageEdit => [
      `lib/internal/streams/${name}.js`,
      'webStreamsAdapters = {}',
      `webStreamsAdapters = ${streamSupport}`,
    ],
  ),
]

/** The pool ends a client that is still connecting, which the simulated client records. */
const poolEdits: readonly PackageEdit[] = [['index.js', 'if (client.connection)', 'if (false)']]

/** The linker must know a library's modules in advance, so `process.getBuiltinModule` is absent. */
const queueEdits: readonly PackageEdit[] = [
  ['dist/index.js', 'globalThis.process?.getBuiltinModule?.(', 'require('],
]

/** These packages test for exports of Node.js that the simulation refuses. */
const graphqlEdits: readonly PackageEdit[] = [
  ['diagnostics.mjs', "typeof processRef?.getBuiltinModule === 'function'", 'false'],
]
const parseUrlEdits: readonly PackageEdit[] = [['index.js', 'url.Url', 'undefined']]

/** This minified dependency of pg-boss has names that the compiler reserves, such as `$t`. */
const patchRecurrenceRules = (source: string, id: string): string | null =>
  /node_modules[\\/]rrule-temporal[\\/]/.test(id)
    ? source.replace(/(?<![\w$])\$[a-z](?![\w$])/g, '$&_')
    : null

/** Returns null for a file of another package. */
export const patchServiceLibraries = (source: string, id: string): string | null =>
  applyPackageEdits('pino', pinoEdits, source, id) ??
  applyPackageEdits('dotenv', dotenvEdits, source, id) ??
  applyPackageEdits('p-queue', queueEdits, source, id) ??
  applyPackageEdits('graphql', graphqlEdits, source, id) ??
  applyPackageEdits('parseurl', parseUrlEdits, source, id) ??
  patchRecurrenceRules(source, id) ??
  applyPackageEdits('pg-pool', poolEdits, source, id) ??
  applyPackageEdits('readable-stream', streamEdits, source, id)
