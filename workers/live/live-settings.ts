/** Reads a lab's `live.json`, which `docs/reference/live.md` describes. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { readUserText } from '../../app/analysis/formats/decode-text.ts'
import { parseJsonFile } from '../../app/analysis/formats/json-mistakes.ts'
import { userInputSchema } from '../../app/model/protocol/input-schemas.ts'
import { getResourcePath } from '../content-paths.ts'

const stepSchema = z.strictObject({
  title: z.string(),
  text: z.string().optional(),
  input: z.strictObject(userInputSchema.shape).omit({ kind: true, atMs: true }).optional(),
  crash: z.string().optional(),
  restart: z.string().optional(),
  /** A regular expression that the output of the step's command matches. */
  expect: z.string().optional(),
})

const knobsSchema = z.record(z.string(), z.union([z.number(), z.string()])).default({})

const settingsSchema = z.strictObject({
  fixedDate: z.boolean().default(false),
  knobs: knobsSchema,
  checks: z.array(z.string()).default([]),
  programChecks: z.array(z.string()).default([]),
  programKnobs: knobsSchema,
  programConnectsFirst: z.boolean().default(false),
  views: z.array(z.string()).default([]),
  routes: z.array(z.string()).default([]),
  steps: z.array(stepSchema).default([]),
  /** The service whose address also serves the storefront. */
  storefront: z.string().optional(),
  /** The lab's secret, with which Orrery signs the storefront's login. */
  tokenSecret: z.string().optional(),
})

export type LiveSettings = z.infer<typeof settingsSchema> & {
  /** The texts of the storefront's files by their URL paths. */
  readonly pageFiles: ReadonlyMap<string, string>
}

export class LiveStartError extends Error {}

const readJson = (file: string): unknown =>
  parseJsonFile('The file', readUserText('The file', readFileSync(file)))

/** A lab without a folder or without the file gets the defaults. */
export function readLiveSettings(labsFolder: string, labFolder: string | undefined): LiveSettings {
  const file = labFolder && path.join(labFolder, 'live.json')
  let settings: z.infer<typeof settingsSchema>
  try {
    settings = settingsSchema.parse(file && existsSync(file) ? readJson(file) : {})
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message
    throw new LiveStartError(`${file} is invalid. Correct or delete it. ${reason}`)
  }
  const folder = getResourcePath(labsFolder, 'storefront')
  const names = settings.storefront === undefined ? [] : readdirSync(folder)
  const pageFiles = new Map(
    names.map((name) => [`/${name}`, readFileSync(path.join(folder, name), 'utf8')]),
  )
  return { ...settings, pageFiles }
}
