/** Generates the text of a brief. Every judged number comes from the data that the judge uses. */
import { type Challenge, listStageTrials } from './challenge-library.ts'
import type { ChallengeSpec, ChallengeTrial, FaultRole } from './challenge-types.ts'
import { challengePlatform as platform } from './platform.ts'

const seconds = (ms: number): string => `${ms / 1000} s`

const faultDescriptions: Readonly<Record<FaultRole, string>> = {
  'each-machine': `every machine crashes in turn, an instance for ${seconds(platform.restartMs)} and any other machine for ${seconds(platform.recoveryMs)}`,
  'each-zone': 'one zone is lost permanently, in one run for each zone',
  'one-instance': 'one instance crashes',
  'each-database': 'each primary database crashes in turn',
  'one-database': 'a randomly chosen primary database crashes',
  'database-loss': 'each primary database is lost permanently, and only a standby can take over',
  'each-effect': `an instance crashes for ${seconds(platform.recoveryMs)} just after each commit, call, and message that a write causes, or while the network delays that step, and some users do not retry`,
  partition: `one instance cannot reach the other machines for ${seconds(platform.partitionMs)}`,
  pause: `one instance pauses for ${seconds(platform.partitionMs)}`,
  'cache-outage': `a shared cache, if there is one, is unreachable for ${seconds(platform.restartMs)}`,
  'each-instance-pause': `every instance pauses in turn for ${seconds(platform.longPauseMs)}`,
  'each-cache-outage': `each shared cache and each shard of one is unreachable in turn for ${seconds(platform.restartMs)}`,
  'duplicate-delivery': 'the broker, if there is one, delivers some messages twice',
  'cache-crash': 'a shared cache, if there is one, crashes',
  deployment: `a deployment stops each instance of the entry service in turn for ${seconds(platform.recoveryMs)}, without draining it`,
}

const formatShare = (share: number): string => `${Math.round(share * 1000) / 10}%`

/** Describes the traffic per second that a trial has in addition to its user actions. */
export const describeStreams = (
  { streams = {} }: ChallengeTrial,
  scale = (rate: number) => rate,
): string[] =>
  Object.entries(streams).map(([n, r]) => `${scale(r)} ${scale(r) === 1 ? n.replace(/s$/, '') : n}`)

const describeLoad = (trial: ChallengeTrial): string =>
  [`${trial.rate} user actions`, ...describeStreams(trial)].join(' and ')

function describeFaults({ faults = [], stall }: ChallengeTrial): string {
  const events = [...new Set(faults)].map((role) => {
    const count = faults.filter((other) => other === role).length
    return faultDescriptions[role] + (count > 1 ? `, ${count} times` : '')
  })
  if (stall) events.push(`\`${stall.service}\` stalls for ${seconds(stall.ms)}`)
  return events.join('; ')
}

function describeTrial(trial: ChallengeTrial): string {
  const { title, success, p99Ms, probedWrites, slowCommitMs } = trial
  const faults = describeFaults(trial)
  const slowCommits = slowCommitMs ? `, some commits take ${slowCommitMs} ms longer` : ''
  const latency = trial.overlappingTransactions
    ? `Transactions overlap${slowCommits}, and latency is not checked.`
    : `P99 latency must be at most ${p99Ms} ms.`
  const ending = trial.ending === 'restart' ? 'a restart' : 'a power cut'
  const load = probedWrites
    ? `Users send one write at a time (\`${probedWrites.join('`, `')}\`), and read before it and at its deadlines.`
    : `The load is ${describeLoad(trial)} per second.`
  return [
    `- **${title}.** ${load}`,
    ...(faults === '' ? [] : [`Faults: ${faults}.`]),
    `${formatShare(success)} of requests must succeed.`,
    ...(probedWrites ? [] : [latency]),
    `The audit starts ${trial.settleSeconds ?? 4} s after ${ending} and must finish within ${trial.auditSeconds ?? 20} s.`,
  ].join(' ')
}

/** Returns the Markdown that describes a stage, without a heading. Stages are numbered from 1. */
function formatStage({ stages, trials }: ChallengeSpec, stage: number): string {
  const { about, budget, trials: ids } = stages[stage - 1]!
  const earlier =
    stage > 1 ? ' The scenarios of all earlier stages also apply, but their budgets do not.' : ''
  const list = ids.map((id) => describeTrial(trials[id]!)).join('\n')
  return `${about} The budget is $${budget} per month.${earlier}\n\n${list}`
}

/** Returns the Markdown list of all trials that a stage requires. */
export function formatTrials(spec: ChallengeSpec, stage: number): string {
  return listStageTrials(spec, stage)
    .map((id) => describeTrial(spec.trials[id]!))
    .join('\n')
}

/** Merges the checklists of stages, and omits an item that another one repeats or extends. */
export function listNeeds({ trials }: ChallengeSpec, stages: ChallengeSpec['stages']): string[] {
  const all = stages.flatMap(
    (stage) => stage.checklist ?? stage.trials.map((id) => trials[id]!.title),
  )
  const isExtended = (text: string) =>
    all.some((other) => other.startsWith(`${text.slice(0, -1)},`))
  return [...new Set(all)].filter((text) => !isExtended(text))
}

/** Removes the sections and the lines that start with "In code", which a board cannot use. */
export const omitCodeInstructions = (markdown: string): string =>
  markdown
    .split(/^(?=#+ )/m)
    .filter((section) => !/^#+ In code/.test(section))
    .join('')
    .replace(/^(- )?In code, .*\n?/gm, '')

/** Splits the requirements into the description of the product and the titled sections. */
export function splitRequirements(markdown: string) {
  const [product = '', ...sections] = markdown.split(/^## /m)
  const parts = sections.map((section) => {
    const [title = '', ...lines] = section.split('\n')
    return { title: title.trim(), markdown: lines.join('\n') }
  })
  return { product, sections: parts }
}

/** Returns the Markdown that describes the machines, the costs, and the judge. */
export function formatPlatformRules({ library }: Challenge): string {
  return library['platform.md']!.replace(/\{\{([\w.]+)\}\}/g, (_, path: string) => {
    let value: unknown = platform
    for (const key of path.split('.')) value = (value as Record<string, unknown>)[key]
    return String(value)
  }).trim()
}

/** Returns the Markdown that describes the product, its API, and its invariants. */
export const formatRequirements = ({ id, library }: Challenge): string =>
  library[`${id}/brief.md`]!.trim()

/** Returns the complete brief as one Markdown document. */
export function formatBrief(challenge: Challenge): string {
  const { spec } = challenge
  const sections = [
    `# ${spec.title}`,
    formatRequirements(challenge),
    '## Clarifying questions',
    ...spec.questions.map(({ question, answer }) => `**${question}** ${answer}`),
    '## Stages',
    ...spec.stages.map(({ title }, i) => `### ${i + 1}. ${title}\n\n${formatStage(spec, i + 1)}`),
    formatPlatformRules(challenge),
  ]
  return `${sections.join('\n\n')}\n`
}
