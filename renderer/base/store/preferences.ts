/** Preferences that persist between launches. The main process stores them as one JSON object. */
import type { ApiParams } from '../../../app/contract/api.ts'
import type { LastLabState } from '../../../app/contract/preferences.ts'
import { createStore, useStore } from '../../create-store.ts'
import { getRpcClient, showError } from './rpc-client-and-notices.ts'

export type ColorTheme = 'dark' | 'light' | 'system'

/** The user's last reading position. */
export interface SavedReadingPosition {
  lab: string
  /** The index of the moment in the lesson. */
  moment: number
  /** The beginning of the moment's text. May be empty. */
  words: string
  /** The formatted time at the cursor, such as `1.204 s`. May be empty. */
  instant: string
  /** The URL hash that restores the position. */
  address: string
  /** The number of moments in the lesson. */
  moments?: number
}

export interface Preferences {
  theme: ColorTheme
  density: 'normal' | 'compact'
  /** The BCP 47 tag of the selected language, or null for the system language. */
  language: string | null
  /** Enables single-key shortcuts outside text fields. WCAG requires a way to turn them off. */
  singleKeys: boolean
  /** Makes the editor follow the line of the selected event. */
  follow: boolean
  /** Pane sizes in pixels, keyed by `<split>.<pane>`. */
  sizes: Readonly<Record<string, number>>
  /** Opens labs in Explore instead of Read. */
  opensInExplore: boolean
  /** Shows the lesson beside the panes of Explore. */
  lessonInExplore: boolean
  lastLab: string | null
  lastPlace: SavedReadingPosition | null
  /** The state in which the user left each lab, by lab ID. */
  lastRuns: Readonly<Record<string, LastLabState>>
  /** The chosen study path, which is the ID of a course or `interview`. */
  course: string | null
  /** The labs that are marked, by ID, and the sections that were read, as `lab/section`. */
  workedThrough: Readonly<Record<string, boolean>>
  /** The daily limit of cards, including new ones. */
  cardsADay: number
}

export const defaultPreferences: Preferences = {
  theme: 'system',
  density: 'normal',
  language: null,
  singleKeys: true,
  follow: true,
  sizes: {},
  opensInExplore: false,
  lessonInExplore: false,
  lastLab: null,
  lastPlace: null,
  lastRuns: {},
  course: null,
  workedThrough: {},
  cardsADay: 20,
}

/** Each lab's mark is stored as its own entry, so that windows and imports merge the marks. */
const workedThroughPrefix = 'workedThrough.'

/** Change this only through {@link updatePreferences}, which also saves the change. */
export const preferencesStore = createStore<Preferences>(defaultPreferences)

export function usePreference<Key extends keyof Preferences>(key: Key): Preferences[Key] {
  return useStore(preferencesStore, (state) => state[key])
}

/**
 * Parses stored preferences and ignores malformed values, so that a bad file cannot prevent
 * startup.
 */
export function parseStoredPreferences(stored: ApiParams<'savePreferences'>): Preferences {
  const { layout } = stored
  const map = isRecord(layout) ? layout : {}
  const sizes: Record<string, number> = {}
  for (const [key, value] of Object.entries(isRecord(map.sizes) ? map.sizes : {})) {
    if (typeof value === 'number' && Number.isFinite(value) && value >= 0) sizes[key] = value
  }
  const workedThrough: Record<string, boolean> = {}
  for (const [key, value] of Object.entries(stored)) {
    if (key.startsWith(workedThroughPrefix) && value === true)
      workedThrough[key.slice(workedThroughPrefix.length)] = true
  }
  return {
    theme: stored.theme ?? defaultPreferences.theme,
    density: stored.density === 'compact' ? 'compact' : 'normal',
    language: typeof stored.language === 'string' ? stored.language : null,
    singleKeys: stored.singleKeys !== false,
    follow: stored.follow !== false,
    sizes,
    opensInExplore: stored.opensInExplore === true,
    lessonInExplore: stored.lessonInExplore === true,
    lastLab: stored.lastLab ?? null,
    lastPlace: parseLastPosition(stored.lastPlace),
    // The main process omits this key unless it is valid.
    lastRuns: (stored.lastRuns ?? {}) as unknown as Preferences['lastRuns'],
    course: typeof stored.course === 'string' ? stored.course : null,
    workedThrough,
    cardsADay: isCount(stored.cardsADay) ? stored.cardsADay : defaultPreferences.cardsADay,
  }
}

/** Converts preferences to their stored format. */
export function serializePreferences(
  preferences: Partial<Preferences>,
): ApiParams<'savePreferences'> {
  const { sizes, lastPlace, lastRuns, workedThrough = {}, ...others } = preferences
  const marks = Object.entries(workedThrough).map(([lab, mark]) => [
    workedThroughPrefix + lab,
    mark,
  ])
  return {
    ...others,
    ...Object.fromEntries(marks),
    ...(lastRuns && { lastRuns: JSON.parse(JSON.stringify(lastRuns)) }),
    ...(sizes && { layout: { sizes: { ...sizes } } }),
    ...(lastPlace === undefined ? {} : { lastPlace: lastPlace && { ...lastPlace } }),
  }
}

const isCount = (value: unknown): value is number => Number.isInteger(value) && Number(value) >= 0

function parseLastPosition(stored: unknown): SavedReadingPosition | null {
  if (!isRecord(stored)) return null
  const { lab, moment, words, instant, address, moments } = stored
  if (!isText(lab) || !isText(words) || !isText(instant) || !isText(address)) return null
  const more = isCount(moments) && { moments }
  return isCount(moment) ? { lab, moment, words, instant, address, ...more } : null
}

const isText = (value: unknown): value is string => typeof value === 'string'

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

const saveAfterMs = 300
let timer: ReturnType<typeof setTimeout> | undefined
/**
 * Only changed keys are sent, because the others may hold values that only a newer version
 * understands.
 */
let unsaved: Partial<Preferences> = {}

/** Updates preferences immediately and saves them in a batch after a short delay. */
export function updatePreferences(change: Partial<Preferences>): void {
  preferencesStore.set(change)
  unsaved = { ...unsaved, ...change }
  clearTimeout(timer)
  timer = setTimeout(() => void flushPreferences(), saveAfterMs)
}

/** Sends the unsaved changes. */
export async function flushPreferences(): Promise<void> {
  clearTimeout(timer)
  const sent = unsaved
  if (Object.keys(sent).length === 0) return
  unsaved = {}
  try {
    await getRpcClient().savePreferences(serializePreferences(sent))
  } catch (error) {
    unsaved = { ...sent, ...unsaved }
    showError(error)
  }
}

export async function loadPreferences(): Promise<void> {
  preferencesStore.set(parseStoredPreferences(await getRpcClient().readPreferences()))
}
