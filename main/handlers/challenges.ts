/** Judges designs, and stores the estimates and results of design challenges. */
import { createDesignRunSpec, prepareDesign } from '../../app/challenge/assemble-lab.ts'
import {
  type Challenge,
  type DesignFiles,
  getReferenceDesign,
} from '../../app/challenge/challenge-library.ts'
import { countCalls } from '../../app/challenge/count-calls.ts'
import { findEstimatedTrial, hashDesign } from '../../app/challenge/design-workspace.ts'
import {
  type JudgingHost,
  type JudgingRequest,
  judgeDesign,
} from '../../app/challenge/judge-design.ts'
import { findMeasuredPeriod, measureResourceUsage } from '../../app/challenge/resource-usage.ts'
import type { DesignVerdict, JudgingProgress } from '../../app/challenge/verdict-types.ts'
import type { ApiResult } from '../../app/contract/api.ts'
import type { ChallengeSummary, challengeMethods } from '../../app/contract/challenges.ts'
import { getWorkspacePath } from '../../app/contract/data-folder-paths.ts'
import type { ApiCallerWindow, ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError, toApiFailure } from '../../app/contract/errors.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { TraceReader } from '../../app/trace/reader.ts'
import { type ChallengeLabs, getChallengeLabId } from '../labs/challenge-labs.ts'
import type { LabService } from '../labs/lab-service.ts'
import type { ChallengeRecordStore } from '../storage/challenge-records.ts'
import type { CodeBackupStore } from '../storage/code-backup-store.ts'

export function listChallengeSummaries(
  challenges: ChallengeLabs,
  records: ChallengeRecordStore,
): ChallengeSummary[] {
  const readPassedStages = (id: string): number => {
    try {
      return records.read(id).passedStages
    } catch {
      // An unreadable file must not hide the catalogue. Opening the challenge reports it.
      return 0
    }
  }
  return challenges.list().map((challenge) => {
    const { id, spec } = challenge
    const stages = spec.stages.length
    return {
      id,
      lab: getChallengeLabId(challenge),
      title: spec.title,
      summary: spec.summary,
      stages,
      passedStages: Math.min(stages, readPassedStages(id)),
    }
  })
}

