/** What callers may send: names that are safe as paths, knobs, seeds and faults, all checked. */
import { z } from 'zod'
import type { Fault, When } from '../sdk/orrery.d.ts'

/** A lab's id, which is the name of its folder. */
export const labId = z.string().regex(/^[a-z0-9](?:[a-z0-9-]{0,62}[a-z0-9])?$/)
/** A variant's id: `pattern`, or the name of its folder. */
export const variantId = labId
/** An exercise's id, as its lab names it. */
export const exerciseId = z.string().min(1).max(100)
/** Stages of {@link LabProgress}, lowest first. */
export const progress = z.enum(['new', 'opened', 'run', 'passed'])
/** How far a reader has come with a lab. */
export type LabProgress = z.infer<typeof progress>
/**
 * A service's file: `order.ts`, `order@v2.ts`. No folder, no leading dot, no name that is a device
 * on Windows.
 */
export const fileName = z
  .string()
  .regex(/^(?!(?:con|prn|aux|nul|com\d|lpt\d)[.@])[a-z0-9][a-z0-9_-]{0,62}(?:@[a-z0-9_-]+)?\.ts$/i)
/** A source file as edited; 512 kB is fifty times the longest a lab ships. */
export const sourceText = z.string().max(512 << 10)
/** A version of a text file, as `hashText` computes it. */
export const textHash = z.string().regex(/^[0-9a-f]{16}$/)
/** The version that an edit started from; null if the file did not exist. */
export const baseHash = textHash.nullable().optional()
/** A number as a run is seeded with: a whole number from 0 to 2⁵³ − 1. */
export const seed = z.int().nonnegative()
/** Knob id → value. */
export const knobs = z.record(z.string().max(100), z.union([z.number(), z.string().max(200)]))

const name = z.string().min(1).max(100)
const ms = z.number().nonnegative()
const nth = z.int().positive()
const side = z.enum(['before', 'after'])
const when: z.ZodType<When, When> = z.union([
  z.strictObject({ atMs: ms }),
  z.strictObject({ event: nth }),
  z.strictObject({ side, point: name, nth }),
  z.strictObject({ side, call: nth }),
])
/** A fault, as {@link Fault} declares it. */
export const fault: z.ZodType<Fault, Fault> = z
  .discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('crash'),
      target: name,
      when,
      restartAfterMs: z.optional(ms),
      losesDisk: z.optional(z.boolean()),
    }),
    z.strictObject({ kind: z.literal('restart'), target: name, atMs: ms }),
    z.strictObject({
      kind: z.literal('start'),
      service: name,
      atMs: ms,
      version: z.optional(name),
      place: z.optional(name),
    }),
    z.strictObject({
      kind: z.literal('stop'),
      target: name,
      atMs: ms,
      drainMs: z.optional(ms),
    }),
    z.strictObject({ kind: z.literal('pause'), target: name, fromMs: ms, untilMs: ms }),
    z.strictObject({
      kind: z.literal('slow'),
      target: name,
      factor: z.number().positive(),
      fromMs: ms,
      untilMs: ms,
    }),
    z.strictObject({ kind: z.literal('partition'), a: name, b: name, fromMs: ms, untilMs: ms }),
    z.strictObject({ kind: z.enum(['drop', 'duplicate', 'deliver']), from: name, to: name, nth }),
    z.strictObject({ kind: z.literal('delay'), from: name, to: name, nth, byMs: ms }),
    z.strictObject({
      kind: z.literal('overtake'),
      to: name,
      nth,
      by: nth,
      withinMs: z.optional(ms),
    }),
  ])
  .meta({ title: 'Fault' })

/** Which run, or which to search around: fields of whatever starts one. */
export const whichRun = {
  lab: labId,
  /** A shipped variant, or `mine`: the reader's files over those of `base`. */
  variant: variantId,
  /** What `mine` lies over. Default `pattern`. */
  base: variantId.optional(),
  scenario: name,
  seed,
  knobs,
  /** Besides the scenario's; of a search, in every schedule. */
  faults: z.array(fault).max(1_000).readonly(),
  /** Leave the scenario's own faults out. */
  withoutScenarioFaults: z.boolean().optional(),
  /** Files laid over everything else, saved or not. */
  code: z.record(fileName, sourceText).optional(),
  /** The same for `lab.ts` and its like, in a lab of the reader's own. */
  definition: z.record(fileName, sourceText).optional(),
}

/** Anything JSON can say. */
export type Json = null | boolean | number | string | Json[] | { [key: string]: Json }
/** {@link Json}, checked. */
export const json: z.ZodType<Json, Json> = z.json()

/**
 * A value that is only looked at, not walked: what our own code made and may hold a million rows.
 * `name` is its type's, for the reference.
 */
export function trusted<T>(name: string): z.ZodType<T, T> {
  return z.custom<T>((value) => typeof value === 'object' && value !== null).meta({ title: name })
}

/** An object with a name, for the reference. */
export function titled<S extends z.core.$ZodLooseShape>(name: string, fields: S): z.ZodObject<S> {
  return z.object(fields).meta({ title: name })
}
