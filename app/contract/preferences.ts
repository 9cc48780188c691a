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
    says: 'What the window remembers: theme, zoom, layout, last lab.',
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
    says: 'Lays the given keys over the preferences and answers them all; null clears a key.',
  },
}
