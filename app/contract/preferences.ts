import { z } from 'zod'
import { json } from '../protocol/schemas.ts'

const theme = z.enum(['dark', 'light', 'system'])
/** A value of 1 means 100%. */
const zoom = z.number().min(0.5).max(3)
/** Unknown keys in the preferences file are preserved. */
export const preferences = z
  .object({
    theme: theme.optional(),
    zoom: zoom.optional(),
    lastLab: z.string().optional(),
    layout: json.optional(),
  })
  .catchall(json)
  .meta({ title: 'Preferences' })
export type Preferences = z.infer<typeof preferences>

export const preferenceMethods = {
  readPreferences: {
    params: z.strictObject({}),
    result: preferences,
    says: 'Returns the user’s preferences, such as the theme, zoom, layout, and last lab.',
  },
  savePreferences: {
    params: z
      .object({
        theme: theme.nullish(),
        zoom: zoom.nullish(),
        lastLab: z.string().nullish(),
        layout: json.optional(),
      })
      .catchall(json),
    result: preferences,
    says: 'Merges the given keys into the preferences and returns the result. Null clears a key.',
  },
}
