/**
 * Finds the stored files that the current version of a lab does not use. It changes none of them.
 */
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import { formatCourseUrlHash } from '../../app/content/course/course-url.ts'
import { draftKinds, getDraftKey } from '../../app/content/course/draft-key.ts'
import {
  getExerciseOfWorkspace,
  getLabOfWorkspace,
  getWorkspacePath,
} from '../../app/contract/data-folder-paths.ts'
import type { EarlierWork } from '../../app/contract/earlier-work.ts'
import { parseStoredWorkspaceName } from '../../app/contract/released-workspace-names.ts'
import type { LessonAnswer, StudyCard } from '../../app/contract/study.ts'
import type { WorkspaceSubject } from '../../app/contract/workspace-id.ts'
import {
  expandSharedFileName,
  expandSharedServiceFiles,
  type LabFileMap,
} from '../../app/model/lab/lab-files.ts'
import { labIdSchema } from '../../app/model/protocol/input-schemas.ts'
import type { StoredCodeBackup } from '../storage/code-backup-store.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import type { UserFiles } from '../storage/user-files.ts'
import { isCardRunOutdated } from './card-runs.ts'
import type { LabRepository } from './lab-repository.ts'
import { isWholeWorkspace, locateBackup } from './restore-targets.ts'
import type { StudyHistory } from './study-history.ts'
import { openExerciseWorkspace, readAnswers } from './workspaces/answer-workspace.ts'
import { filterFiles, type LabWorkspace } from './workspaces/lab-workspace.ts'
import { canSaveFile, type Workspace } from './workspaces/workspace.ts'
import type { WorkspaceResolver } from './workspaces/workspace-resolver.ts'

export interface FoundWork {
  readonly summary: EarlierWork
  /** What the files were written for, if that is recorded. */
  readonly origin: WorkspaceSubject | undefined
  /** False if the files are only a part of a workspace, so that a copy keeps the other edits. */
  readonly isWhole: boolean
  /** The workspace that stores the files, unless they are in a backup or a card. */
  readonly workspace?: string
  /** The answers to predictions that the file holds, by question. */
  readonly answers?: Record<string, LessonAnswer>
  /** Throws `storage` if a backup cannot be read. */
  read(): { files: LabFileMap; startingTexts: LabFileMap }
}

export interface EarlierWorkSources {
  readonly catalogue: LabRepository
  readonly files: UserFiles
  readonly study: StudyStore
}

const kindsBySubject = { variant: 'edits', exercise: 'answer', experiment: 'experiment' } as const

export class EarlierWorkFinder {
  readonly #workspaces: WorkspaceResolver
  readonly #history: StudyHistory
  readonly #sources: EarlierWorkSources

  constructor(workspaces: WorkspaceResolver, history: StudyHistory, sources: EarlierWorkSources) {
    this.#workspaces = workspaces
    this.#history = history
    this.#sources = sources
  }

  /** Returns the earlier work of one lab, or else of all labs. Backups come last in each lab. */
  async find(onlyLab?: string): Promise<FoundWork[]> {
    const stored = this.#sources.files.listStoredWorkspaces()
    const cardsWithRuns = this.#sources.study.cards.all().filter(({ run }) => run !== undefined)
    const answers = await this.#history.listEarlierAnswers(onlyLab)
    const labs =
      onlyLab === undefined ? this.#listLabs(stored, cardsWithRuns, answers.keys()) : [onlyLab]
    const found: FoundWork[] = []
    for (const lab of labs) {
      const parent = await this.#workspaces.find(lab)
      // While a lab's definition has an error, its exercises are unknown.
      if (parent?.lab.own && (await this.#sources.catalogue.description(parent.lab)).problem)
        continue
      const names = stored.filter((name) => getLabOfWorkspace(name) === lab)
      const work = await this.#findInWorkspaces(lab, parent, names)
      found.push(
        ...work.sort((a, b) => (b.summary.at ?? '').localeCompare(a.summary.at ?? '')),
        ...(parent === null ? await this.#findNote(lab) : []),
        ...(answers.has(lab) ? [describeAnswers(lab, answers.get(lab)!)] : []),
        ...(await this.#findInCards(lab, parent, cardsWithRuns)),
        ...(await this.#findInBackups(lab, parent)),
      )
    }
    return found
  }

  #listLabs(
    stored: readonly string[],
    cards: readonly StudyCard[],
    answered: Iterable<string>,
  ): string[] {
    const { files } = this.#sources
    const all = new Set([
      ...stored.map(getLabOfWorkspace),
      ...files.listLabsWithUserContent(),
      ...files.backups.listLabs(),
      ...cards.map(({ lab }) => lab),
      ...answered,
    ])
    return [...all].filter((lab) => labIdSchema.safeParse(lab).success).sort()
  }

  async #findInWorkspaces(
    lab: string,
    parent: LabWorkspace | null,
    names: readonly string[],
  ): Promise<FoundWork[]> {
    const { files } = this.#sources
    const inUse = parent === null || names.length === 0 ? [] : await this.#listInUse(parent)
    const found: FoundWork[] = []
    for (const name of names) {
      const user = inUse.find((workspace) => workspace.name === name)
      const edits = await files.edits(name)
      const unused = filterFiles(
        edits,
        (file) => !user || (!canSaveFile(user, file) && edits[file] !== user.getBaseFiles()[file]),
      )
      const fileNames = Object.keys(unused)
      if (fileNames.length === 0) continue
      const id = getWorkspacePath(name)
      const origin = findOrigin(id, files.readOrigin(name))
      const at = files.findLastChange(id, fileNames)
      found.push({
        summary: { lab, id, ...(await describeOrigin(parent, origin)), at, files: fileNames },
        origin,
        isWhole: user === undefined,
        workspace: name,
        read: () => ({ files: unused, startingTexts: files.readStartingTexts(name, fileNames) }),
      })
    }
    return found
  }

  /** Returns the workspaces that the user can open in the current lab. */
  async #listInUse(parent: LabWorkspace): Promise<Workspace[]> {
    const answers = (await readAnswers(parent)).answers.filter(({ exercise }) => {
      const subject = parseStoredWorkspaceName(exercise.id)
      return subject.kind !== 'experiment' || this.#hasSectionWithDraft(subject.key)
    })
    const isEarlier = await this.#workspaces.folders.holdsEarlierWork(parent)
    return isEarlier ? answers : [parent, ...answers]
  }

  #hasSectionWithDraft(key: string): boolean {
    return this.#sources.catalogue.courseChapters.some(({ course, id: chapter, notes }) =>
      notes.some(({ id: section }) => {
        const address = formatCourseUrlHash({ course, chapter, section })
        return draftKinds.some((kind) => getDraftKey(address, kind) === key)
      }),
    )
  }

