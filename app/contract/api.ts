/**
 * Defines every call between a window and the main process. The types, runtime validation, preload
 * allowlist, handler table, and reference.md are derived from this file.
 *
 * The renderer imports only types from here, so validation (and zod) stays in the main process.
 */

import { z } from 'zod'
import type { LabDescription } from '../protocol/lab-description.ts'
import type { Problem, Progress, RunDoneReport, RunPosition } from '../protocol/run.ts'
import {
  baseHash,
  exerciseId,
  fileName,
  labId,
  progress,
  sourceText,
  textHash,
  titled,
  uncheckedSchema,
  whichRun,
} from '../protocol/schemas.ts'
import type { SqlAnswer } from '../protocol/sql-query.ts'
import type { TracePart } from '../trace/format.ts'
import { consentMethods } from './consent.ts'
import { ownLabMethods } from './custom-labs.ts'
import { exerciseEvents, exerciseMethods } from './exercises.ts'
import { findMethods } from './find.ts'
import { historyMethods } from './history.ts'
import { belongingsMethods } from './import-export.ts'
import { preferenceMethods } from './preferences.ts'
import { replayMethods } from './replays.ts'
import { answersToLesson, studyMethods } from './study.ts'
import { sweepEvents, sweepMethods } from './sweeps.ts'

export type { LabProgress } from '../protocol/schemas.ts'
export type { Preferences } from './preferences.ts'

const files = z.record(z.string(), z.string())

const labSummary = titled('LabSummary', {
  id: z.string(),
  title: z.string(),
  chapter: z.string(),
  summary: z.string(),
  /** The zero-based position in the reading order. A lab always follows its prerequisites. */
  order: z.int(),
  /** The IDs of the prerequisite labs. */
  after: z.array(z.string()),
  /** Null until the description has been computed. A `labChanged` event then delivers it. */
  description: z.nullable(uncheckedSchema<LabDescription>('LabDescription')),
  /** The error in the lab's files that prevents it from being described. */
  problem: z.nullable(uncheckedSchema<Problem>('Problem')),
  progress,
  /** The IDs of the exercises that the user has solved. */
  solved: z.array(z.string()),
  /** True if the user has edited files for this lab. */
  edited: z.boolean(),
  /** True for a custom lab, all of whose files are editable. */
  own: z.boolean(),
})
export type LabSummary = z.infer<typeof labSummary>

const catalogue = titled('Catalogue', {
  /** The chapters and their lab IDs, in reading order. */
  chapters: z.array(z.object({ title: z.string(), labs: z.array(z.string()) })),
  labs: z.array(labSummary),
})
export type Catalogue = z.infer<typeof catalogue>

const labContents = titled('LabContents', {
  /** The description is null here only if `problem` is set. */
  summary: labSummary,
  note: z.object({
    /** The lesson, without its front matter. */
    markdown: z.string(),
    /** The course sections that the lab covers. */
    sources: z.array(z.object({ course: z.string(), section: z.string() })),
    models: z.array(z.string()),
    doesNotModel: z.array(z.string()),
    /** The SQL queries that compute the lesson's live numbers, by name. */
    figures: z.record(z.string(), z.string()),
  }),
  /** The complete shipped source of each variant, by variant and file name. `pattern` is first. */
  variants: z.record(z.string(), files),
  /** The files in which each variant differs from `pattern`. */
  differs: z.record(z.string(), z.array(z.string())),
  /** `lab.ts` and `checks.ts`. For a custom lab, this contains all files. */
  definition: files,
  /** The user's edited files, by file name. */
  edits: files,
  /** The edited files that could not be written to disk. They are lost when Orrery exits. */
  unsaved: z.array(z.string()),
  /** True if the lab or the user's files contain imported code that is not approved. */
  needsConsent: z.boolean().optional(),
  /** Errors in the lab's lesson, cards, or folder. Shipped labs have none. */
  faults: z.array(z.string()),
  cards: z.array(z.object({ question: z.string(), answer: z.string() })),
  /** The user's note in Markdown, or an empty string. */
  ownNote: z.string(),
  answers: answersToLesson,
  glossary: z.array(z.object({ term: z.string(), meaning: z.string() })),
})
/** The data that the UI needs to display one lab. */
export type LabContents = z.infer<typeof labContents>

const noParams = z.strictObject({})
const emptyResult = z.object({})

