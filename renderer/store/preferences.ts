/** What the window remembers between starts; kept by main as one JSON object. */
import type { Params } from '../../app/contract/api.ts'
import { createStore, useStore } from '../create-store.ts'
import { client, tellFailure } from './client.ts'
import { isSketch, type Sketch } from './timeline-thumbnail.ts'

/** Colours: dark, light, or whatever the system says. */
export type Theme = 'dark' | 'light' | 'system'

/** Where the reader was last. */
export interface LastPlace {
  lab: string
  /** Number of the moment that was read in its lesson. */
  moment: number
  /** How that begins; may be empty. */
  words: string
  /** `1.204 s`, where the stage stood; may be empty. */
  instant: string
  /** A link that leads there. */
  address: string
  /** How many moments its lesson has. */
  moments?: number
  /** The timeline as it was seen there. */
  sketch?: Sketch
}

/** Preferences with every key there. */
export interface Preferences {
  theme: Theme
  density: 'normal' | 'compact'
  /** BCP 47 tag of a language that was chosen; null: the system's. */
  language: string | null
  /** Single keys act outside of text fields; WCAG asks that they can be switched off. */
  singleKeys: boolean
  /** The editor goes to the line of the shown event. */
  follow: boolean
  /** `<split>.<pane>` → px. */
  sizes: Readonly<Record<string, number>>
  tourDone: boolean
  lastLab: string | null
  lastPlace: LastPlace | null
  /** Course by whose sections the labs are listed; null: by chapter. */
  course: string | null
  /** Cards asked in a day, new ones included. */
  cardsADay: number
}

/** What a first start has. */
export const defaultPreferences: Preferences = {
  theme: 'system',
  density: 'normal',
  language: null,
  singleKeys: true,
  follow: true,
  sizes: {},
  tourDone: false,
  lastLab: null,
  lastPlace: null,
  course: null,
  cardsADay: 20,
}

/** The preferences. Change them by {@link prefer}, which also keeps them. */
export const preferencesStore = createStore<Preferences>(defaultPreferences)

/** One preference, drawn again when it changes. */
export function usePreference<Key extends keyof Preferences>(key: Key): Preferences[Key] {
  return useStore(preferencesStore, (state) => state[key])
}

/** Takes what has the right shape from what was kept; a stranger's JSON must not break a start. */
export function preferencesFrom(kept: Params<'savePreferences'>): Preferences {
  const { layout } = kept
  const map = isRecord(layout) ? layout : {}
  const sizes: Record<string, number> = {}
  for (const [key, value] of Object.entries(isRecord(map.sizes) ? map.sizes : {})) {
    if (typeof value === 'number' && Number.isFinite(value) && value >= 0) sizes[key] = value
  }
  return {
    theme: kept.theme ?? defaultPreferences.theme,
    density: kept.density === 'compact' ? 'compact' : 'normal',
    language: typeof kept.language === 'string' ? kept.language : null,
    singleKeys: kept.singleKeys !== false,
    follow: kept.follow !== false,
    sizes,
    tourDone: kept.tourDone === true,
    lastLab: kept.lastLab ?? null,
    lastPlace: placeFrom(kept.lastPlace),
    course: typeof kept.course === 'string' ? kept.course : null,
    cardsADay: isCount(kept.cardsADay) ? kept.cardsADay : defaultPreferences.cardsADay,
  }
}

/** Preferences in the form they are kept in. */
export function keptFrom(preferences: Partial<Preferences>): Params<'savePreferences'> {
  const { sizes, lastPlace, ...others } = preferences
  return {
    ...others,
    ...(sizes && { layout: { sizes: { ...sizes } } }),
    ...(lastPlace === undefined ? {} : { lastPlace: lastPlace && { ...lastPlace } }),
  }
}

const isCount = (value: unknown): value is number => Number.isInteger(value) && Number(value) >= 0

function placeFrom(kept: unknown): LastPlace | null {
  if (!isRecord(kept)) return null
  const { lab, moment, words, instant, address, moments, sketch } = kept
  if (!isText(lab) || !isText(words) || !isText(instant) || !isText(address)) return null
  const more = { ...(isCount(moments) && { moments }), ...(isSketch(sketch) && { sketch }) }
  return isCount(moment) ? { lab, moment, words, instant, address, ...more } : null
}

const isText = (value: unknown): value is string => typeof value === 'string'

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

const saveAfterMs = 300
let timer: ReturnType<typeof setTimeout> | undefined
/** Of the others the file may hold what only a newer Orrery understands. */
let unsaved: Partial<Preferences> = {}

/** Changes preferences and keeps them a moment later, many changes at once. */
export function prefer(change: Partial<Preferences>): void {
  preferencesStore.set(change)
  unsaved = { ...unsaved, ...change }
  clearTimeout(timer)
  timer = setTimeout(() => {
    const sent = unsaved
    unsaved = {}
    client()
      .savePreferences(keptFrom(sent))
      .catch((error: unknown) => {
        unsaved = { ...sent, ...unsaved }
        tellFailure(error)
      })
  }, saveAfterMs)
}

/** Reads what was kept. */
export async function loadPreferences(): Promise<void> {
  preferencesStore.set(preferencesFrom(await client().readPreferences()))
}
