/**
 * Lists the exports of Node.js 26 that the simulation lacks. Reading one is an error that names it,
 * so no bundled library may test for one. A test compares the modules with those of Node.js.
 */
import { refuseMissingMembers, refuseMissingSettings } from '../report-refusal.ts'

type Group = readonly [names: string, advice: string]

const assertGroups: readonly Group[] = [
  ['Assert partialDeepStrictEqual', 'Use deepStrictEqual() on the properties that matter.'],
]

const missingExports: Readonly<Record<string, readonly Group[]>> = {
  assert: assertGroups,
  'assert/strict': assertGroups,
  async_hooks: [
    [
      'asyncWrapProviders createHook executionAsyncId executionAsyncResource triggerAsyncId',
      'Use AsyncLocalStorage.',
    ],
  ],
  buffer: [['isAscii isLatin1 isUtf8 resolveObjectURL transcode', 'Use TextDecoder.']],
  crypto: [
    [
      `Certificate Cipheriv Decipheriv DiffieHellman DiffieHellmanGroup ECDH Hash Hmac KeyObject
      Sign Verify X509Certificate argon2 argon2Sync checkPrime checkPrimeSync constants
      createDiffieHellmanGroup createMac decapsulate diffieHellman encapsulate generatePrime
      generatePrimeSync getCipherInfo getCurves getDiffieHellman getFips getMacs parsePKCS12
      secureHeapUsed setEngine setFips`,
      'Only hashes, HMAC, PBKDF2, scrypt, and random values are supported.',
    ],
  ],
  events: [
    ['EventEmitterAsyncResource', 'Use AsyncResource.bind() for each listener.'],
    ['errorMonitor usingDomains', "Listen for 'error'."],
    ['getEventListeners getMaxListeners', 'Use the methods of the emitter.'],
  ],
  http: [
    [
      `CloseEvent MessageEvent WebSocket isValidHeaderName isValidHeaderValue setGlobalProxyFromEnv
      setMaxIdleHTTPParsers websocketMask websocketUnmask`,
      'Use createServer(), request(), or get().',
    ],
  ],
  os: [
    [
      'constants devNull endianness getPriority machine setPriority version',
      'Pass the value with `env` in lab.ts.',
    ],
  ],
  path: [['toNamespacedPath win32', 'Services run on Linux.']],
  perf_hooks: [
    [
      `Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserverEntryList
      PerformanceResourceTiming constants createSlidingWindowHistogram eventLoopUtilization
      importHistogram timerify`,
      'Use performance.now().',
    ],
  ],
  process: [
    ['abort kill reallyExit', 'Call process.exit(), or stop an instance with platform.stop().'],
    [
      `availableMemory constrainedMemory cpuUsage finalization getActiveResourcesInfo memoryUsage
      report resourceUsage threadCpuUsage`,
      'Remove it, because its result would differ between runs.',
    ],
    [
      `addUncaughtExceptionCaptureCallback domain hasUncaughtExceptionCaptureCallback
      setUncaughtExceptionCaptureCallback`,
      "Listen for 'uncaughtException'.",
    ],
    ['binding dlopen getBuiltinModule moduleLoadList', 'Use an import statement.'],
    ['ref unref', 'Call the method of the timer or the server.'],
    [
      `allowedNodeEnvironmentFlags chdir config debugPort execve features getegid geteuid getgid
      getgroups getuid initgroups openStdin ppid setSourceMapsEnabled setegid seteuid setgid
      setgroups setuid sourceMapsEnabled stdin umask`,
      'A service has no operating system. Pass settings with `env` in lab.ts.',
    ],
  ],
  querystring: [['unescapeBuffer', 'Use unescape().']],
  stream: [['duplexPair', 'Use two PassThrough streams.']],
  'stream/web': [
    ['CompressionStream DecompressionStream', 'Send the data without compression.'],
    [
      `ReadableByteStreamController ReadableStreamBYOBReader ReadableStreamBYOBRequest
      ReadableStreamTee`,
      'Use getReader() or tee().',
    ],
  ],
  url: [['Url fileURLToPathBuffer resolveObject', 'Use `new URL()`.']],
  util: [
    [
      `MIMEParams MIMEType aborted convertProcessSignalToExitCode debounce debug debuglog diff
      formatWithOptions getCallSites getSystemErrorMap getSystemErrorMessage getSystemErrorName
      isArray isPartialDeepStrictEqual markPromiseAsHandled parseArgs parseEnv setTraceSigInt
      stripVTControlCharacters styleText throttle toUSVString transferableAbortController
      transferableAbortSignal`,
      'It has promisify, callbackify, deprecate, format, inspect, isDeepStrictEqual, and inherits.',
    ],
  ],
}

/** Does nothing for a module that is not part of Node.js. */
export function refuseMissingExports(specifier: string, exports: object): void {
  if (!Object.hasOwn(missingExports, specifier)) return
  const owner = `'node:${specifier}'`
  for (const [names, advice] of missingExports[specifier]!)
    refuseMissingMembers(exports, owner, names, advice)
  if (specifier === 'events')
    refuseMissingSettings(exports, owner, 'captureRejections', 'Catch the error in the listener.')
}
