/** The window's one client, given once at the start. */
import type { Client } from '../../app/contract/client.ts'
import { OrreryError } from '../../app/contract/errors.ts'
import { createStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'

let current: Client | null = null

/** Gives the panes their client; the window's start does this, and the tests' pages. */
export function giveClient(client: Client): void {
  current = client
}

/** The client. Throws before the window has started. */
export function client(): Client {
  if (!current) throw new Error('the window has no client yet')
  return current
}

/** A sentence at the foot of the window. */
export interface Notice {
  readonly message: string
  readonly detail: string
  /**
   * True: something went wrong, and no other notice takes its place before it is closed. False: it
   * goes once it can be read, also with a button, for which it would otherwise wait a while.
   */
  readonly stays?: boolean
  /** A button beside it, e.g. Undo. */
  readonly action?: { readonly label: string; readonly run: () => void }
  /** What it is about, for {@link hush}. */
  readonly topic?: string
}
/** What the window has to say beside its panes, the last at the end. */
export const noticeStore = createStore<{ notices: readonly Notice[] }>({ notices: [] })

/** More would cover the panes. */
const mostNotices = 3

/** Says something to the reader. */
export function tell(message: string, more: Partial<Omit<Notice, 'message'>> = {}): void {
  noticeStore.set(({ notices }) => {
    const left = notices.filter((one) => one.stays === true && one.message !== message)
    return { notices: [...left, { message, detail: '', ...more }].slice(-mostNotices) }
  })
}

/** Tells the reader of a call that failed. */
export function tellFailure(error: unknown, topic = ''): void {
  const told = { stays: true, topic }
  if (error instanceof OrreryError) tell(error.message, { detail: error.detail, ...told })
  else tell(t('store.somethingInOrreryItself'), { detail: String(error), ...told })
}

/** Takes a notice away. */
export function closeNotice(notice: Notice): void {
  noticeStore.set(({ notices }) => ({ notices: notices.filter((one) => one !== notice) }))
}

/** Takes away what was said about something that is over. */
export function hush(topic: string): void {
  noticeStore.set(({ notices }) => ({ notices: notices.filter((one) => one.topic !== topic) }))
}
