import path from 'node:path'
import { z } from 'zod'
import type { SavedFile } from '../../app/contract/api.ts'
import { formatSavedInput } from '../../app/contract/compared-texts.ts'
import type { CourseRecord } from '../../app/contract/courses.ts'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import type { ExerciseResult } from '../../app/contract/exercises.ts'
import type { GuideRecord } from '../../app/contract/guides.ts'
import type { SavedInput } from '../../app/contract/inputs.ts'
import type { InterviewRecord } from '../../app/contract/interviews.ts'
import type { Mark } from '../../app/contract/marks.ts'
import type { NotebookAnchor, NotebookFile, NotebookRecord } from '../../app/contract/notebooks.ts'
import type { StudyCard } from '../../app/contract/study.ts'
import { challengeLabPrefix } from '../../app/design/challenge/design-replay.ts'
import type { FlashcardReview } from '../../app/progress/study/spaced-repetition.ts'
import { AtomicWriter } from './atomic-writer.ts'
import { BoardStore } from './board-store.ts'
import { ChallengeRecordStore } from './challenge-records.ts'
import { ConflictCopies } from './conflict-copies.ts'
import { entryTypes, type JsonLinesEntryType } from './entry-types.ts'
import type { NotifyUser } from './json-file.ts'
import { JsonLinesFile } from './jsonl-file.ts'
import { deleteNotesFromBackups, matchNotes } from './removed-notes.ts'

const notebookSource = z.object({ notebook: z.string(), location: z.string() })
type NotebookSource = z.infer<typeof notebookSource>
const starterFolder = z.object({ starter: z.string(), folder: z.string() })
type StarterFolder = z.infer<typeof starterFolder>

/** Stores card reviews, custom cards, results, and guide answers in JSON Lines files. */
export class StudyStore {
  readonly reviews: JsonLinesFile<FlashcardReview>
  readonly cards: JsonLinesFile<StudyCard>
  readonly results: JsonLinesFile<ExerciseResult>
  readonly courses: JsonLinesFile<CourseRecord>
  readonly guides: JsonLinesFile<GuideRecord>
  readonly inputs: JsonLinesFile<SavedInput>
  readonly interviews: JsonLinesFile<InterviewRecord>
  readonly marks: JsonLinesFile<Mark>
  readonly notebooks: JsonLinesFile<NotebookRecord>
  readonly notebookFiles: JsonLinesFile<NotebookFile>
  readonly notebookAnchors: JsonLinesFile<NotebookAnchor>
  /** Exports and imports omit these paths, so an import cannot make Orrery read a folder. */
  readonly notebookSources: JsonLinesFile<NotebookSource>
  /** An import must not choose a folder that Orrery reads, so this file is never exported. */
  readonly starterFolders: JsonLinesFile<StarterFolder>
  readonly boards: BoardStore
  readonly challenges: ChallengeRecordStore
  readonly conflicts: ConflictCopies

  readonly #folder: string
  readonly #writer: AtomicWriter

  constructor(
    folder: string,
    writer = new AtomicWriter(),
    notify?: NotifyUser,
    broadcast: EmitApiEvent = () => {},
  ) {
    const openFile = <Value extends object>(file: string, entryType: JsonLinesEntryType<Value>) =>
      new JsonLinesFile(path.join(folder, file), entryType, writer, notify)
    this.#folder = folder
    this.#writer = writer
    this.conflicts = new ConflictCopies(folder, writer, broadcast)
    this.boards = new BoardStore(folder, writer, notify, broadcast)
    this.challenges = new ChallengeRecordStore(folder, writer, notify)
    this.reviews = openFile('reviews.jsonl', entryTypes['reviews.jsonl'])
    this.cards = openFile('cards.jsonl', entryTypes['cards.jsonl'])
    this.results = openFile('results.jsonl', entryTypes['results.jsonl'])
    this.courses = openFile('courses.jsonl', entryTypes['courses.jsonl'])
    this.guides = openFile('guides.jsonl', entryTypes['guides.jsonl'])
    this.inputs = openFile('inputs.jsonl', entryTypes['inputs.jsonl'])
    this.interviews = openFile('interviews.jsonl', entryTypes['interviews.jsonl'])
    this.marks = openFile('marks.jsonl', entryTypes['marks.jsonl'])
    this.notebooks = openFile('notebooks.jsonl', entryTypes['notebooks.jsonl'])
    this.notebookFiles = openFile('notebook-files.jsonl', entryTypes['notebook-files.jsonl'])
    this.notebookAnchors = openFile('notebook-anchors.jsonl', entryTypes['notebook-anchors.jsonl'])
    this.starterFolders = openFile('consent/programs.jsonl', {
      label: 'The locations of your programs',
      isValid: (value): value is StarterFolder => starterFolder.safeParse(value).success,
      getKey: ({ starter }) => starter,
    })
    this.notebookSources = openFile('consent/notebooks.jsonl', {
      label: 'The locations of your notes',
      isValid: (value): value is NotebookSource => notebookSource.safeParse(value).success,
      getKey: ({ notebook }) => notebook,
    })
  }

  /** `baseHash` identifies the version that the change started from. */
  saveInterview(record: InterviewRecord, baseHash?: string | null): Promise<void> {
    const lab = challengeLabPrefix + record.challenge
    const subject = { lab, file: 'interviews.jsonl', kind: 'interview' } as const
    return this.#saveWork(this.interviews, entryTypes[subject.file], record, { subject, baseHash })
  }

  saveMark(mark: Mark, baseHash?: string | null): Promise<void> {
    const subject = { lab: mark.subject, file: 'marks.jsonl', kind: 'mark' } as const
    return this.#saveWork(this.marks, entryTypes[subject.file], mark, { subject, baseHash })
  }

  /** Rewrites the file, so that it keeps no credential that the user has removed. */
  async saveInput(saved: SavedInput, baseHash?: string | null): Promise<void> {
    const record = this.inputs.find(saved.id) ?? undefined
    const copied = this.conflicts.keepIfUnseen({
      subject: { lab: saved.lab, file: 'inputs.jsonl', kind: 'input' },
      baseHash,
      stored: formatSavedInput(record),
      changed: formatSavedInput(saved),
      record,
    })
    await Promise.all([copied, this.inputs.put(saved, ({ id }) => id === saved.id)])
  }

  async #saveWork<Value extends object>(
    file: JsonLinesFile<Value>,
    type: JsonLinesEntryType<Value>,
    value: Value,
    edit: { subject: SavedFile; baseHash: string | null | undefined },
  ): Promise<void> {
    const stored = file.find(type.getKey!(value))
    const copied = this.conflicts.keepIfUnseen({
      ...edit,
      stored: stored && type.formatWork!(stored),
      changed: type.formatWork!(value),
      record: stored,
    })
    await Promise.all([copied, file.add(value)])
  }

  /** Deletes every stored version of a notebook, or of some of its files. */
  async deleteNotes(notebook: string, files?: readonly string[]): Promise<void> {
    const matches = matchNotes([notebook], files)
    const readRecord = (): string => JSON.stringify(this.notebooks.find(`notebook ${notebook}`))
    const record = readRecord()
    await this.notebookFiles.removeLines(matches)
    deleteNotesFromBackups(this.#folder, this.#writer, matches)
    // The record goes last, because it keeps the text out of exports if a step above fails. It
    // stays if the user has opened the notes again in the meantime.
    if (files === undefined && readRecord() === record) await this.notebooks.removeLines(matches)
  }

  /** Resolves when every pending write has completed or failed. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** Writes all pending changes synchronously. */
  flushNow(): void {
    this.#writer.flushNow()
  }
}