  async #findInBackups(lab: string, parent: LabWorkspace | null): Promise<FoundWork[]> {
    const { backups } = this.#sources.files
    const found: FoundWork[] = []
    for (const backup of backups.list(lab)) {
      const unused = parent === null ? backup.files : await this.#listUnrestorable(parent, backup)
      if (unused.length === 0) continue
      const { id, source, reason, at } = backup
      const isLab = source.startsWith('labs/')
      const origin = findOrigin(source, backups.readOrigin(backup))
      const subject = isLab ? { kind: 'lab' as const } : await describeOrigin(parent, origin)
      const part = { ...backup, files: unused }
      found.push({
        summary: { lab, id: `backups/${id}`, ...subject, backupReason: reason, at, files: unused },
        origin,
        isWhole: isWholeWorkspace(reason) && unused.length === backup.files.length,
        read: () => ({
          files: isLab ? backups.read(part) : expandSharedServiceFiles(backups.read(part)),
          startingTexts: backups.readStartingTexts(part),
        }),
      })
    }
    return found
  }

  async #listUnrestorable(parent: LabWorkspace, backup: StoredCodeBackup): Promise<string[]> {
    const located = await locateBackup(parent, this.#workspaces.folders, backup)
    if (located === null) return backup.files
    if (located.target === 'lab') return []
    const workspace = await openExerciseWorkspace(parent, located.exercise)
    return backup.files.filter((name) =>
      expandSharedFileName(name).some((file) => !canSaveFile(workspace, file)),
    )
  }

  /** A card whose run can no longer be shown still contains the user's code. */
  async #findInCards(
    lab: string,
    parent: LabWorkspace | null,
    cards: readonly StudyCard[],
  ): Promise<FoundWork[]> {
    const found: FoundWork[] = []
    for (const { run, question, ...card } of cards) {
      const code = run?.code ?? {}
      const files = Object.keys(code)
      if (card.lab !== lab || run === undefined || files.length === 0) continue
      if (!(await isCardRunOutdated(parent, run))) continue
      const { exercise, variant } = run
      const id = `cards.jsonl#${hashText(question)}`
      found.push({
        summary: { lab, id, kind: 'card', subject: question, files },
        origin: exercise ? { kind: 'exercise', exercise } : { kind: 'variant', variant },
        isWhole: true,
        read: () => ({ files: code, startingTexts: {} }),
      })
    }
    return found
  }

  /** A note appears in its lab, so it is earlier work only if the lab no longer exists. */
  async #findNote(lab: string): Promise<FoundWork[]> {
    const { files } = this.#sources
    const text = await files.note(lab)
    if (text === '') return []
    const file = `${lab}.md`
    const at = files.findLastChange('notes', [file])
    const summary: EarlierWork = { lab, id: `notes/${file}`, kind: 'note', at, files: [file] }
    const read = () => ({ files: { [file]: text }, startingTexts: {} })
    return [{ summary, origin: undefined, isWhole: false, read }]
  }
}

function describeAnswers(lab: string, answers: Record<string, LessonAnswer>): FoundWork {
  const file = 'answers.json'
  const text = `${JSON.stringify({ [lab]: answers }, null, 2)}\n`
  return {
    summary: { lab, id: file, kind: 'predictions', files: [file] },
    origin: undefined,
    isWhole: false,
    answers,
    read: () => ({ files: { [file]: text }, startingTexts: {} }),
  }
}

/** `variant` is the content of the folder's `variant.txt`. */
function findOrigin(path: string, variant: string | undefined): WorkspaceSubject | undefined {
  const folder = getExerciseOfWorkspace(path)
  if (folder !== undefined) return parseStoredWorkspaceName(folder)
  return variant ? { kind: 'variant', variant } : undefined
}

async function describeOrigin(
  parent: LabWorkspace | null,
  origin: WorkspaceSubject | undefined,
): Promise<Pick<EarlierWork, 'kind' | 'subject'>> {
  if (origin === undefined) return { kind: 'edits' }
  const kind = kindsBySubject[origin.kind]
  if (origin.kind !== 'exercise') return { kind, subject: origin.variant }
  const exercise = (await parent?.listExercises())?.find(({ id }) => id === origin.exercise)
  return { kind, subject: exercise?.title ?? origin.exercise }
}
