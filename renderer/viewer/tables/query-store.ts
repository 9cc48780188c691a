/** The query box: what is asked of whose tables, the answer, and of which event that is true. */
import type { SqlAnswer } from '../../../app/protocol/sql-query.ts'
import { createStore } from '../../create-store.ts'
import { client } from '../../store/client.ts'

/** The run's own tables, where a service's name may stand too. */
export const theRun = ''
/** Queries remembered. */
const mostRemembered = 30
const saveAfterMs = 500

/** State of the box. */
export interface Asking {
  /** The box is shown in place of the rows. */
  open: boolean
  /** A service, or {@link theRun}. */
  whose: string
  /** Of the run's own tables: all of them, also what comes after the shown event. */
  whole: boolean
  /** `<lab> <whose>` → query as written. */
  texts: Readonly<Record<string, string>>
  /** Newest first. */
  history: readonly string[]
  /** What was asked last, to be asked again when the clock stands elsewhere. */
  asked: Question | null
  waiting: boolean
  answer: SqlAnswer | null
  /** Why main could not be asked. */
  failure: string
}

/** The box. */
export const askingStore = createStore<Asking>({
  open: false,
  whose: theRun,
  whole: false,
  texts: {},
  history: [],
  asked: null,
  waiting: false,
  answer: null,
  failure: '',
})

interface Question {
  readonly lab: string
  readonly run: number
  readonly whose: string
  /** Null: the whole run. */
  readonly at: number | null
  readonly sql: string
}

/** What was asked, of what is shown now; null where the answer is of that already. */
export function askedAgain(asked: Question, shown: Omit<Question, 'sql'>): Question | null {
  const isAnswered = asked.run === shown.run && asked.at === shown.at
  return isAnswered ? null : { ...shown, sql: asked.sql }
}

let next: Question | null = null

/** Asks; of several asked meanwhile only the last is put. Resolves when nothing is left to ask. */
export async function ask(question: Question): Promise<void> {
  askingStore.set({ asked: question })
  next = question
  if (askingStore.get().waiting) return
  askingStore.set({ waiting: true })
  while (next !== null) {
    const { run, whose, at, sql } = next
    next = null
    const service = whose === theRun ? null : whose
    try {
      const answer = await client().queryTables({ run, service, at, sql })
      if (next === null) askingStore.set({ answer, failure: '' })
    } catch (error) {
      const failure = error instanceof Error ? error.message : String(error)
      if (next === null) askingStore.set({ answer: null, failure })
    }
  }
  askingStore.set({ waiting: false })
}

/** A query typed by the reader goes to the front of what is remembered. */
export function remember(sql: string): void {
  const text = sql.trim()
  if (text === '') return
  askingStore.set(({ history }) => ({
    history: [text, ...history.filter((one) => one !== text)].slice(0, mostRemembered),
  }))
  saveLater()
}

/** Keeps what is written, a moment later, among the preferences. */
export function write(key: string, text: string): void {
  askingStore.set(({ texts }) => ({ texts: { ...texts, [key]: text } }))
  saveLater()
}

let timer: ReturnType<typeof setTimeout> | undefined
function saveLater(): void {
  clearTimeout(timer)
  timer = setTimeout(() => {
    const { texts, history } = askingStore.get()
    const queries = { texts: { ...texts }, history: [...history] }
    // The window says by itself when main is lost; the next change tries again.
    client()
      .savePreferences({ queries })
      .catch(() => {})
  }, saveAfterMs)
}

/** Reads what was kept; a stranger's JSON leaves the box as it is. */
export function takeKept(kept: unknown): void {
  const { texts, history } = (kept ?? {}) as { texts?: unknown; history?: unknown }
  const isText = (one: unknown): one is string => typeof one === 'string'
  const entries = Object.entries(typeof texts === 'object' && texts !== null ? texts : {})
  askingStore.set({
    texts: Object.fromEntries(entries.filter(([, text]) => isText(text))),
    history: Array.isArray(history) ? history.filter(isText).slice(0, mostRemembered) : [],
  })
}

/** What the box says before anything was written in it. */
export function firstQuery(whose: string, tables: readonly string[]): string {
  if (whose === theRun) return 'select service, count(*)\nfrom messages\ngroup by service'
  return `select *\nfrom ${tables[0] ?? 'information_schema.tables'}`
}
