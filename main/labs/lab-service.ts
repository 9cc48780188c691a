import type { ApiResult, LabContents, LabProgress, LabSummary } from '../../app/contract/api.ts'
import { labDefinitionFiles } from '../../app/contract/custom-labs.ts'
import type { ApiHandlers, EmitApiEvent } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import {
  describeUnusedEdits,
  isUsableEdit,
  listVariantNames,
  listVariantOverrides,
  resolveVariantFiles,
} from '../../app/lab/lab-files.ts'
import type { ExerciseSubmission } from '../../app/protocol/exercise-types.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { RunSpec } from '../../app/protocol/run-types.ts'
import type { ConsentManager } from '../consent/consent.ts'
import { createConsentError } from '../consent/require-consent.ts'
import type { UserFiles } from '../storage/user-files.ts'
import type { LoadedLab } from './lab-folders.ts'
import type { LabDescriptionResult, LabRepository } from './lab-repository.ts'
import { StudyHistory } from './study-history.ts'

/** The name of the variant that consists of the user's edited files. */
export const userVariantId = 'mine'

/** The parameters that runs and sweeps have in common. */
type RunParams = Omit<Parameters<ApiHandlers['startRun']>[0], 'history' | 'exercise' | 'host'>

/** File contents by name. */
type FileContents = Readonly<Record<string, string>>

export interface LabServiceOptions {
  readonly catalogue: LabRepository
  readonly files: UserFiles
  readonly consent: ConsentManager
  /** Sends an event to every window. */
  readonly broadcast: EmitApiEvent
}

/** Combines the shipped labs with the user's edits, notes, and progress. */
export class LabService {
  readonly study: StudyHistory
  readonly #catalogue: LabRepository
  readonly #files: UserFiles
  readonly #consent: ConsentManager
  readonly #broadcast: EmitApiEvent
  /** The labs that are queued to be described, so that each is requested only once. */
  readonly #describing = new Set<string>()
  readonly #serviceFiles = new Map<string, ReadonlySet<string>>()
  /** A counter for each lab that identifies its latest refresh. */
  readonly #refreshCounts = new Map<string, number>()
  #orderById: ReadonlyMap<string, number> = new Map()
  #queueTail: Promise<unknown> = Promise.resolve()

  constructor({ catalogue, files, consent, broadcast }: LabServiceOptions) {
    this.#catalogue = catalogue
    this.#files = files
    this.#consent = consent
    this.#broadcast = broadcast
    this.study = new StudyHistory(catalogue, files.progress)
  }

