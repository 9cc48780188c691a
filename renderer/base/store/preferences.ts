/** Preferences that persist between launches. The main process stores them as one JSON object. */

import {
  type StarterLanguage,
  starterLanguages,
} from '../../../app/content/starters/starter-types.ts'
import type { ApiParams } from '../../../app/contract/api.ts'
import { hashVersion } from '../../../app/contract/compared-texts.ts'
import type { LastLabState, PreferenceEntryChange } from '../../../app/contract/preferences.ts'
import { createStore, useStore } from '../../create-store.ts'
import { readAfterChanges } from './held-saves.ts'
import { type LabLayoutId, labLayoutIds } from './lab-layout.ts'
import { reuseEqualValues } from './reuse-equal-values.ts'
import { getRpcClient, showError } from './rpc-client-and-notices.ts'
import { SaveTimer } from './save-timer.ts'
import { watchSavedWork } from './watch-saved-work.ts'

export type ColorTheme = 'dark' | 'light' | 'system'

/** Where the user left a lab. Every field is present, because an import merges them one by one. */
export type LabPosition = {
  layout: LabLayoutId | null
  /** The index of the moment in the lesson. */
  moment: number
  /** The heading above that moment. May be empty. */
  section: string
  /** The exercise that Solve showed last. May be empty. */
  exercise: string
  atMs: number
}

export const startOfLab: LabPosition = {
  layout: null,
  moment: 0,
  section: '',
  exercise: '',
  atMs: 0,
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
  isSdkNoteDismissed: boolean
  /** The language for the exercises that offer a choice, or null for TypeScript. */
  programLanguage: StarterLanguage | null
  lastLab: string | null
  positions: Readonly<Record<string, LabPosition>>
  /** The state in which the user left each lab, by lab ID. */
  lastRuns: Readonly<Record<string, LastLabState>>
  /** The chosen study path, which is the ID of a course or `interview`. */
  course: string | null
  /** The labs that are marked, by ID, and the sections that were read, as `lab/section`. */
  workedThrough: Readonly<Record<string, boolean>>
  /** The daily limit of cards, including new ones. */
  cardsADay: number
  /** When a step of the path was postponed or a chapter's practice was skipped, by its key. */
  postponed: Readonly<Record<string, number>>
  /** The hash of the code with which the learner last solved an experiment, by its section. */
  solvedExperiments: Readonly<Record<string, string>>
  /** What the learner expected from an experiment, by its section. */
  guesses: Readonly<Record<string, string>>
  /** The text in the SQL console, by `<lab> <scope>`. */
  queryTexts: Readonly<Record<string, string>>
  /** Previous SQL queries, newest first. */
  queryHistory: readonly string[]
  /** The number of hints that the learner has opened, by incident. */
  openedHints: Readonly<Record<string, number>>
  /** A local date such as `2026-05-04`. */
  interviewDate: string | null
  /** Moves the basic steps of the interview path to its end. */
  skipsBasics: boolean
  /** The IDs of the challenges that the learner expects, in the order in which they were chosen. */
  expectedQuestions: readonly string[]
  /** The day of the last daily plan, and the keys of the steps that were done before it. */
  studyDay: { endMs: number; doneEarlier: readonly string[] } | null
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
  isSdkNoteDismissed: false,
  programLanguage: null,
  lastLab: null,
  positions: {},
  lastRuns: {},
  course: null,
  workedThrough: {},
  cardsADay: 20,
  postponed: {},
  solvedExperiments: {},
  guesses: {},
  queryTexts: {},
  queryHistory: [],
  openedHints: {},
  interviewDate: null,
  skipsBasics: false,
  expectedQuestions: [],
  studyDay: null,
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
  const queries = isRecord(stored.queries) ? stored.queries : {}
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
    isSdkNoteDismissed: stored.isSdkNoteDismissed === true,
    programLanguage: starterLanguages.find((it) => it === stored.programLanguage) ?? null,
    lastLab: stored.lastLab ?? null,
    positions: parsePositions(stored.positions, stored.lastPlace),
    // The main process omits this key unless it is valid.
    lastRuns: (stored.lastRuns ?? {}) as unknown as Preferences['lastRuns'],
    course: typeof stored.course === 'string' ? stored.course : null,
    workedThrough,
    cardsADay: isCount(stored.cardsADay) ? stored.cardsADay : defaultPreferences.cardsADay,
    postponed: Object.fromEntries(
      listEntries(stored.postponed).map(([key, atMs]) => [key, isCount(atMs) ? atMs : 0]),
    ),
    solvedExperiments: Object.fromEntries(
      listEntries(stored.solvedExperiments).map(([id, hash]) => [id, isText(hash) ? hash : '']),
    ),
    guesses: parseTexts(stored.guesses),
    queryTexts: parseTexts(queries.texts),
    queryHistory: parseList(queries.history),
    openedHints: Object.fromEntries(
      listEntries(stored.openedHints).map(([id, count]) => [id, isCount(count) ? count : 0]),
    ),
    interviewDate: isText(stored.interviewDate) ? stored.interviewDate : null,
    skipsBasics: stored.skipsBasics === true,
    expectedQuestions: parseList(stored.expectedQuestions),
    studyDay: parseStudyDay(stored.studyDay),
  }
}

type Json = PreferenceEntryChange['value']

/** Where each map is stored. */
const mapPaths = {
  sizes: ['layout', 'sizes'],
  positions: ['positions'],
  lastRuns: ['lastRuns'],
  postponed: ['postponed'],
  solvedExperiments: ['solvedExperiments'],
  openedHints: ['openedHints'],
} as const

