/**
 * Every call between a window and main, written once. Types, run-time checks, the preload's
 * allow-list, the table of handlers and the reference in ARCHITECTURE.md derive from this file.
 *
 * A window imports types from here and nothing else: the checks (and zod) stay in main.
 */

import { z } from 'zod'
import type { LabDescription } from '../protocol/lab-description.ts'
import type { Done, Problem, Progress, RunPosition } from '../protocol/run.ts'
import {
  baseHash,
  exerciseId,
  fileName,
  labId,
  progress,
  sourceText,
  textHash,
  titled,
  trusted,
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
  /** Place in the reading order, from 0: no lab comes before those it builds on. */
  order: z.int(),
  /** Ids of the labs it builds on. */
  after: z.array(z.string()),
  /** Null while it is being worked out; then `labChanged` brings it. */
  description: z.nullable(trusted<LabDescription>('LabDescription')),
  /** Why it has no description, for a lab whose own files are at fault. */
  problem: z.nullable(trusted<Problem>('Problem')),
  progress,
  /** Ids of its exercises that the reader has solved. */
  solved: z.array(z.string()),
  /** The reader has files of their own for it. */
  edited: z.boolean(),
  /** The reader made it: all of it may be changed. */
  own: z.boolean(),
})
/** A lab as the catalogue lists it. */
export type LabSummary = z.infer<typeof labSummary>

const catalogue = titled('Catalogue', {
  /** In reading order; `labs` are ids, in reading order. */
  chapters: z.array(z.object({ title: z.string(), labs: z.array(z.string()) })),
  labs: z.array(labSummary),
})
/** Chapters and labs, in reading order. */
export type Catalogue = z.infer<typeof catalogue>

const labContents = titled('LabContents', {
  /** Its description is never null here unless `problem` says why. */
  summary: labSummary,
  note: z.object({
    /** The lesson, without its front matter. */
    markdown: z.string(),
    /** Sections of the courses it covers. */
    sources: z.array(z.object({ course: z.string(), section: z.string() })),
    models: z.array(z.string()),
    doesNotModel: z.array(z.string()),
    /** Name → query: numbers of a run that the text speaks of. */
    figures: z.record(z.string(), z.string()),
  }),
  /** Variant → file (`order.ts`) → text, as shipped: whole sets, `pattern` first. */
  variants: z.record(z.string(), files),
  /** Variant → files whose text is not the pattern's. Empty for `pattern`. */
  differs: z.record(z.string(), z.array(z.string())),
  /** `lab.ts` and `checks.ts`, to be read beside the services; all of it in a lab of their own. */
  definition: files,
  /** The reader's own files: file → text. */
  edits: files,
  /** Of those, what the disk refused: it is there until Orrery is closed. */
  unsaved: z.array(z.string()),
  /** True if the lab or the user's files contain imported code that is not approved. */
  needsConsent: z.boolean().optional(),
  /** Sentences about what is wrong with its note, cards or folder; empty for a lab as shipped. */
  faults: z.array(z.string()),
  cards: z.array(z.object({ question: z.string(), answer: z.string() })),
  /** The reader's own note, Markdown; empty if there is none. */
  ownNote: z.string(),
  answers: answersToLesson,
  glossary: z.array(z.object({ term: z.string(), meaning: z.string() })),
})
/** What the panes of one lab show. */
export type LabContents = z.infer<typeof labContents>

const nothing = z.strictObject({})
const done = z.object({})