export function createChallengeHandlers(
  challenges: ChallengeLabs,
  records: ChallengeRecordStore,
  backups: CodeBackupStore,
  labService: LabService,
  supervisor: Supervisor,
): Pick<ApiHandlers, keyof typeof challengeMethods> {
  const requireStage = (id: string, stage = 1): Challenge => {
    const challenge = challenges.list().find((candidate) => candidate.id === id)
    if (challenge === undefined)
      throw createOrreryError('not-found', `There is no challenge “${id}”.`)
    if (stage > challenge.spec.stages.length)
      throw createOrreryError('not-found', `${id} has no stage ${stage}.`)
    return challenge
  }
  const keepPassedDesign = (challenge: Challenge, stage: number, files: DesignFiles): void => {
    const source = getWorkspacePath(getChallengeLabId(challenge))
    backups.add(source, files, { reason: 'passed', stage }, 'The passed design was not kept')
  }
  /** Earlier releases stored only the hash of a passed design, which may be the current one. */
  const keepEarlierPasses = async (challenge: Challenge): Promise<void> => {
    const passes = records.read(challenge.id).results.filter(({ passed }) => passed)
    const findMissing = () => {
      const kept = backups.list(getChallengeLabId(challenge))
      return passes.filter(({ stage }) => !kept.some((backup) => backup.stage === stage))
    }
    if (findMissing().length === 0) return
    const files = await (await labService.workspaces.openDesign(challenge)).readApprovedDesign()
    for (const { stage, designHash } of findMissing())
      if (designHash === hashDesign(files)) keepPassedDesign(challenge, stage, files)
  }
  /** The latest submission of each window. */
  const submissions = new WeakMap<ApiCallerWindow, AbortController>()
  const references = new Map<string, Promise<ApiResult<'referenceDesign'>>>()
  return {
    challengeProgress: async ({ challenge: id }) => {
      // If the design awaits approval or the disk is full, the next call tries again.
      await keepEarlierPasses(requireStage(id)).catch(() => {})
      return records.read(id)
    },
    saveEstimate: async (estimate) => {
      requireStage(estimate.challenge, estimate.stage)
      await records.save({ kind: 'estimate', ...estimate, at: new Date().toISOString() })
      return {}
    },
    submitDesign: async ({ challenge: id, stage, code }, caller) => {
      const challenge = requireStage(id, stage)
      if (!submissions.has(caller)) caller.onDisconnect(() => submissions.get(caller)?.abort())
      submissions.get(caller)?.abort()
      const controller = new AbortController()
      submissions.set(caller, controller)
      const { signal } = controller
      const workspace = await labService.workspaces.openDesign(challenge)
      const files = await workspace.readApprovedDesign(code)
      const verdict = await judge(supervisor, { challenge, files, stage }, signal, (progress) =>
        caller.emit('submissionProgress', progress),
      ).catch((error: unknown) => {
        if (!signal.aborted) throw error
        return null
      })
      if (verdict === null || signal.aborted) return { result: null }
      const at = new Date().toISOString()
      const result = { kind: 'result', at, designHash: hashDesign(files), ...verdict } as const
      // The window receives the verdict even if the disk is full.
      const report = (error: unknown): void => {
        const { message, detail } = toApiFailure(error)
        caller.emit('notice', { message, detail })
      }
      try {
        if (result.passed) keepPassedDesign(challenge, stage, files)
      } catch (error) {
        report(error)
      }
      await records.save(result).catch(report)
      return { result }
    },
    cancelSubmission: (_, caller) => {
      submissions.get(caller)?.abort()
      return {}
    },
    referenceDesign: ({ challenge: id, stage }) => {
      const challenge = requireStage(id, stage)
      const key = `${id}/${stage}`
      const reference = references.get(key) ?? measureReference(supervisor, challenge, stage)
      references.set(key, reference)
      reference.catch(() => references.delete(key))
      return reference
    },
  }
}

/** Rejects if `signal` is aborted. */
function judge(
  supervisor: Supervisor,
  request: JudgingRequest,
  signal: AbortSignal,
  onProgress: (progress: JudgingProgress) => void,
): Promise<DesignVerdict> {
  const id = getChallengeLabId(request.challenge)
  const run: JudgingHost['run'] = async (spec, onTrace) => {
    signal.throwIfAborted()
    const job = supervisor.run({ ...spec, lab: { ...spec.lab, id } }, (report) => {
      if (report.type === 'trace') onTrace(report)
    })
    const stop = () => job.stop()
    signal.addEventListener('abort', stop)
    const report = await job.done
    signal.removeEventListener('abort', stop)
    signal.throwIfAborted()
    return report
  }
  return judgeDesign(request, { run, onProgress })
}

async function measureReference(
  supervisor: Supervisor,
  challenge: Challenge,
  stage: number,
): Promise<ApiResult<'referenceDesign'>> {
  const files = getReferenceDesign(challenge, stage)
  const design = prepareDesign(challenge, files)
  const trial = findEstimatedTrial(challenge.spec, stage)
  const scenario = design.scenarios.find((candidate) => candidate.trial === trial)!
  const spec = createDesignRunSpec(design, scenario.id, 1)
  const lab = { ...spec.lab, id: getChallengeLabId(challenge) }
  const trace = new TraceReader()
  const report = await supervisor.run({ ...spec, lab }, (part) => {
    if (part.type === 'trace') trace.append(part)
  }).done
  const { error } = report.result
  if (error !== null) {
    const message = `The reference design could not be measured. ${error.message}`
    throw createOrreryError('invalid', message)
  }
  const { cores, databases, machines } = measureResourceUsage(report, design.system)
  const calls = countCalls(trace, findMeasuredPeriod(report))
  return { files: { ...files }, cores, databases, bill: design.system.bill, machines, calls }
}