  async lab(id: string): Promise<LoadedLab> {
    const lab = await this.#catalogue.lab(id)
    if (lab === null) throw createOrreryError('not-found', `There is no lab “${id}”.`)
    this.#serviceFiles.set(
      id,
      new Set(Object.keys(resolveVariantFiles(lab.files.files, 'pattern') ?? {})),
    )
    // A lab that holds pending code must be restricted before any change to it is saved or run.
    if (lab.own) this.#consent.inspectLab(lab.files)
    return lab
  }

  /** Returns the user's edits of a lab that were imported and are not approved. */
  async pendingEdits(lab: LoadedLab): Promise<FileContents> {
    return this.#consent.hasPending ? this.#pendingAmong(lab, await this.#files.edits(lab.id)) : {}
  }

  #pendingAmong({ id, files }: LoadedLab, edits: FileContents): FileContents {
    const services = resolveVariantFiles(files.files, 'pattern') ?? {}
    return filterToUsableEdits(services, this.#consent.inspectWorkspace(id, edits))
  }

  /**
   * Throws `consent` if the stored lab or the stored edits are not approved. The supervisor's own
   * check cannot replace this one, because an unsaved change hides a pending file from it.
   */
  requireConsent(lab: LoadedLab, edits: FileContents = {}): void {
    const pending = this.#pendingFiles(lab, edits)
    if (pending.length > 0) throw createConsentError(pending)
  }

  #pendingFiles(lab: LoadedLab, edits: FileContents): string[] {
    const inLab = this.#consent.findPendingInLab(lab.files)
    return Object.keys({ ...inLab, ...this.#pendingAmong(lab, edits) })
  }

  /** Must be called before an edit is saved, so that editing pending code does not approve it. */
  async beforeSaveEdit(id: string, file: string, text: string): Promise<void> {
    if (!this.#consent.hasPending) return
    this.#consent.beforeSaveEdit(id, file, text, await this.#files.edits(id))
  }

  /** Builds a run specification from the request and the current files. */
  async createRunSpec(params: RunParams): Promise<RunSpec> {
    const lab = await this.lab(params.lab)
    const variant = params.variant === userVariantId ? (params.base ?? 'pattern') : params.variant
    const services = resolveVariantFiles(lab.files.files, variant)
    if (services === null)
      throw createOrreryError('not-found', `${lab.id} has no variant ${variant}.`)
    const edits = params.variant === userVariantId ? await this.#files.edits(lab.id) : {}
    this.requireConsent(lab, edits)
    const { scenario, seed, knobs, faults, withoutScenarioFaults = false } = params
    const code = filterToUsableEdits(services, { ...edits, ...params.code })
    const settings = { scenario, seed, knobs, faults, withoutScenarioFaults, code }
    return { lab: withDefinition(lab, params.definition), variant, ...settings }
  }

  /**
   * Returns the names of the lab's service files and modules. They are cached because every
   * keystroke triggers a save.
   */
  async serviceFiles(id: string): Promise<ReadonlySet<string>> {
    if (!this.#serviceFiles.has(id)) await this.lab(id)
    return this.#serviceFiles.get(id)!
  }

  /**
   * Runs tasks one at a time in request order, so that the last save wins regardless of how long
   * each task takes. To release the queue early, a task returns its remaining promise inside an
   * object.
   */
  runSerially<T>(task: () => Promise<T>): Promise<T> {
    const next = this.#queueTail.then(task)
    this.#queueTail = next.catch(() => {})
    return next
  }

  async catalogue(): Promise<ApiResult<'catalogue'>> {
    const { chapters, labs } = await this.#catalogue.listLabs()
    this.#orderById = new Map(labs.map((lab, i) => [lab.id, i]))
    const unknown = labs.filter((lab) => this.#catalogue.getCachedDescription(lab) === null)
    void this.#describeAll(unknown)
    return {
      chapters: chapters.map(({ title, labs: ids }) => ({ title, labs: [...ids] })),
      labs: labs.map((lab) => this.#summary(lab)),
    }
  }

  async open(id: string): Promise<LabContents> {
    const lab = await this.lab(id)
    if (this.#orderById.size === 0) await this.catalogue()
    this.advanceProgress(id, 'opened')
    const [description, edits, ownNote, glossary] = await Promise.all([
      this.#catalogue.description(lab),
      this.#files.edits(id),
      this.#files.note(id),
      this.#catalogue.glossary(),
    ])
    const all = lab.files.files
    const variants = listVariantNames(all)
    return {
      summary: this.#summary(lab, description),
      note: {
        markdown: lab.note.markdown,
        sources: lab.note.sources.map((source) => ({ ...source })),
        models: [...lab.note.models],
        doesNotModel: [...lab.note.doesNotModel],
        figures: { ...lab.note.figures },
      },
      variants: Object.fromEntries(
        variants.map((name) => [name, { ...resolveVariantFiles(all, name) }]),
      ),
      differs: Object.fromEntries(
        variants.map((name) => [name, [...listVariantOverrides(all, name)]]),
      ),
      // Of a lab that ships, the exercises would tell their solutions.
      definition: pick(all, lab.own ? labDefinitionFiles : ['lab.ts', 'checks.ts']),
      edits,
      unsaved: this.#files.unsaved(id),
      needsConsent: this.#pendingFiles(lab, edits).length > 0,
      faults: [...lab.faults, ...describeUnusedEdits(all, edits)],
      cards: lab.cards.map((card) => ({ ...card })),
      ownNote,
      answers: this.study.readAnswers(lab),
      optionSeed: `${this.#files.userSeed} ${id}`,
      glossary: glossary.map((term) => ({ ...term })),
    }
  }

  advanceProgress(lab: string, progress: LabProgress): void {
    if (this.#files.progress.advance(lab, progress)) this.notifyChanged(lab)
  }

  /**
   * Records a run. The home page runs a lab that the user may not have opened, which is not
   * progress.
   */
  recordRun(lab: string): void {
    if (this.#files.progress.getStage(lab) !== 'new') this.advanceProgress(lab, 'run')
  }

  async exercises(id: string): Promise<LabDescription['exercises']> {
    const { description } = await this.#catalogue.description(await this.lab(id))
    return description?.exercises ?? []
  }

  /** Builds an exercise submission from the user's files, including unsaved changes. */
  async createSubmission(
    id: string,
    exercise: string,
    unsaved: FileContents = {},
  ): Promise<ExerciseSubmission> {
    const stored = await this.lab(id)
    const edits = await this.#files.edits(id)
    this.requireConsent(stored, edits)
    const lab = stored.files
    const services = resolveVariantFiles(lab.files, 'pattern') ?? {}
    const code = filterToUsableEdits(services, { ...edits, ...unsaved })
    // The user's files always override the pattern variant, whichever variant they started from.
    // Without user files, the exercise's starting code is graded.
    const hasUserCode = Object.keys(code).length > 0
    return { lab, exercise, code, ...(hasUserCode ? { variant: 'pattern' } : {}) }
  }

  /**
   * Records an exercise's status immediately. Solving the last exercise marks the lab as passed.
   */
  async markExercise(id: string, exercise: string, isSolved: boolean): Promise<void> {
    if (!this.#files.progress.markExercise(id, exercise, isSolved)) return
    const solved = this.#files.progress.solved(id)
    const all = await this.exercises(id)
    if (all.every((item) => solved.includes(item.id))) this.#files.progress.advance(id, 'passed')
    this.notifyChanged(id)
  }

  /**
   * Describes a changed lab again and notifies every window. Only the latest refresh is broadcast.
   */
  async refreshDescription(id: string): Promise<void> {
    const refreshId = (this.#refreshCounts.get(id) ?? 0) + 1
    this.#refreshCounts.set(id, refreshId)
    const lab = await this.lab(id).catch(() => null)
    if (lab === null) return
    const description = await this.#catalogue.description(lab)
    if (this.#refreshCounts.get(id) === refreshId) {
      this.#broadcast('labChanged', this.#summary(lab, description))
    }
  }

  /** Broadcasts a lab's updated summary. */
  notifyChanged(id: string): void {
    this.#catalogue.lab(id).then(
      (lab) => {
        // A custom lab is described again so that its summary still includes any error.
        if (lab?.own) void this.refreshDescription(id)
        else if (lab) this.#broadcast('labChanged', this.#summary(lab))
      },
      // The lab has been deleted, which the next catalogue request reflects.
      () => {},
    )
  }

  /**
   * Describes labs sequentially so that a run that the user starts is not queued behind all of
   * them.
   */
  async #describeAll(labs: readonly LoadedLab[]): Promise<void> {
    const queued = labs.filter((lab) => !this.#describing.has(lab.id))
    for (const lab of queued) this.#describing.add(lab.id)
    for (const lab of queued) {
      const description = await this.#catalogue.description(lab)
      this.#describing.delete(lab.id)
      this.#broadcast('labChanged', this.#summary(lab, description))
    }
  }

  #summary(lab: LoadedLab, description?: LabDescriptionResult): LabSummary {
    return {
      id: lab.id,
      title: lab.note.title,
      chapter: lab.note.chapter,
      summary: lab.note.summary,
      order: this.#orderById.get(lab.id) ?? 0,
      after: [...lab.note.after],
      description: description
        ? description.description
        : this.#catalogue.getCachedDescription(lab),
      problem: description?.problem ?? null,
      progress: this.#files.progress.getStage(lab.id),
      solved: this.#files.progress.solved(lab.id),
      edited: this.#files.isEdited(lab.id),
      own: lab.own,
    }
  }
}

/** Applies the editor's unsaved definition files to a custom lab. */
function withDefinition(
  { files, own }: LoadedLab,
  definition: FileContents | undefined,
): LoadedLab['files'] {
  if (!own || definition === undefined) return files
  return { ...files, files: { ...files.files, ...pick(definition, labDefinitionFiles) } }
}

/** Omits edits to services that the lab no longer has. They remain on disk. */
function filterToUsableEdits(services: FileContents, edits: FileContents): FileContents {
  return Object.fromEntries(Object.entries(edits).filter(([file]) => isUsableEdit(services, file)))
}

function pick(files: FileContents, names: readonly string[]) {
  return Object.fromEntries(
    names.filter((name) => name in files).map((name) => [name, files[name]!]),
  )
}