/** The parameter schema, result schema, and description of each method. */
export const methods = {
  about: {
    params: noParams,
    result: z.object({
      version: z.string(),
      dataFolder: z.string(),
      platform: z.string(),
      host: z.enum(['electron', 'node']),
    }),
    says: 'Version, data folder, platform and host, for the About box and for bug reports.',
  },
  catalogue: {
    params: noParams,
    result: catalogue,
    says: 'Chapters and labs in reading order, with progress; answers at once, also on a first start.',
  },
  simulationPage: {
    params: noParams,
    result: z.object({ markdown: z.string() }),
    says: 'The page about what a run models and what it does not, the same for all labs.',
  },
  openLab: {
    params: z.strictObject({ lab: labId }),
    result: labContents,
    says: 'Everything the panes of one lab show: note, files of each variant, edits, cards, own note.',
  },
  ...ownLabMethods,
  saveFile: {
    params: z.strictObject({ lab: labId, file: fileName, text: sourceText, baseHash }),
    result: emptyResult,
    says: 'Keeps an edited service file; may be called on every key, answers when it is on the disk.',
  },
  resetFile: {
    params: z.strictObject({
      lab: labId,
      file: fileName.optional(),
      baseHashes: z.record(z.string(), textHash).optional(),
    }),
    result: z.object({ removed: files }),
    says: 'Removes one edited file, or all of a lab, and answers their texts so it can be undone.',
  },
  saveNote: {
    params: z.strictObject({ lab: labId, text: sourceText, baseHash }),
    result: emptyResult,
    says: "Keeps the reader's own note on a lab; an empty text removes it.",
  },
  markProgress: {
    params: z.strictObject({ lab: labId, progress }),
    result: z.object({ progress }),
    says: 'Raises the progress of a lab and answers where it stands; `new` starts it over.',
  },
  ...exerciseMethods,
  startRun: {
    params: z.strictObject({
      ...whichRun,
      /** The execution host. `threads` measures real time. Defaults to `simulation`. */
      host: z.enum(['simulation', 'threads']).optional(),
      /** Whether to record row changes for the tables pane. */
      history: z.boolean(),
      /** An exercise to grade as well. Its check comes first in the result. */
      exercise: exerciseId.optional(),
    }),
    result: z.object({ run: z.int() }),
    says: 'Starts a run in a lab process; its `trace`, `progress` and `done` go to this window.',
  },
  stopRun: {
    params: z.strictObject({ run: z.int() }),
    result: emptyResult,
    says: 'Stops a run; its `done` follows with what there is. Harmless for a run that has ended.',
  },
  ...sweepMethods,
  queryTables: {
    params: z.strictObject({
      run: z.int(),
      /**
       * The service whose tables to query, or null for the run's tables (events, messages, and so
       * on).
       */
      service: z.string().min(1).max(100).nullable(),
      /** The trace row after which the tables are queried, or null for the end of the run. */
      at: z.int().nonnegative().nullable(),
      sql: z.string().max(100_000),
    }),
    result: uncheckedSchema<SqlAnswer>('SqlAnswer'),
    says: 'Asks a finished run of this window in SQL; nothing a query does stays.',
  },
  ...replayMethods,
  ...historyMethods,
  ...consentMethods,
  ...studyMethods,
  ...findMethods,
  ...belongingsMethods,
  ...preferenceMethods,
} satisfies Record<string, { params: z.ZodType; result: z.ZodType; says: string }>

/** The reason that a run did not complete. */
export interface RunProblem {
  readonly run: number
  readonly problem: Problem
}
export interface Alive {
  readonly run: number
  readonly memoryMb: number
  readonly at: RunPosition | null
  /** The CPU time used since the run last made progress. */
  readonly stillMs?: number
}
/** Identifies a file that has been written to disk. */
export interface FileSaved {
  readonly lab: string
  readonly file: string
  /** `note` is the user's note, and `lab` is a file of a custom lab. A service edit has no kind. */
  readonly kind?: 'note' | 'lab'
}
/** A save replaced a version that its author had not seen. */
export interface FileConflict extends FileSaved {
  /** The path of the copy that holds the replaced version. */
  readonly copy: string
}
/** A message for the user, with details for a bug report. */
export interface Notice {
  readonly message: string
  readonly detail: string
}
/** The state of the connection to the main process. */
export interface Connection {
  readonly state: 'open' | 'lost'
}

/** The payload and description of each event. Payloads are trusted and not validated at runtime. */
export const events = {
  trace: {
    payload: uncheckedSchema<TracePart>('TracePart'),
    says: 'New rows of a running trace; to the window that started the run.',
  },
  progress: {
    payload: uncheckedSchema<Progress>('Progress'),
    says: 'How far a run is; to the window that started it, a few times a second.',
  },
  done: {
    payload: uncheckedSchema<RunDoneReport>('Done'),
    says: 'A run has ended, well or not; always the last event of a run.',
  },
  runProblem: {
    payload: uncheckedSchema<RunProblem>('RunProblem'),
    says: 'Why a run did not complete, as soon as it is known; `done` follows and carries it too.',
  },
  ...sweepEvents,
  ...exerciseEvents,
  alive: {
    payload: uncheckedSchema<Alive>('Alive'),
    says: 'Heartbeat of a run: memory, and the event, handler and line it is at.',
  },
  fileSaved: {
    payload: uncheckedSchema<FileSaved>('FileSaved'),
    says: 'A service edit, a note, or a file of a custom lab was saved or removed; to every window.',
  },
  fileConflict: {
    payload: uncheckedSchema<FileConflict>('FileConflict'),
    says: 'A save replaced a version other than its `baseHash`, which is kept in `copy`; to every window.',
  },
  labChanged: {
    payload: uncheckedSchema<LabSummary>('LabSummary'),
    says: "A lab's entry in the catalogue changed: described, edited, reset, or progress made.",
  },
  replayGiven: {
    payload: noParams,
    says: 'A replay file was opened outside the window: whoever calls `takeReplay` first has it.',
  },
  notice: {
    payload: uncheckedSchema<Notice>('Notice'),
    says: 'Something the reader should know: a damaged file set aside, a disk that is full.',
  },
  connection: {
    payload: uncheckedSchema<Connection>('Connection'),
    says: 'Main was reached, or lost: made in the window itself; a new listener hears the last one.',
  },
} satisfies Record<string, { payload: z.ZodType; says: string }>

export type Method = keyof typeof methods
export type Params<M extends Method> = z.input<(typeof methods)[M]['params']>
export type Result<M extends Method> = z.output<(typeof methods)[M]['result']>
export type Event = keyof typeof events
export type Payload<E extends Event> = z.output<(typeof events)[E]['payload']>

/** The allowlist of methods that the preload script forwards. */
export const methodNames = Object.keys(methods) as readonly Method[]
