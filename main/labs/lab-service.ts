/** The labs on the reader's desk: as they ship, with the reader's own files, note and progress. */

import type { LabContents, LabProgress, LabSummary, Result } from '../../app/contract/api.ts'
import { definitionParts } from '../../app/contract/custom-labs.ts'
import type { Emit, Handlers } from '../../app/contract/dispatcher.ts'
import { fail } from '../../app/contract/errors.ts'
import type { StudyCard } from '../../app/contract/study.ts'
import {
  describeUnusedEdits,
  differingFiles,
  servicesOf,
  variantsOf,
} from '../../app/lab/lab-files.ts'
import type { Attempt } from '../../app/protocol/exercise.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { RunSpec } from '../../app/protocol/run.ts'
import type { Consent } from '../consent/consent.ts'
import { consentError } from '../consent/guard.ts'
import type { UserFiles } from '../storage/user-files.ts'
import type { Catalogue, Description } from './catalogue.ts'
import type { Lab } from './lab-folders.ts'

/** The reader's own set of files, among variants. */
export const mine = 'mine'

/** The part of a run's params that a search has too. */
type RunParams = Omit<Parameters<Handlers['startRun']>[0], 'history' | 'exercise' | 'host'>

/** File → text. */
type Texts = Readonly<Record<string, string>>

/** What a {@link Desk} works with. */
export interface DeskOptions {
  readonly catalogue: Catalogue
  readonly files: UserFiles
  readonly consent: Consent
  /** To every window. */
  readonly broadcast: Emit
}

/** Labs as the reader has them: what ships, with what is theirs. */
export class Desk {
  readonly #catalogue: Catalogue
  readonly #files: UserFiles
  readonly #consent: Consent
  readonly #broadcast: Emit
  /** Labs whose description is on its way, so that they are asked for once. */
  readonly #underWay = new Set<string>()
  readonly #serviceFiles = new Map<string, ReadonlySet<string>>()
  /** Lab → how often it was described anew. */
  readonly #anew = new Map<string, number>()
  #orderOf: ReadonlyMap<string, number> = new Map()
  #turn: Promise<unknown> = Promise.resolve()

  constructor({ catalogue, files, consent, broadcast }: DeskOptions) {
    this.#catalogue = catalogue
    this.#files = files
    this.#consent = consent
    this.#broadcast = broadcast
  }

  /** Cards of all labs, in reading order. */
  async cards(): Promise<StudyCard[]> {
    const { labs } = await this.#catalogue.shelf()
    const all = labs.flatMap(({ id, cards }) => cards.map((card) => ({ lab: id, ...card })))
    // A copy of a lab has the same cards: they are asked once.
    const first = new Map(all.toReversed().map((card) => [card.question, card]))
    return all.filter((card) => first.get(card.question) === card)
  }

  async lab(id: string): Promise<Lab> {
    const lab = await this.#catalogue.lab(id)
    if (lab === null) throw fail('not-found', `There is no lab “${id}”.`)
    this.#serviceFiles.set(id, new Set(Object.keys(servicesOf(lab.files.files, 'pattern') ?? {})))
    // A lab that holds pending code must be restricted before any change to it is saved or run.
    if (lab.own) this.#consent.inspectLab(lab.files)
    return lab
  }

  /** Returns the user's edits of a lab that were imported and are not approved. */
  async pendingEdits(lab: Lab): Promise<Texts> {
    return this.#consent.hasPending ? this.#pendingAmong(lab, await this.#files.edits(lab.id)) : {}
  }

  #pendingAmong({ id, files }: Lab, edits: Texts): Texts {
    const services = servicesOf(files.files, 'pattern') ?? {}
    return known(services, this.#consent.inspectWorkspace(id, edits))
  }

  /**
   * Throws `consent` if the stored lab or the stored edits are not approved. The supervisor's own
   * check cannot replace this one, because an unsaved change hides a pending file from it.
   */
  requireConsent(lab: Lab, edits: Texts = {}): void {
    const pending = this.#pendingFiles(lab, edits)
    if (pending.length > 0) throw consentError(pending)
  }

