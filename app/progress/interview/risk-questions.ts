/** The follow-up questions about the weaknesses of a board, which all interviews share. */
import type { InterviewQuestion } from './parse-interview.ts'

export type RiskKind =
  'standby' | 'duplicate' | 'shards' | 'scan' | 'zone' | 'cache' | 'broker' | 'instance' | 'misses'

/** What a question can name without saying what is wrong with it. */
export interface RiskSubject {
  /** A database, a table, a cache, a service, the broker, or a zone. */
  readonly name: string
  /** The columns that must not repeat, or the step that scans. */
  readonly details?: readonly string[]
}

/** Asks about a risk without stating it. */
export function askAboutRisk(kind: RiskKind, { name, details = [] }: RiskSubject): string {
  const detail = details.map((item) => `\`${item}\``).join(' and ')
  switch (kind) {
    case 'standby':
      return `The machine that runs \`${name}\` loses its disk. What happens, and what would you change?`
    case 'duplicate':
      return `Two rows with the same ${detail} are written to \`${name}\` at the same time. What happens, and what would you change?`
    case 'shards':
      return `Can \`${name}\` ever hold two rows with the same ${detail}? Why, or why not?`
    case 'scan':
      return `\`${name}\` grows to 1,000 times its size. What happens to ${detail}, and what would you change?`
    case 'zone':
      return `Zone \`${name}\` loses power. What do users see, and what would you change?`
    case 'cache':
      return `\`${name}\` crashes and stays down for ten minutes. What do users see, and what would you change?`
    case 'misses':
      return `\`${name}\` fails at the highest load. Where do its reads go, and what would you change?`
    case 'broker':
      return 'A node of the broker loses its disk. What happens, and what would you change?'
    case 'instance':
      return `A machine that runs \`${name}\` stays down for ten minutes. What happens, and what would you change?`
  }
}

/** An interview can have its own question about the failure of a cache. */
export const coversRisk = ({ id }: Pick<InterviewQuestion, 'id'>, kind: string): boolean =>
  id === `risk-${kind}` || (kind === 'misses' && id === 'cache-failure')

const maxRiskQuestions = 2

/** Returns the most harmful kinds among the risks of a board. */
export const chooseRisks = (risks: readonly { readonly kind: RiskKind }[]): RiskKind[] =>
  riskQuestions
    .map(({ kind }) => kind)
    .filter((kind) => risks.some((risk) => risk.kind === kind))
    .slice(0, maxRiskQuestions)

function createQuestion(
  kind: RiskKind,
  text: string,
  review: string,
  answer: string,
): InterviewQuestion & { readonly kind: RiskKind } {
  const explanation = { markdown: answer.replace(/^ +/gm, ''), review }
  return { kind, id: `risk-${kind}`, context: '', text, graded: null, explanation }
}

/** The most harmful risk comes first. Versions 1 and 2 state the risk and then ask `text`. */
export const riskQuestions = [
  createQuestion(
    'standby',
    'A database without a standby loses its disk. What is lost, and what do you change?',
    'replication',
    `Every request that needs this database fails until I restore a backup, and the writes after
    the last backup or archived log are lost. I add a synchronous standby in another zone, so
    that each confirmed commit is on two machines. A failover must fence the old primary.

    The cost is a second server and a round trip for each commit. I still keep backups, because
    a standby also copies an accidental deletion.`,
  ),
  createQuestion(
    'duplicate',
    'Is it enough to check for an existing row before the insert?',
    'idempotency',
    `A check for an existing row is not enough. Under read committed isolation, two concurrent
    requests can both find no row and both insert one, unless they first lock the same row. I add
    a unique index on the columns that must not repeat, so that the database enforces the rule
    for every writer.

    The code must then handle the conflict. A retry returns the stored result, whereas a
    different request chooses another value or is rejected.`,
  ),
  createQuestion(
    'shards',
    'How do you keep a value unique across shards?',
    'sharding',
    `A unique index covers only its own shard. I therefore make sure that equal values reach the
    same shard, either by sharding on that value or by including the shard in each value that I
    generate. The index of that shard then decides.

    Otherwise, I first claim the value in a table that is sharded by it. That costs a second
    write, and a crash between the two writes leaves a claim that a retry must complete.`,
  ),
  createQuestion(
    'scan',
    'What happens when this table is 1,000 times as large, and how do you fix it in production?',
    'indexing',
    `A query without a suitable index scans the table. It then reads 1,000 times as many rows, which also delays every other query on that
    database. I confirm the scan with \`explain analyze\`. I then add an index that starts with
    the columns that the query compares for equality, followed by its sort column.

    In PostgreSQL, \`create index concurrently\` builds it without blocking writes. The index
    takes storage and adds work to each insert.`,
  ),
  createQuestion(
    'zone',
    'What must change for this system to survive the loss of a zone?',
    'redundancy',
    `I run each service in at least two zones behind a load balancer with health checks, and I
    replicate each database and broker across zones. The remaining zones must handle the peak,
    possibly with an empty cache.

    With two zones, each can therefore be at most half busy, and with three, two thirds. Calls
    between zones also add latency and transfer fees.`,
  ),
  createQuestion(
    'cache',
    'What do users see while this cache is down, and how do you shorten that time?',
    'redundancy',
    `The requests that need it fail until a replacement is running, and that server starts empty.
    I add a standby in another zone with automatic failover, which keeps most of the data.

    Redis replicates asynchronously, so a failover can still lose the latest writes. I therefore
    keep only data there that I can rebuild or that clients send again.`,
  ),
  createQuestion(
    'broker',
    'What happens if the only node of the broker loses its disk, and what do you change?',
    'redundancy',
    `Producers cannot publish until a replacement is running, and the messages that were not yet
    processed are lost. I run three nodes in different zones, and a publish is confirmed only
    after a majority has stored the message.

    The cost is two more servers and a round trip for each publish. If requests must succeed
    while the broker is unavailable, I write their messages to an outbox.`,
  ),
  createQuestion(
    'instance',
    'What happens while the only instance of this service is down, and what do you change?',
    'redundancy',
    `Calls to the service fail, its messages wait in the broker, and its timers do not run. I run
    at least two instances in different zones, with enough capacity to lose one.

    A timer then runs in every instance. If its job must run only once per interval, such as
    admitting buyers at a fixed rate, the instances share that limit in a store or elect a leader
    with a lease.`,
  ),
  createQuestion(
    'misses',
    'What happens to the database if this cache fails at the highest load, and what do you change?',
    'caching',
    `Every read becomes a miss. If the cache answered 80% of the reads, the database gets five
    times as many, and a replacement for the cache starts empty. I add a standby in another zone,
    or I shard the cache so that one failure loses only a part of it.

    I also limit the concurrent reads of the database and reject the excess, so that it keeps
    answering while the cache fills.`,
  ),
]
