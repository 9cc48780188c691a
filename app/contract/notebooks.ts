/** Methods for the learner's own notes. A notebook is one opened file or folder. */
import { z } from 'zod'
import type { CourseNote } from '../content/course/parse-chapter.ts'
import { createUnvalidatedSchema, labIdSchema } from '../model/protocol/input-schemas.ts'
import { bytesSchema } from './import-export.ts'

const id = z.string().regex(/^[\w-]{1,64}$/)
const name = z.string().min(1).max(2_000)
const stamp = { notebook: id, at: z.iso.datetime() }
/** A lab's ID, or null for no pairing. If it is absent, Orrery chooses. */
const choice = labIdSchema.nullable().optional()

const record = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('notebook'),
    ...stamp,
    name,
    isRemoved: z.boolean(),
    /** Set if the user knows that the removal deletes the copy, which 0.7.0 did not do. */
    deletesCopy: z.boolean().optional(),
  }),
  z.object({ kind: z.literal('position'), ...stamp, section: id }),
  z.object({ kind: z.literal('pairing'), ...stamp, section: id, choice }),
])
/** A line of `notebooks.jsonl`. */
export type NotebookRecord = z.infer<typeof record>
export const isNotebookRecord = (value: unknown): value is NotebookRecord =>
  record.safeParse(value).success

/** `sections` maps the first line of each section to its ID. `text` is null after a removal. */
const copy = z.object({
  ...stamp,
  path: name,
  text: z.string().nullable(),
  sections: z.record(z.string(), id),
  /** Set if the file is in an Obsidian vault. */
  vault: z.object({ strictLineBreaks: z.boolean() }).optional(),
  /** True if the folder could be read but no longer had this file. */
  isMissing: z.boolean().optional(),
})
/** A line of `notebook-files.jsonl`. */
export type NotebookFile = z.infer<typeof copy>
export const isNotebookFile = (value: unknown): value is NotebookFile =>
  copy.safeParse(value).success

const anchor = z.object({
  ...stamp,
  section: id,
  keys: z.record(z.string(), z.array(z.string()).readonly()),
})
/** A line of `notebook-anchors.jsonl`, with the hashes by which a section is recognized. */
export type NotebookAnchor = z.infer<typeof anchor>
export const isNotebookAnchor = (value: unknown): value is NotebookAnchor =>
  anchor.safeParse(value).success

const page = z.object({
  name,
  /** Each file has one page, or several if it is long. `section` is the first one of the page. */
  pages: z.array(z.object({ path: name, part: z.int(), section: id })),
  page: z.int(),
  /** The section at which the page opens. */
  section: id,
  sections: z.array(
    z.object({
      id,
      heading: z.string(),
      level: z.int(),
      markdown: z.string(),
      /** The HTML is untrusted, so a window must rebuild it from the elements that it allows. */
      html: z.string(),
      headingHtml: z.string(),
      lab: z.string().nullable(),
      choice,
    }),
  ),
  /** True if the original cannot be read, so that the text is the stored copy. */
  isCopy: z.boolean(),
  /** The files that are gone from the folder, and whose copies remain. */
  deletedFiles: z.array(name),
  warnings: z.array(z.string()),
})
export type NotebookPage = z.infer<typeof page>

export const notebookMethods = {
  listNotebooks: {
    params: z.strictObject({}),
    result: z.object({
      notebooks: z.array(z.object({ id, name })),
      keptCopies: z.array(z.object({ id, name })),
    }),
    says: 'Lists the files and folders of notes that the user has opened, and the removed ones whose copies were kept.',
  },
  addNotebook: {
    params: z.strictObject({
      source: z.union([
        z.strictObject({ grant: id }),
        z.strictObject({
          name,
          files: z.array(z.strictObject({ path: name, bytes: bytesSchema })),
        }),
      ]),
      /** The answer to `question`: the notebook to replace, or null to keep both. */
      replaces: id.nullable().optional(),
    }),
    result: z.object({
      id,
      /** Set if the notes are part of a folder that is already open. */
      section: id.optional(),
      /** Set if nothing was added, because the notes may be a new version of the notebook `id`. */
      question: z.object({ name, earlier: name, grant: id.optional() }).optional(),
    }),
    says: 'Copies the notes that the user chose or dropped in the desktop window, or uploaded in a browser. After a `question`, repeat the call with `replaces` and the new grant.',
  },
  openNotebook: {
    params: z.strictObject({ notebook: id, section: id.optional() }),
    result: page,
    says: 'Reloads the changed files of a notebook, and returns the page of a section or of the last position.',
  },
  saveNotebookRecord: {
    params: z.strictObject({ record }),
    result: z.object({}),
    says: 'Saves a position or a pairing, or removes a notebook from Study or restores it.',
  },
  listOnlyCopies: {
    params: z.strictObject({ notebook: id }),
    result: z.object({ files: z.array(name) }),
    says: 'Lists the files of a notebook whose originals cannot be read.',
  },
  deleteNotebookCopies: {
    params: z.strictObject({ notebook: id, files: z.array(name).optional() }),
    result: z.object({}),
    says: 'Deletes the copies of these files, also from backups. Without `files`, it deletes the whole notebook if that is still removed.',
  },
  readNotebookImage: {
    params: z.strictObject({ notebook: id, file: name, source: name }),
    result: z.object({ url: z.string().nullable() }),
    says: 'Returns an image of a note as a data URL, or null unless it is in the notebook’s folder.',
  },
  findPairedNote: {
    params: z.strictObject({
      lab: labIdSchema,
      heading: z.string().max(2_000),
      markdown: z.string().max(10_000),
    }),
    result: z.object({ note: createUnvalidatedSchema<CourseNote>().nullable() }),
    says: 'Returns the course note of a lab that best fits a section of the user’s notes.',
  },
}
