import type { SeededRandom } from '../../../engine/random.ts'
import { pow } from '../../../math/power.ts'
import type { RedisErrors } from './errors.ts'

interface ReconnectDecision {
  /** The delay in milliseconds, or the error with which the client gives up. */
  readonly retryIn: number | Error
  /** The exception of a faulty strategy, which the default strategy has replaced. */
  readonly strategyError?: Error
}

/** Applies `socket.reconnectStrategy`. The default is exponential backoff with jitter. */
export function decideReconnection(
  strategy: unknown,
  retries: number,
  cause: Error,
  errors: RedisErrors,
  random: SeededRandom,
): ReconnectDecision {
  const backOff = () => Math.min(pow(2, retries) * 50, 2_000) + random.below(200)
  if (strategy === undefined) {
    return { retryIn: cause instanceof errors.SocketTimeoutError ? cause : backOff() }
  }
  try {
    const result: unknown = typeof strategy === 'function' ? strategy(retries, cause) : strategy
    if (result === false) return { retryIn: cause }
    if (typeof result === 'number') return { retryIn: result >= 1 && result < 2 ** 31 ? result : 1 }
    if (result instanceof Error) {
      const error = new errors.ReconnectStrategyError(result.message)
      return { retryIn: Object.assign(error, { originalError: result, socketError: cause }) }
    }
    throw new TypeError(
      `Reconnect strategy should return \`false | Error | number\`, got ${result} instead`,
    )
  } catch (error) {
    return { retryIn: backOff(), strategyError: error as Error }
  }
}
