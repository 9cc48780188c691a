/**
 * Lists every name that the SDK provides. The compiler and both hosts derive their lists from this
 * table, and the type checker requires one entry for each value that `orrery.d.ts` exports.
 *
 * To add a function:
 *
 * 1. Declare it in `orrery.d.ts`, with a comment for the editor, and add it and its types here. A
 *    function for `lab.ts` or `checks.ts` is a `labExport`, which needs only an implementation in
 *    `app/simulation/definition/lab-builders.ts`.
 * 2. Implement it in the factory of its `group`, in that folder. If it records an event, set
 *    `tracksLine`, and the compiler rewrites `name(a)` to `$name(line, a)`. Take time and random
 *    numbers only from the simulation. Do nothing if `instance.alive` is false, because code can
 *    still run after a crash.
 * 3. Provide it on threads in `app/simulation/threads/instance-sdk.ts`. If it needs state outside
 *    its instance, define a message in `messages.ts` and handle it in `instance-thread-proxy.ts`.
 * 4. Validate its arguments with `checkArgument` and `checkOptions` on both hosts, and add a row
 *    for each to `tests/globals/argument-table.ts`.
 * 5. Test it, describe it in `docs/reference/services.md`, and run `npm run typecheck` and
 *    `npx vitest run sdk-exports.test globals/arguments`.
 */
import { type FaultKind, faultKinds } from './fault-kinds.ts'
import type * as Sdk from './orrery.d.ts'

/** A value that `lab.ts`, `checks.ts`, and `exercises.ts` can import. */
interface LabEntry {
  readonly scope: 'lab'
}

/** A value that a service imports (`service`) or can use without an import (`global`). */
interface ServiceEntry {
  readonly scope: 'service' | 'global'
  /** One factory creates all the values of a group for an instance. */
  readonly group: string
  /** The function has a `$` variant, which takes the source line as its first argument. */
  readonly tracksLine?: true
  /** The function has a `$$` variant for handlers that are compiled to generators. */
  readonly coroutine?: true
}

type ManifestEntry = LabEntry | ServiceEntry

const labExport = { scope: 'lab' } as const
const faultExports = Object.fromEntries(faultKinds.map((kind) => [kind, labExport])) as Record<
  FaultKind,
  LabEntry
>

const moduleExports = {
  self: { scope: 'service', group: 'identity' },
  knob: { scope: 'service', group: 'identity' },
  instances: { scope: 'service', group: 'identity' },
  state: { scope: 'service', group: 'identity' },
  handle: { scope: 'service', group: 'rpc', tracksLine: true, coroutine: true },
  call: { scope: 'service', group: 'rpc', tracksLine: true, coroutine: true },
  serve: { scope: 'service', group: 'http', tracksLine: true },
  CallError: { scope: 'service', group: 'errors' },
  publish: { scope: 'service', group: 'messaging', tracksLine: true },
  enqueue: { scope: 'service', group: 'messaging', tracksLine: true },
  subscribe: { scope: 'service', group: 'messaging', tracksLine: true },
  consume: { scope: 'service', group: 'messaging', tracksLine: true },
  exchange: { scope: 'service', group: 'messaging', tracksLine: true },
  queue: { scope: 'service', group: 'messaging', tracksLine: true },
  bind: { scope: 'service', group: 'messaging', tracksLine: true },
  unbind: { scope: 'service', group: 'messaging', tracksLine: true },
  Nack: { scope: 'service', group: 'errors' },
  db: { scope: 'service', group: 'database' },
  DatabaseError: { scope: 'service', group: 'errors' },
  sleep: { scope: 'service', group: 'time', tracksLine: true, coroutine: true },
  work: { scope: 'service', group: 'time', tracksLine: true, coroutine: true },
  every: { scope: 'service', group: 'timers', tracksLine: true },
  random: { scope: 'service', group: 'identity' },
  traceContext: { scope: 'service', group: 'tracing' },
  resumeTrace: { scope: 'service', group: 'tracing', tracksLine: true },
  log: { scope: 'service', group: 'log', tracksLine: true },
  metric: { scope: 'service', group: 'metric' },
  platform: { scope: 'service', group: 'platform' },
  lab: labExport,
  scenario: labExport,
  constant: labExport,
  poisson: labExport,
  burst: labExport,
  ramp: labExport,
  closedLoop: labExport,
  ...faultExports,
  always: labExport,
  eventually: labExport,
  sometimes: labExport,
  compare: labExport,
  sql: labExport,
  atMost: labExport,
  evidence: labExport,
  formatMs: labExport,
  forRequirement: labExport,
  checkLinearizability: labExport,
  exercise: labExport,
} as const satisfies Record<keyof typeof Sdk, ManifestEntry>

