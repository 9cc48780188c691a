/** The definition of a design challenge and of a design's system, as plain data. */
import type { LabSpec, ServiceSpec } from '../../model/sdk/orrery.d.ts'

/** The default export of a challenge's `challenge.ts`. */
export interface ChallengeSpec {
  readonly title: string
  readonly summary: string
  /** Other names under which search finds the question, including well-known products. */
  readonly aliases?: readonly string[]
  /** The labs of the interview path that prepare for the question. The default is `remedies`. */
  readonly labs?: readonly string[]
  /** The position in the list of challenges. */
  readonly order: number
  /** The services that the challenge provides. Each runs its `provider.ts` or `judge/<name>.ts`. */
  readonly externalServices?: readonly string[]
  /** The CPU time that a caller spends on a method of an external service. */
  readonly callCpuMs?: Readonly<Record<string, number>>
  /** The API methods whose response confirms a write. Crashes are aimed at their responses. */
  readonly confirmingMethods: readonly string[]
  /** The judge derives its probes from these. */
  readonly promises?: readonly ChallengePromise[]
  readonly questions: readonly { readonly question: string; readonly answer: string }[]
  /** The ID of the lab that teaches the remedy, by the ID of an invariant. */
  readonly remedies: Readonly<Record<string, string>>
  /** The lab for a violation whose reason contains a phrase. It overrides all `remedies`. */
  readonly remediesByReason?: Readonly<Record<string, string>>
  /** The field that holds the user's ID when one simulated client acts for many users. */
  readonly userField?: string
  /** Set if the load builds up slowly, so that a preview needs all of a trial's traffic. */
  readonly previewsFullTrial?: boolean
  readonly stages: readonly ChallengeStage[]
  readonly trials: Readonly<Record<string, ChallengeTrial>>
}

/** After `write` is confirmed, `read` shows it in time, once, and permanently. */
export interface ChallengePromise {
  /** The ID of the requirement. Several promises and an invariant can share one. */
  readonly id: string
  /** The name of the requirement, unless an invariant has the same ID. */
  readonly name?: string
  readonly write: string
  /** An API method, or another observer such as `payments`. */
  readonly read: string
  readonly withinMs: number
  /** An unconfirmed write must show in the reads of all of its atomic promises or in none. */
  readonly isAtomic?: boolean
  /** Set if the write has no idempotency key, so that each attempt may count. */
  readonly allowsDuplicates?: boolean
  /** Set if the result does not last, so that the audit does not read it. */
  readonly isTransient?: boolean
}

/** A stage requires its own trials and those of all earlier stages, within its own budget. */
export interface ChallengeStage {
  readonly title: string
  /** What changes in this stage. The brief adds the numbers of the trials. */
  readonly about: string
  /** What the stage's trials test besides latency and availability, in short sentences. */
  readonly checklist?: readonly string[]
  readonly trials: readonly string[]
  /** The maximum bill, in dollars per month. */
  readonly budget: number
  /** A question, a direction, and an outline of a solution, in Markdown. */
  readonly hints: readonly [string, string, string]
  /** How the stage's reference design works. */
  readonly explanation: string
  readonly debrief: StageDebrief
}

/** What an interviewer would discuss after a stage. All text is Markdown. */
export interface StageDebrief {
  /** The stage's capacity estimate, repeated with the load and the machines of production. */
  readonly arithmetic: string
  /** Designs that were rejected, each with the reason. */
  readonly alternatives: readonly string[]
  /** Answers are saved under `id`, which is unique in the challenge and never changes. */
  readonly followUps: readonly (ChallengeSpec['questions'][number] & { readonly id: string })[]
}

/** A fault whose targets depend on the design. */
export type FaultRole =
  | 'each-machine'
  | 'each-zone'
  | 'one-instance'
  | 'one-database'
  | 'each-database'
  | 'database-loss'
  | 'each-effect'
  | 'partition'
  | 'pause'
  | 'each-instance-pause'
  | 'cache-outage'
  | 'each-cache-outage'
  | 'cache-crash'
  | 'duplicate-delivery'
  | 'deployment'

