import { z } from 'zod'
import {
  editBaseHashSchema,
  faultListSchema,
  jsonSchema,
  runRequestFields,
} from '../model/protocol/input-schemas.ts'
import { workspaceIdSchema } from './workspace-schema.ts'

const theme = z.enum(['dark', 'light', 'system'])
/** A value of 1 means 100%. */
const zoom = z.number().min(0.5).max(3)

const { variant, scenario, seed, knobs } = runRequestFields
const savedRunSettings = z.object({
  variant,
  scenario,
  seed,
  knobs,
  faults: faultListSchema,
  withoutScenarioFaults: z.boolean(),
})
export type SavedRunSettings = z.infer<typeof savedRunSettings>

/** The state in which the user left a lab. It contains no code. */
const lastLabState = z.object({
  /** The exercise whose answer was open. */
  exercise: z.string().nullable(),
  /** The active workspace. Releases before 0.8.0 stored only `exercise`. */
  workspace: workspaceIdSchema.optional(),
  /** The settings of the next run. */
  next: savedRunSettings,
  /** The displayed run and the row of the playhead. */
  run: z
    .object({
      settings: savedRunSettings,
      requestHash: z.string(),
      fingerprint: z.string(),
      row: z.int().nonnegative(),
    })
    .optional(),
})
export type LastLabState = z.infer<typeof lastLabState>
/** The value of the preference `lastRuns`, by lab ID. */
export const lastRunsSchema = z.record(z.string(), lastLabState)

/** Unknown keys in the preferences file are preserved. */
export const preferencesSchema = z
  .object({
    theme: theme.optional(),
    zoom: zoom.optional(),
    lastLab: z.string().optional(),
    layout: jsonSchema.optional(),
  })
  .catchall(jsonSchema)
export type Preferences = z.infer<typeof preferencesSchema>

/** Changes one value, such as `['positions', 'retry']`. Null removes it. */
const entryChange = z.strictObject({
  path: z.array(z.string()).min(1).max(3),
  value: jsonSchema,
  /** For a text that the user typed, the version that the edit started from. */
  baseHash: editBaseHashSchema,
  /** For a list, the items that it had. Only the difference is applied to the stored list. */
  baseItems: z.array(z.string()).optional(),
})
export type PreferenceEntryChange = z.infer<typeof entryChange>

export const preferenceMethods = {
  readPreferences: {
    params: z.strictObject({}),
    result: preferencesSchema,
    says: 'Returns the user’s preferences, such as the theme, zoom, layout, and last lab.',
  },
  savePreferences: {
    params: z
      .object({
        theme: theme.nullish(),
        zoom: zoom.nullish(),
        lastLab: z.string().nullish(),
        layout: jsonSchema.optional(),
        changedEntries: z.array(entryChange).optional(),
      })
      .catchall(jsonSchema),
    result: preferencesSchema,
    says: 'Merges the given keys into the preferences and returns the result. Null clears a key. Use `changedEntries` for a map or a list, so that the entries of other windows stay.',
  },
}