/** The globals of `globals.d.ts` that belong to one instance. */
const instanceGlobals = {
  setTimeout: { scope: 'global', group: 'timers', tracksLine: true },
  setInterval: { scope: 'global', group: 'timers', tracksLine: true },
  setImmediate: { scope: 'global', group: 'timers', tracksLine: true },
  clearTimeout: { scope: 'global', group: 'timers' },
  clearInterval: { scope: 'global', group: 'timers' },
  clearImmediate: { scope: 'global', group: 'timers' },
  fetch: { scope: 'global', group: 'http', tracksLine: true },
  console: { scope: 'global', group: 'console' },
} as const satisfies Record<string, ServiceEntry>

const manifest = { ...moduleExports, ...instanceGlobals }
type Manifest = typeof manifest

/** The names whose entries have the given properties. */
export type SdkName<Filter> = {
  [Name in keyof Manifest]: Manifest[Name] extends Filter ? Name : never
}[keyof Manifest]

export type SdkGroup = Extract<Manifest[keyof Manifest], ServiceEntry>['group']

/** The values that a host must create for a group, including the `$` variants. */
export type SdkGroupBindings<Group extends SdkGroup> = Record<
  SdkName<{ group: Group }> | `$${SdkName<{ group: Group; tracksLine: true }>}`,
  unknown
>

/** The `$$` variants, which each host creates in its own way. */
export type CoroutineBindings = Record<`$$${SdkName<{ coroutine: true }>}`, unknown>

/** Returns the names whose entries have the given properties, in the order of the table. */
export function listSdkNames(filter: Partial<ServiceEntry> | LabEntry): readonly string[] {
  const matches = (entry: Readonly<Record<string, unknown>>): boolean =>
    Object.entries(filter).every(([property, value]) => entry[property] === value)
  return Object.entries(manifest).flatMap(([name, entry]) => (matches({ ...entry }) ? [name] : []))
}

/**
 * The types that `orrery.d.ts` exports. TypeScript cannot enumerate the types of a module, so
 * `sdk-exports.test.ts` checks this list.
 */