/** Method → what it takes, what it answers, and what it is for in one sentence. */
export const methods = {
  about: {
    params: nothing,
    result: z.object({
      version: z.string(),
      dataFolder: z.string(),
      platform: z.string(),
      host: z.enum(['electron', 'node']),
    }),
    says: 'Version, data folder, platform and host, for the About box and for bug reports.',
  },
  catalogue: {
    params: nothing,
    result: catalogue,
    says: 'Chapters and labs in reading order, with progress; answers at once, also on a first start.',
  },
  simulationPage: {
    params: nothing,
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
    result: done,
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
    result: done,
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
      /** Who executes it; on `threads` it is measured. Default: the simulation. */
      host: z.enum(['simulation', 'threads']).optional(),
      /** Record row changes, for the tables pane. */
      history: z.boolean(),
      /** Exercise to judge as well; its check comes first in the result. */
      exercise: exerciseId.optional(),
    }),
    result: z.object({ run: z.int() }),
    says: 'Starts a run in a lab process; its `trace`, `progress` and `done` go to this window.',
  },
  stopRun: {
    params: z.strictObject({ run: z.int() }),
    result: done,
    says: 'Stops a run; its `done` follows with what there is. Harmless for a run that has ended.',
  },
  ...sweepMethods,
  queryTables: {
    params: z.strictObject({
      run: z.int(),
      /** Whose tables; null for the run's own: events, messages, calls, … */
      service: z.string().min(1).max(100).nullable(),
      /** Row of the trace after which they are looked at; null for the end of the run. */
      at: z.int().nonnegative().nullable(),
      sql: z.string().max(100_000),
    }),
    result: trusted<SqlAnswer>('SqlAnswer'),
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

/** Which run did not complete, and why. */
export interface RunProblem {
  readonly run: number
  readonly problem: Problem
}
/** A run's heartbeat. */
export interface Alive {
  readonly run: number
  readonly memoryMb: number
  readonly at: RunPosition | null
  /** Work, in processor time, since the run last moved, ms. */
  readonly stillMs?: number
}
/** Which edited file is safe. */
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
/** A sentence for the reader, and what a bug report needs. */
export interface Notice {
  readonly message: string
  readonly detail: string
}
/** Whether main can be reached. */
export interface Connection {
  readonly state: 'open' | 'lost'
}

/** Event → its payload and when it is sent. Payloads are ours and are not walked at run time. */
export const events = {
  trace: {
    payload: trusted<TracePart>('TracePart'),
    says: 'New rows of a running trace; to the window that started the run.',
  },
  progress: {
    payload: trusted<Progress>('Progress'),
    says: 'How far a run is; to the window that started it, a few times a second.',
  },
  done: {
    payload: trusted<Done>('Done'),
    says: 'A run has ended, well or not; always the last event of a run.',
  },
  runProblem: {
    payload: trusted<RunProblem>('RunProblem'),
    says: 'Why a run did not complete, as soon as it is known; `done` follows and carries it too.',
  },
  ...sweepEvents,
  ...exerciseEvents,
  alive: {
    payload: trusted<Alive>('Alive'),
    says: 'Heartbeat of a run: memory, and the event, handler and line it is at.',
  },
  fileSaved: {
    payload: trusted<FileSaved>('FileSaved'),
    says: 'A service edit, a note, or a file of a custom lab was saved or removed; to every window.',
  },
  fileConflict: {
    payload: trusted<FileConflict>('FileConflict'),
    says: 'A save replaced a version other than its `baseHash`, which is kept in `copy`; to every window.',
  },
  labChanged: {
    payload: trusted<LabSummary>('LabSummary'),
    says: "A lab's entry in the catalogue changed: described, edited, reset, or progress made.",
  },
  replayGiven: {
    payload: nothing,
    says: 'A replay file was opened outside the window: whoever calls `takeReplay` first has it.',
  },
  notice: {
    payload: trusted<Notice>('Notice'),
    says: 'Something the reader should know: a damaged file set aside, a disk that is full.',
  },
  connection: {
    payload: trusted<Connection>('Connection'),
    says: 'Main was reached, or lost: made in the window itself; a new listener hears the last one.',
  },
} satisfies Record<string, { payload: z.ZodType; says: string }>

/** Name of a method. */
export type Method = keyof typeof methods
/** What a caller passes. */
export type Params<M extends Method> = z.input<(typeof methods)[M]['params']>
/** What a call answers. */
export type Result<M extends Method> = z.output<(typeof methods)[M]['result']>
/** Name of an event. */
export type Event = keyof typeof events
/** What an event carries. */
export type Payload<E extends Event> = z.output<(typeof events)[E]['payload']>

/** Names of all methods: what a preload lets through. */
export const methodNames = Object.keys(methods) as readonly Method[]