/** A workload with faults and objectives. */
export interface ChallengeTrial {
  readonly title: string
  /** The number of user actions per second. An action sends one or more requests. */
  readonly rate: number
  /** The minimum duration of the measured traffic. It is extended until all faults have ended. */
  readonly seconds: number
  /** The number of setup actions before the traffic, and their rate, which defaults to 25. */
  readonly setup: number
  readonly setupRate?: number
  /** Further actions at a constant rate per second, by the name of the workload's stream. */
  readonly streams?: Readonly<Record<string, number>>
  readonly faults?: readonly FaultRole[]
  /** Runs the workload's `probe` around each fault, or once if the trial has no faults. */
  readonly probes?: boolean
  /** Probes these promises under load, at the same moments, and also through stacked caches. */
  readonly stalenessProbes?: readonly {
    readonly promise: string
    readonly write: string
    /** Ensures that a fault on any instance delays a fill, at the cost of more requests. */
    readonly fillsOnAllInstances?: boolean
    /** Tests stacked caches instead of aiming at the faults. */
    readonly ignoresFaults?: boolean
  }[]
  /**
   * Probes all promises of these methods, one write at a time, so the rate must be 0. It reads
   * before each write, at its deadlines, and after the final crash. With the fault `each-effect`,
   * the write is also repeated, and an instance crashes at each of its effects, including those in
   * consumers and relays.
   */
  readonly probedWrites?: readonly string[]
  /** Pauses an external service during the measured traffic. */
  readonly stall?: { readonly service: string; readonly ms: number }
  /** Holds every commit briefly, so that simultaneous requests overlap. Latency is not judged. */
  readonly overlappingTransactions?: boolean
  /** With `overlappingTransactions`, every third commit to each table takes this much longer. */
  readonly slowCommitMs?: number
  /** `restart` follows 3 s without traffic, and `power-cut` occurs under load. */
  readonly ending: 'restart' | 'power-cut'
  /** The time between the ending and the audit. Defaults to 4. */
  readonly settleSeconds?: number
  /** The time within which the audit must finish. Defaults to 20. */
  readonly auditSeconds?: number
  readonly p99Ms: number
  /** The fraction of requests that must succeed. */
  readonly success: number
  /** The ID of the lab that teaches the remedy for missing these objectives. */
  readonly remedy: string
  /** These override the settings of the challenge. */
  readonly remedies?: ChallengeSpec['remedies']
  readonly previewsFullTrial?: boolean
  /** Set by a preview, which has no other faults, no ending, no audit, and no checks. */
  readonly preview?: {
    readonly warmUpMs?: number
    readonly crash?: { readonly machine: string; readonly afterMs: number }
  }
  /** Settings for the challenge's client and invariants. */
  readonly workload?: Readonly<Record<string, number>>
}

/** The default export of a design's `system.ts`. */
export interface SystemDeclaration {
  /** The platform version that the design is written for. */
  readonly revision?: number
  /** The service that receives the users' requests. */
  readonly entry: string
  readonly services: Readonly<Record<string, ServiceDeclaration>>
  readonly databases?: Readonly<Record<string, DatabaseDeclaration>>
  readonly broker?: { readonly zone?: string; readonly zones?: readonly string[] }
  readonly caches?: Readonly<Record<string, CacheDeclaration>>
  /** Partitioned log topics, which the broker's nodes store. */
  readonly logs?: Readonly<Record<string, { readonly partitions: number }>>
  readonly objectStore?: { readonly cdn?: boolean }
}

export interface CacheDeclaration {
  readonly zone: string
  readonly size?: string
  /** The zone of each shard's standby. */
  readonly standby?: string
  /** The shards of `cache` are the machines `cache-0`, `cache-1`, and so on. */
  readonly shards?: number
}

export interface ServiceDeclaration {
  readonly replicas?: number
  readonly size?: string
  readonly zones?: readonly string[]
  readonly database?: string
  readonly disk?: boolean
  readonly shards?: number
}

export interface DatabaseDeclaration {
  readonly zone: string
  /** The zone of a synchronous standby. */
  readonly standby?: string
  /** The zone of each read replica. */
  readonly readReplicas?: readonly string[]
}

export type MachineKind =
  'instance' | 'database' | 'read-replica' | 'cache' | 'broker' | 'log' | 'object-store' | 'cdn'

