/** The explanation of a failed requirement. An import can supply it, so it has a schema. */
import { z } from 'zod'
import type { Story } from '../../model/protocol/story-types.ts'
import type { BoardPlace } from '../whiteboard/board-types.ts'

const text = z.string()
const texts = z.array(text)
const events = z.array(z.int())

const row = z.object({
  ...{ kind: text, label: text, detail: text, result: text, path: texts, commits: texts },
  ...{ event: z.int(), atMs: z.number(), activity: z.int() },
  notes: z.array(z.object({ kind: text, value: text })),
  location: z.object({ file: text, line: z.int() }).nullable(),
})
const points = z.array(z.object({ atMs: z.number() }))
const story = z.object({
  ...{ message: text, subject: text, machines: texts, names: texts, values: texts },
  ...{ evidence: events, faults: events },
  rows: z.array(row),
  curve: z.object({ of: text, unit: text, points }).nullable(),
})

const place = z.discriminatedUnion('type', [
  z.object({ type: z.literal('machine'), machine: z.object({ kind: text, name: text }) }),
  z.object({ type: z.literal('shardKey'), service: text }),
  z.object({ type: z.literal('table'), table: text, columns: texts.optional() }),
  z.object({ type: z.literal('choice'), choice: text }),
  z.object({ type: z.literal('step'), step: text }),
  z.object({ type: z.literal('hop'), route: text, index: z.int() }),
])

const withShape = <Value>(shape: z.ZodType) =>
  z.custom<Value>((value) => shape.safeParse(value).success)

/** A fact about one row of a story. `other` is the event of a row that it refers to. */
const finding = z.object({
  kind: z.enum([
    'readsEarly',
    'secondRow',
    'otherShard',
    'sameRow',
    'sameMessage',
    'insertsNothing',
    'changesNothing',
    'fails',
    'failsAgain',
    'neverStarts',
    'interrupted',
    'unsent',
    'skips',
    'fills',
    'cached',
    'cachedFor',
    'noSubscriber',
    'replica',
    'unavailable',
    'cannotStart',
    'publishedAfter',
    'deliveredAfter',
    'handledFor',
    'slowest',
    'occupies',
    'waits',
  ]),
  event: z.int(),
  other: z.int().optional(),
  /** A table, a step, a key, a machine, or a formatted amount. */
  name: text,
})
export type Finding = z.infer<typeof finding>

export const designFailureSchema = z.object({
  /** The ID of the requirement that the story is about. */
  requirement: text,
  story: withShape<Story>(story),
  /** The API method with which the story starts. */
  operation: text.optional(),
  /** The decisions that the story passed through. For a design in code, they are machines. */
  places: z.array(withShape<BoardPlace>(place)).default([]),
  /** Whether those decisions themselves produced the findings. */
  isConclusive: z.boolean().default(false),
  /** Present if a saturated machine delayed the work that the story is about. */
  isOverload: z.boolean().optional(),
  findings: z.array(finding).default([]),
})
export type DesignFailure = z.infer<typeof designFailureSchema>
