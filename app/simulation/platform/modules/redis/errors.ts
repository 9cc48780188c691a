/** The errors of the `redis` package. Each instance has its own classes, so none are shared. */

export type RedisErrors = ReturnType<typeof createRedisErrors>

function defineError(name: string, defaultMessage = ''): new (message?: string) => Error {
  class RedisError extends Error {
    constructor(message = defaultMessage) {
      super(message)
    }
  }
  return Object.defineProperty(RedisError, 'name', { value: name })
}

const defaultMessages = {
  AbortError: 'The command was aborted',
  AbortReadError: 'Command aborted while waiting for a reply; it may have been executed',
  ClientClosedError: 'The client is closed',
  ClientOfflineError: 'The client is offline',
  ConnectionTimeoutError: 'Connection timeout',
  DisconnectsClientError: 'Disconnects client',
  ErrorReply: '',
  ReconnectStrategyError: '',
  SocketClosedUnexpectedlyError: 'Socket closed unexpectedly',
  SocketTimeoutError: '',
  TimeoutError: '',
  TimeoutReadError: '',
  WatchError: 'One (or more) of the watched keys has been changed',
}

export function createRedisErrors() {
  const errors = Object.fromEntries(
    Object.entries(defaultMessages).map(([name, message]) => [name, defineError(name, message)]),
  ) as Record<keyof typeof defaultMessages, ReturnType<typeof defineError>>

  class SimpleError extends errors.ErrorReply {}
  class MultiErrorReply extends errors.ErrorReply {
    readonly replies: unknown[]
    readonly errorIndexes: number[]

    constructor(replies: unknown[], errorIndexes: number[]) {
      const advice = 'see .replies and .errorIndexes for more information'
      super(`${errorIndexes.length} commands failed, ${advice}`)
      this.replies = replies
      this.errorIndexes = errorIndexes
    }
    *errors(): Generator<unknown> {
      for (const index of this.errorIndexes) yield this.replies[index]
    }
  }
  return { ...errors, SimpleError, MultiErrorReply }
}
