/** Holds the window's RPC client and its notices. */
import { TextEncodingError } from '../../../app/analysis/formats/decode-text.ts'
import type { ApiMethodName, ApiParams, ApiResult } from '../../../app/contract/api.ts'
import type { ApiClient } from '../../../app/contract/client.ts'
import { OrreryError } from '../../../app/contract/errors.ts'
import { findWritingMethod } from '../../../app/contract/writing-methods.ts'
import { createStore } from '../../create-store.ts'
import { t } from '../i18n/translate.ts'
import { isConnectionLost, sendChange } from './held-saves.ts'

type VersionedMethod = {
  [M in ApiMethodName]: string extends keyof ApiParams<M>
    ? never
    : 'baseHash' extends keyof ApiParams<M>
      ? M
      : never
}[ApiMethodName]

/** A window must name the version that it replaces wherever the contract accepts one. */
export type WindowClient = Omit<ApiClient, VersionedMethod> & {
  [M in VersionedMethod]: (
    params: ApiParams<M> & { baseHash: string | null },
  ) => Promise<ApiResult<M>>
}

let connected: ApiClient
let current: WindowClient | null = null

/** Called at startup, by a test page, and when the server has restarted. */
export function setRpcClient(client: ApiClient): void {
  connected = client
  current = new Proxy(client, {
    get: (_, name: ApiMethodName) => {
      const method = findWritingMethod(name)
      if (method?.rule !== 'change') return client[name]
      // A held change goes to the newest client.
      return (params: never) => sendChange<unknown>(method.kinds, () => connected[name](params))
    },
  })
}

/** Throws if the client has not been set. Its changes wait while the connection is lost. */
export function getRpcClient(): WindowClient {
  if (!current) throw new Error('the window has no client yet')
  return current
}

/** A message at the bottom of the window. */
export interface UserNotice {
  readonly message: string
  readonly detail: string
  /**
   * If true, the notice stays until it is closed, and other notices do not replace it. If false, it
   * uses the short timeout even if it has a button.
   */
  readonly isPersistent?: boolean
  /** A button next to the message, such as Undo. */
  readonly action?: { readonly label: string; readonly run: () => void }
  /** Groups notices for `dismissNoticesByTopic`. */
  readonly topic?: string
}
/** The visible notices, oldest first. */
export const noticeStore = createStore<{ notices: readonly UserNotice[] }>({ notices: [] })

/** More notices would cover the panes. */
const maxNotices = 3

export function showNotice(
  message: string,
  options: Partial<Omit<UserNotice, 'message'>> = {},
): void {
  noticeStore.set(({ notices }) => {
    const persistent = notices.filter(
      (other) => other.isPersistent === true && other.message !== message,
    )
    return { notices: [...persistent, { message, detail: '', ...options }].slice(-maxNotices) }
  })
}

/** The topic of the notices that are no longer true when the connection is back. */
export const connectionTopic = 'connection'

/** Shows a persistent notice for a failed call. */
export function showError(error: unknown, topic = ''): void {
  const options = { isPersistent: true, topic: isConnectionLost(error) ? connectionTopic : topic }
  if (error instanceof OrreryError && error.code === 'internal') console.error(error.detail)
  if (error instanceof OrreryError) showNotice(error.message, { detail: error.detail, ...options })
  else if (error instanceof TextEncodingError) showNotice(error.message, options)
  else showNotice(t('store.internalError'), { detail: String(error), ...options })
}

export function closeNotice(notice: UserNotice): void {
  noticeStore.set(({ notices }) => ({ notices: notices.filter((other) => other !== notice) }))
}

export function dismissNoticesByTopic(topic: string): void {
  noticeStore.set(({ notices }) => ({ notices: notices.filter((other) => other.topic !== topic) }))
}