export const sdkTypeExports: readonly string[] = [
  'Plain',
  'StartOptions',
  'HandleOptions',
  'WorkOptions',
  'Request',
  'CallOptions',
  'FetchHandler',
  'PublishOptions',
  'Headers',
  'ExchangeOptions',
  'QueueOptions',
  'BindingOptions',
  'Message',
  'ConsumeOptions',
  'SubscribeOptions',
  'QueryResult',
  'Queryable',
  'ReplicaQueryResult',
  'HttpLoadRequest',
  'ServiceSpec',
  'MeterSpec',
  'BrokerSpec',
  'CpuCost',
  'TopicSpec',
  'LinkSpec',
  'NumberKnob',
  'ChoiceKnob',
  'Knob',
  'Knobs',
  'LabSpec',
  'UntoleratedFaultKind',
  'BuiltinCheckId',
  'UntoleratedFault',
  'ChartSpec',
  'ViewSpec',
  'ViewDataByKind',
  'ViewRecord',
  'ViewAnnotation',
  'ViewData',
  'ScenarioSpec',
  'UserInput',
  'ExtendedQuery',
  'ReplacedService',
  'ProgramMessage',
  'ProtobufFieldView',
  'ProgramInput',
  'LiveInput',
  'LiveRecording',
  'LoadBase',
  'Chance',
  'Load',
  'Fault',
  'FaultListEntry',
  'When',
  'CrashOptions',
  'ClockSkew',
  'Witness',
  'WitnessCurve',
  'WitnessEvidence',
  'Occurrence',
  'EvidenceLimit',
  'MissingRow',
  'WitnessTerm',
  'CheckIdentity',
  'Check',
  'Measurement',
  'CheckOptions',
  'RequestRule',
  'RequestRules',
  'SentRequest',
  'UnjudgeableInput',
  'CheckTest',
  'LimitOptions',
  'ComparedRun',
  'Comparison',
  'NamedComparison',
  'SqlQuery',
  'HistoryOperation',
  'SequentialModel',
  'LinearizabilityOptions',
  'LinearizabilityResult',
  'CallView',
  'FrameView',
  'HttpCallView',
  'HttpMessageView',
  'MessageView',
  'EventView',
  'MetricView',
  'Outage',
  'OverlapOptions',
  'CommitHold',
  'Run',
  'Edit',
  'Trial',
  'SkippedTrials',
  'AlternativeSolution',
  'WrongAnswer',
  'Target',
  'Requirement',
  'Exercise',
  'Incident',
  'PublishedOutage',
  'ComponentAmount',
  'ComponentSpec',
  'CacheSpec',
  'TransferCosts',
  'ObjectStoreSpec',
  'CdnSpec',
  'ArchitectureData',
  'ArchitectureNode',
  'ArchitectureRoute',
  'AreasData',
  'BoundariesData',
  'BoundaryMap',
  'BoundaryCard',
  'BoundaryCrossing',
  'BoundaryVerdict',
  'BoundaryNode',
  'BoundaryRequest',
  'ClocksData',
  'ConnectionsData',
  'ClientConnection',
  'ClockReading',
  'ClockStamp',
  'FeedsData',
  'NearbyData',
  'PostingsData',
  'CopiesData',
  'CopyFields',
  'CopyField',
  'CopyMessage',
  'CopyEdge',
  'CopyStores',
  'SourceValue',
  'CopyChange',
  'CopyRead',
  'SourceQuery',
  'CopyUpdate',
  'CopyStep',
  'EvictionOrder',
  'LevelsData',
  'LevelEntry',
  'SketchData',
  'SketchCount',
  'GateData',
  'GateBreaker',
  'GateCall',
  'GateRequest',
  'GateLevel',
  'HeldStep',
  'HoldOptions',
  'HistoryData',
  'HistoryRecord',
  'HistoryTone',
  'HistoryPhase',
  'HistoryMark',
  'HistoryValue',
  'HistoryItem',
  'LogsData',
  'LogReadback',
  'LogSession',
  'LogTopic',
  'ReplicaMessage',
  'LogRequest',
  'LogEntryChange',
  'ReplicaChange',
  'MessagesData',
  'MessageTone',
  'MessagePlace',
  'MessageRoute',
  'MessageRecord',
  'MessageStay',
  'MessageStep',
  'MessageRouting',
  'MessageCounter',
  'MessageTrack',
  'PagesData',
  'PartitionsData',
  'PageStores',
  'PageStore',
  'PageSample',
  'PagesStatement',
  'QueuesData',
  'QueuePool',
  'LoadSample',
  'QueueStation',
  'QueueVisit',
  'ReplicasData',
  'ReplicaTone',
  'ReplicaHolder',
  'ReplicaLink',
  'ReplicaRow',
  'ReplicaSummary',
  'ReplicaTransfer',
  'ReplicaRequest',
  'ReplicaTotal',
  'RingData',
  'RingRequest',
  'RingToken',
  'RingKey',
  'ViewRun',
  'ViewFailure',
  'Visit',
  'StatementAccesses',
  'RelationAccesses',
  'PageRows',
  'RowChange',
  'ShuffleData',
  'MapAttempt',
  'ReduceAttempt',
  'ShuffleFetch',
  'SpansData',
  'SpanLane',
  'SpanSeries',
  'SpanSample',
  'SpanTrace',
  'Span',
  'SpanPart',
  'SplitData',
  'SplitGroup',
  'SplitRouter',
  'SplitMessage',
  'SplitRoute',
  'SplitTarget',
  'SplitRequest',
  'SplitMark',
  'SplitStore',
  'SplitField',
  'SplitGauge',
  'SplitScore',
  'StepsData',
  'Choreography',
  'StepReaction',
  'WorkflowProgress',
  'TransferProtocol',
  'TransferMessage',
  'TransferAccount',
  'Workflow',
  'StepAttempt',
  'StepFact',
  'TapeData',
  'TapeRequests',
  'TapeEntry',
  'TapeRow',
  'TapeTotal',
  'TapeReply',
  'TapeSummary',
  'TapeLedger',
  'TapePaging',
  'TapePage',
  'TapeLayers',
  'TapePod',
  'TiersData',
  'TierVisit',
  'TierMessage',
  'TierGroup',
  'TierPool',
  'TierRequest',
  'WindowsData',
  'WindowResults',
  'WindowResult',
  'WindowScoreboards',
  'WindowEvent',
  'WindowRange',
]
