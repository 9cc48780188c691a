/** Lists the modules that the realm implements, which the compiler needs to resolve imports. */

export interface BuiltinModuleInfo {
  /** The bundled packages and other built-in modules that the implementation loads. */
  readonly requires: readonly string[]
  /** Only libraries can load an internal module. */
  readonly isInternal?: true
}

/** The keys are import specifiers without the `node:` prefix. */
export const builtinModules = {
  '@hono/node-server': { requires: ['process'] },
  assert: { requires: [] },
  'assert/strict': { requires: ['assert'] },
  async_hooks: { requires: [] },
  pg: { requires: ['events', 'pg-pool', 'pg-types', 'process'] },
  redis: { requires: ['events'] },
  'orrery/storage': { requires: [] },
  'orrery:effects': { requires: [] },
  ws: { requires: ['buffer', 'events', 'process'] },
  'orrery:websocket': { requires: [], isInternal: true },
  cluster: { requires: [], isInternal: true },
  crypto: { requires: ['buffer', 'process'] },
  diagnostics_channel: { requires: [], isInternal: true },
  'timers/promises': { requires: [] },
  process: { requires: [] },
  http: { requires: ['buffer', 'events', 'process', 'stream'] },
  https: { requires: ['http'] },
  'stream/consumers': { requires: ['buffer'] },
  'stream/promises': { requires: ['stream'] },
  'stream/web': { requires: [] },
  os: { requires: [] },
  net: { requires: [], isInternal: true },
  path: { requires: [] },
  perf_hooks: { requires: [] },
  zlib: { requires: [], isInternal: true },
  querystring: { requires: [] },
  url: { requires: [] },
  util: { requires: ['process', 'timers/promises'] },
  'orrery:env-file': { requires: [], isInternal: true },
  'orrery:amqp-socket': { requires: ['buffer', 'stream'], isInternal: true },
  'orrery:kafka-socket': { requires: ['buffer', 'stream'], isInternal: true },
  'orrery:client-hooks': { requires: [], isInternal: true },
  'orrery:stream-support': { requires: [], isInternal: true },
  'orrery:global': { requires: ['process'], isInternal: true },
  'orrery:intl': { requires: [], isInternal: true },
  'orrery:warnings': { requires: [], isInternal: true },
} as const satisfies Record<string, BuiltinModuleInfo>

export type BuiltinModuleName = keyof typeof builtinModules

export function findBuiltinModule(name: string): BuiltinModuleInfo | undefined {
  return Object.hasOwn(builtinModules, name) ? builtinModules[name as BuiltinModuleName] : undefined
}

/** A global that is an export of a module, so that each instance has its own. */
export interface LinkedGlobal {
  readonly from: string
  readonly name: string
}

const nodeGlobals: ReadonlyMap<string, LinkedGlobal> = new Map([
  ['Buffer', { from: 'buffer', name: 'Buffer' }],
  ['process', { from: 'process', name: 'default' }],
  ['Intl', { from: 'orrery:intl', name: 'default' }],
])

/** The linked globals that services and their modules can use. */
export const serviceLinkedGlobals: ReadonlyMap<string, LinkedGlobal> = new Map([
  ...nodeGlobals,
  ['WebSocket', { from: 'orrery:websocket', name: 'WebSocket' }],
])

export const libraryLinkedGlobals: ReadonlyMap<string, LinkedGlobal> = new Map([
  ...nodeGlobals,
  ['globalThis', { from: 'orrery:global', name: 'default' }],
  ['global', { from: 'orrery:global', name: 'default' }],
])
