import { z } from 'zod'
import { jsonSchema } from '../protocol/input-schemas.ts'

const theme = z.enum(['dark', 'light', 'system'])
/** A value of 1 means 100%. */
const zoom = z.number().min(0.5).max(3)
/** Unknown keys in the preferences file are preserved. */
export const preferencesSchema = z
  .object({
    theme: theme.optional(),
    zoom: zoom.optional(),
    lastLab: z.string().optional(),
    layout: jsonSchema.optional(),
  })
  .catchall(jsonSchema)
  .meta({ title: 'Preferences' })
export type Preferences = z.infer<typeof preferencesSchema>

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
      })
      .catchall(jsonSchema),
    result: preferencesSchema,
    says: 'Merges the given keys into the preferences and returns the result. Null clears a key.',
  },
}