  #pendingFiles(lab: Lab, edits: Texts): string[] {
    const inLab = this.#consent.findPendingInLab(lab.files)
    return Object.keys({ ...inLab, ...this.#pendingAmong(lab, edits) })
  }

  /** Must be called before an edit is saved, so that editing pending code does not approve it. */
  async beforeSaveEdit(id: string, file: string, text: string): Promise<void> {
    if (!this.#consent.hasPending) return
    this.#consent.beforeSaveEdit(id, file, text, await this.#files.edits(id))
  }

  /** What a window asks to be run, over the files as they are. */
  async spec(params: RunParams): Promise<RunSpec> {
    const lab = await this.lab(params.lab)
    const variant = params.variant === mine ? (params.base ?? 'pattern') : params.variant
    const services = servicesOf(lab.files.files, variant)
    if (services === null) throw fail('not-found', `${lab.id} has no variant ${variant}.`)
    const edits = params.variant === mine ? await this.#files.edits(lab.id) : {}
    this.requireConsent(lab, edits)
    const { scenario, seed, knobs, faults, withoutScenarioFaults = false } = params
    const code = known(services, { ...edits, ...params.code })
    const settings = { scenario, seed, knobs, faults, withoutScenarioFaults, code }
    return { lab: withDefinition(lab, params.definition), variant, ...settings }
  }

  /** Names of the files a reader may edit; read once, since saving asks at every key. */
  async serviceFiles(id: string): Promise<ReadonlySet<string>> {
    if (!this.#serviceFiles.has(id)) await this.lab(id)
    return this.#serviceFiles.get(id)!
  }

  /**
   * Runs tasks in the order they were asked for: what is saved last must be what stays, whatever
   * a task waits for on its way to the writer. What comes after that it returns in an object.
   */
  inTurn<T>(task: () => Promise<T>): Promise<T> {
    const next = this.#turn.then(task)
    this.#turn = next.catch(() => {})
    return next
  }

  async catalogue(): Promise<Result<'catalogue'>> {
    const { chapters, labs } = await this.#catalogue.shelf()
    this.#orderOf = new Map(labs.map((lab, i) => [lab.id, i]))
    const unknown = labs.filter((lab) => this.#catalogue.known(lab) === null)
    void this.#describeAll(unknown)
    return {
      chapters: chapters.map(({ title, labs: ids }) => ({ title, labs: [...ids] })),
      labs: labs.map((lab) => this.#summary(lab)),
    }
  }

  async open(id: string): Promise<LabContents> {
    const lab = await this.lab(id)
    if (this.#orderOf.size === 0) await this.catalogue()
    this.raise(id, 'opened')
    const [description, edits, ownNote, glossary] = await Promise.all([
      this.#catalogue.description(lab),
      this.#files.edits(id),
      this.#files.note(id),
      this.#catalogue.glossary(),
    ])
    const all = lab.files.files
    const variants = variantsOf(all)
    return {
      summary: this.#summary(lab, description),
      note: {
        markdown: lab.note.markdown,
        sources: lab.note.sources.map((source) => ({ ...source })),
        models: [...lab.note.models],
        doesNotModel: [...lab.note.doesNotModel],
        figures: { ...lab.note.figures },
      },
      variants: Object.fromEntries(variants.map((name) => [name, { ...servicesOf(all, name) }])),
      differs: Object.fromEntries(variants.map((name) => [name, [...differingFiles(all, name)]])),
      // Of a lab that ships, the exercises would tell their solutions.
      definition: pick(all, lab.own ? definitionParts : ['lab.ts', 'checks.ts']),
      edits,
      unsaved: this.#files.unsaved(id),
      needsConsent: this.#pendingFiles(lab, edits).length > 0,
      faults: [...lab.faults, ...describeUnusedEdits(all, edits)],
      cards: lab.cards.map((card) => ({ ...card })),
      ownNote,
      answers: this.#files.progress.answers(id),
      glossary: glossary.map((term) => ({ ...term })),
    }
  }

  raise(lab: string, progress: LabProgress): void {
    if (this.#files.progress.raise(lab, progress)) this.changed(lab)
  }

  /** A lab ran. The first page runs one that the reader may not have opened: that is not theirs. */
  ran(lab: string): void {
    if (this.#files.progress.of(lab) !== 'new') this.raise(lab, 'run')
  }

  /** A lab's exercises. */
  async exercises(id: string): Promise<LabDescription['exercises']> {
    const { description } = await this.#catalogue.description(await this.lab(id))
    return description?.exercises ?? []
  }

  /** The reader's own files as an answer, with what is not yet saved. */
  async attempt(id: string, exercise: string, unsaved: Texts = {}): Promise<Attempt> {
    const stored = await this.lab(id)
    const edits = await this.#files.edits(id)
    this.requireConsent(stored, edits)
    const lab = stored.files
    const services = servicesOf(lab.files, 'pattern') ?? {}
    const code = known(services, { ...edits, ...unsaved })
    // The reader's files lie over the pattern, whatever they were begun from. None of them is the
    // code as the exercise ships it.
    const isBegun = Object.keys(code).length > 0
    return { lab, exercise, code, ...(isBegun ? { variant: 'pattern' } : {}) }
  }

  /** Keeps at once what became of an exercise; the last one that is solved passes its lab. */
  async markExercise(id: string, exercise: string, isSolved: boolean): Promise<void> {
    if (!this.#files.progress.mark(id, exercise, isSolved)) return
    const solved = this.#files.progress.solved(id)
    const all = await this.exercises(id)
    if (all.every((one) => solved.includes(one.id))) this.#files.progress.raise(id, 'passed')
    this.changed(id)
  }

  /** Has a lab that was changed described again, and tells every window; the last change counts. */
  async describeAnew(id: string): Promise<void> {
    const asked = (this.#anew.get(id) ?? 0) + 1
    this.#anew.set(id, asked)
    const lab = await this.lab(id).catch(() => null)
    if (lab === null) return
    const description = await this.#catalogue.description(lab)
    if (this.#anew.get(id) === asked) {
      this.#broadcast('labChanged', this.#summary(lab, description))
    }
  }

  /** Tells every window of a lab's new entry. */
  changed(id: string): void {
    this.#catalogue.lab(id).then(
      (lab) => {
        // What is wrong with a lab of their own is told again, not forgotten.
        if (lab?.own) void this.describeAnew(id)
        else if (lab) this.#broadcast('labChanged', this.#summary(lab))
      },
      // It is gone from the disk: the next look at the catalogue says so.
      () => {},
    )
  }

  /** One after the other: a run the reader starts meanwhile must not wait for a row of them. */
  async #describeAll(labs: readonly Lab[]): Promise<void> {
    const mineToDo = labs.filter((lab) => !this.#underWay.has(lab.id))
    for (const lab of mineToDo) this.#underWay.add(lab.id)
    for (const lab of mineToDo) {
      const description = await this.#catalogue.description(lab)
      this.#underWay.delete(lab.id)
      this.#broadcast('labChanged', this.#summary(lab, description))
    }
  }

  #summary(lab: Lab, description?: Description): LabSummary {
    return {
      id: lab.id,
      title: lab.note.title,
      chapter: lab.note.chapter,
      summary: lab.note.summary,
      order: this.#orderOf.get(lab.id) ?? 0,
      after: [...lab.note.after],
      description: description ? description.description : this.#catalogue.known(lab),
      problem: description?.problem ?? null,
      progress: this.#files.progress.of(lab.id),
      solved: this.#files.progress.solved(lab.id),
      edited: this.#files.isEdited(lab.id),
      own: lab.own,
    }
  }
}

/** A lab as the screen has it, if it is the reader's own. */
function withDefinition({ files, own }: Lab, definition: Texts | undefined): Lab['files'] {
  if (!own || definition === undefined) return files
  return { ...files, files: { ...files.files, ...pick(definition, definitionParts) } }
}

/** A file the lab no longer has would fail the run; it stays in the reader's folder. */
function known(services: Texts, edits: Texts): Texts {
  return Object.fromEntries(Object.entries(edits).filter(([file]) => file in services))
}

function pick(files: Texts, names: readonly string[]) {
  return Object.fromEntries(
    names.filter((name) => name in files).map((name) => [name, files[name]!]),
  )
}