/** Where each map of typed texts is stored. A conflict keeps both versions of such a text. */
const textMapPaths = { guesses: ['guesses'], queryTexts: ['queries', 'texts'] } as const

/** Where each list is stored. */
const listPaths = {
  expectedQuestions: ['expectedQuestions'],
  queryHistory: ['queries', 'history'],
} as const

/** Returns the changed entries of a map. A removed entry has the value null. */
function listChangedEntries(before: object, after: object): [string, Json][] {
  const [old, current] = [new Map(Object.entries(before)), new Map(Object.entries(after))]
  return [...new Set([...old.keys(), ...current.keys()])]
    .filter((key) => old.get(key) !== current.get(key))
    .map((key) => [key, JSON.parse(JSON.stringify(current.get(key) ?? null))])
}

/** Describes only what differs, so that saving it keeps what another window has changed. */
export function describeChanges(
  before: Preferences,
  change: Partial<Preferences>,
): ApiParams<'savePreferences'> {
  const values: Record<string, Json> = {}
  const changedEntries: PreferenceEntryChange[] = []
  for (const [name, value] of Object.entries(change)) {
    if (name === 'workedThrough') {
      for (const [key, mark] of listChangedEntries(before[name], value as object))
        values[workedThroughPrefix + key] = mark
    } else if (name in mapPaths) {
      const map = name as keyof typeof mapPaths
      for (const [key, entry] of listChangedEntries(before[map], value as object))
        changedEntries.push({ path: [...mapPaths[map], key], value: entry })
    } else if (name in textMapPaths) {
      const map = name as keyof typeof textMapPaths
      for (const [key, text] of listChangedEntries(before[map], value as object)) {
        const baseHash = hashVersion(before[map][key])
        changedEntries.push({ path: [...textMapPaths[map], key], value: text, baseHash })
      }
    } else if (name in listPaths) {
      const list = name as keyof typeof listPaths
      const baseItems = [...before[list]]
      changedEntries.push({ path: [...listPaths[list]], value: value as Json, baseItems })
    } else values[name] = value as Json
  }
  return { ...values, changedEntries }
}

const isCount = (value: unknown): value is number => Number.isInteger(value) && Number(value) >= 0

const listEntries = (value: unknown): [string, unknown][] =>
  Object.entries(isRecord(value) ? value : {})

const parseTexts = (stored: unknown): Record<string, string> =>
  Object.fromEntries(
    listEntries(stored).flatMap(([key, text]) => (isText(text) ? [[key, text]] : [])),
  )

const parseList = (stored: unknown): string[] =>
  Array.isArray(stored) ? [...new Set(stored.filter(isText))] : []

/** Earlier releases stored only the position in the last lab, as `lastPlace`. */
function parsePositions(stored: unknown, lastPlace: unknown): Preferences['positions'] {
  const entries = listEntries(stored)
  if (isRecord(lastPlace) && isText(lastPlace.lab)) entries.unshift([lastPlace.lab, lastPlace])
  return Object.fromEntries(entries.map(([lab, value]) => [lab, parsePosition(value)]))
}

function parsePosition(stored: unknown): LabPosition {
  if (!isRecord(stored)) return startOfLab
  const { layout, moment, section, exercise, atMs } = stored
  return {
    layout: labLayoutIds.find((id) => id === layout) ?? null,
    moment: isCount(moment) ? moment : 0,
    section: isText(section) ? section : '',
    exercise: isText(exercise) ? exercise : '',
    atMs: isCount(atMs) ? atMs : 0,
  }
}

function parseStudyDay(stored: unknown): Preferences['studyDay'] {
  if (!isRecord(stored) || !isCount(stored.endMs) || !Array.isArray(stored.doneEarlier)) return null
  return { endMs: stored.endMs, doneEarlier: stored.doneEarlier.filter(isText) }
}

const isText = (value: unknown): value is string => typeof value === 'string'

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

const saveTimer = new SaveTimer(flushPreferences)
/** The preferences before the first unsaved change. */
let saved = defaultPreferences
let unsaved: Partial<Preferences> = {}

/** Updates preferences immediately and saves them in a batch after a short delay. */
export function updatePreferences(change: Partial<Preferences>): void {
  if (Object.keys(unsaved).length === 0) saved = preferencesStore.get()
  unsaved = { ...unsaved, ...change }
  preferencesStore.set(change)
  saveTimer.start()
}

/** Sends the unsaved changes. */
export function flushPreferences(): void {
  saveTimer.cancel()
  if (Object.keys(unsaved).length === 0) return
  const changes = describeChanges(saved, unsaved)
  unsaved = {}
  getRpcClient().savePreferences(changes).catch(showError)
}

/** Loads the preferences, and follows the changes of other windows from then on. */
export async function loadPreferences(): Promise<void> {
  watchSavedWork({ kind: 'preferences', reload: reloadPreferences })
  preferencesStore.set(parseStoredPreferences(await getRpcClient().readPreferences()))
}

function reloadPreferences(): Promise<void> {
  const read = async () => {
    const stored = await getRpcClient().readPreferences()
    // If this sends a change, the preferences are read again.
    flushPreferences()
    return parseStoredPreferences(stored)
  }
  return readAfterChanges('preferences', read, (stored) =>
    preferencesStore.set((shown) => {
      // Each window keeps its own layout and its own place in each lab.
      const { sizes, positions, lastRuns, lastLab } = shown
      return reuseEqualValues(shown, { ...stored, sizes, positions, lastRuns, lastLab, ...unsaved })
    }),
  )
}