/** A billed part of a system that can fail. */
export interface Machine {
  /**
   * The fault target, such as `api#2`, `database/main`, or `broker`. A log, such as
   * `broker/clicks`, fails only with the broker.
   */
  readonly name: string
  readonly kind: MachineKind
  /** The key in `system.ts` that declares the machine. */
  readonly declaredAs: string
  /**
   * The first zone is the active one. With further zones, the machine survives its loss. The object
   * store and the CDN have none, because they do not depend on a zone.
   */
  readonly zones: readonly string[]
  readonly price: number
  /** Absent unless the machine is an instance. */
  readonly cores?: number
  /** Whether the instance has its own database. */
  readonly hasDisk?: boolean
  /** The name of the database that a read replica follows. */
  readonly primary?: string
}

/** A validated system, with one service for each shard. */
export interface ResolvedSystem {
  readonly entry: string
  readonly services: Readonly<Record<string, ServiceSpec>>
  /** The source file of each service. All shards of a service run the same file. */
  readonly files: Readonly<Record<string, string>>
  readonly machines: readonly Machine[]
  readonly logs?: SystemDeclaration['logs']
  /** The total price, in dollars per month. */
  readonly bill: number
}

type TransferCost = 'requestMs' | 'kilobyteMs' | 'kilobytesPerSecond'

/** The settings that all challenges share. */
export interface ChallengePlatform {
  /**
   * Increment this when the code of a released challenge changes, and `firstEquivalentVersion` if
   * the change can affect a verdict. It is stored with each result.
   */
  readonly version: number
  readonly zones: readonly string[]
  readonly sizes: Readonly<Record<string, InstanceSize>>
  readonly cacheSizes: Readonly<Record<string, Omit<InstanceSize, 'cores'>>>
  /** `broker` is the price of a node, and `partition` that of one partition of a log. */
  readonly prices: Readonly<
    Record<
      'database' | 'readReplica' | 'disk' | 'broker' | 'partition' | 'objectStore' | 'cdn',
      number
    >
  >
  readonly cpu: Readonly<Record<'requestMs' | 'sendMs' | 'kilobyteMs' | 'stepMs', number>>
  readonly database: NonNullable<LabSpec['database']> & { readonly linkMs: number }
  readonly cache: Readonly<Record<'commandMs' | 'elementMs' | 'replicationDelayMs', number>>
  readonly objectStore: Readonly<Record<TransferCost | 'latencyMs', number>>
  readonly cdn: Readonly<Record<TransferCost | 'ttlMs', number>>
  /** The time that a commit waits for a standby. */
  readonly standbyMs: number
  readonly broker: Readonly<
    Record<'messageMs' | 'logRecordMs' | 'kilobyteMs' | 'storageKb', number>
  >
  readonly linkMs: number
  /** How long an instance is down after a crash. */
  readonly restartMs: number
  /** How long a database or the broker is down after a crash or during a failover. */
  readonly recoveryMs: number
  readonly partitionMs: number
  /** The duration of a pause that outlasts a lease. A client's last attempt ends after it. */
  readonly longPauseMs: number
  /** The minimum time between the end of one fault and the start of the next. */
  readonly faultGapMs: number
  readonly client: Readonly<Record<'attempts' | 'timeoutMs' | 'retryDelayMs', number>>
  readonly limits: Readonly<Record<'instances' | 'databases' | 'caches' | 'partitions', number>>
}

export interface InstanceSize {
  readonly cores: number
  readonly memoryKb: number
  readonly price: number
}

/** Everything from which the lab of a design is derived. */
export interface ChallengeLabSetup {
  readonly challenge: ChallengeSpec
  readonly platform: ChallengePlatform
  readonly system: ResolvedSystem
  readonly scenarios: readonly TrialScenario[]
  /** Whether every write stays uncommitted for a moment, so that its rival can read. */
  readonly holdsCommits: boolean
  /** The tables that the design's code creates. Present if the trial has `slowCommitMs`. */
  readonly tables?: readonly string[]
  /** A hash of the design's code, from which the workload derives unrecordable values. */
  readonly salt?: number
}

/** One run of a trial. A trial with the role `each-zone` has one for each zone in use. */
export interface TrialScenario {
  readonly id: string
  readonly title: string
  readonly trial: string
  readonly lostZone?: string
}
