/** Implements `process` for one instance. No value comes from the machine. */

import { findTimeZoneProblem } from '../../../model/lab/time-zone.ts'
import type { LogLevelName } from '../../../model/trace/log-levels.ts'
import { asyncContext } from '../../engine/async-context.ts'
import { readVirtualClockUs } from '../globals/clock.ts'
import { getHostFunctions } from '../globals/install-globals.ts'
import { assertCallbackArgument } from '../globals/node-errors.ts'
import { reportRefusal } from '../report-refusal.ts'
import { createLogger } from '../sdk/log-and-metrics.ts'
import { bindContext } from './bind-context.ts'
import { warnIfEnvironmentIsEmpty } from './load-time-stubs.ts'
import type { BuiltinModuleContext } from './module-context.ts'
import { ProcessLifecycle } from './process-lifecycle.ts'

const nanosecondsPerSecond = 1_000_000_000n

/** As in Node.js, an assigned value is converted to a string. */
const createEnvironment = (variables: Record<string, string>): object =>
  new Proxy(variables, {
    set(target, name, value) {
      const problem = name === 'TZ' ? findTimeZoneProblem(`${value}`) : null
      if (problem !== null) throw reportRefusal(new RangeError(`process.env.TZ ${problem}`))
      return Reflect.set(target, name, `${value}`)
    },
  })

/** Converts a level of pino, for which 30 is `info`. Text from another writer has no level. */
function convertPinoLevel(level = 30): LogLevelName {
  if (level >= 50) return 'error'
  if (level >= 40) return 'warning'
  return level >= 30 ? 'info' : 'debug'
}

export function createProcessModule(context: BuiltinModuleContext): object {
  const { sim, instance, getBinding } = context
  const readNanoseconds = (): bigint => BigInt(Math.round(readVirtualClockUs(sim))) * 1000n
  const hrtime = ([seconds, nanoseconds]: readonly [number, number] = [0, 0]): number[] => {
    const since = BigInt(seconds) * nanosecondsPerSecond + BigInt(nanoseconds)
    const elapsed = readNanoseconds() - since
    return [Number(elapsed / nanosecondsPerSecond), Number(elapsed % nanosecondsPerSecond)]
  }
  const countAwait = getBinding('$w') as (value: unknown, line: number) => unknown

  /** Uses the host's tick queue, because libraries such as DataLoader depend on its exact order. */
  const nextTick = (task: (...args: unknown[]) => unknown, ...args: unknown[]): void => {
    assertCallbackArgument(task)
    const run = bindContext(sim, () => {
      // A tick counts as an await, so that the budget ends an infinite chain of ticks.
      if (countAwait(0, asyncContext.line) === 0) task(...args)
    })
    getHostFunctions().nextTick(() => {
      try {
        run()
      } catch (error) {
        sim.uncaught(error, instance, true)
      }
    })
  }

  /** Each write becomes one entry of the log. */
  const createOutput = (fd: number): object => {
    const output = {
      fd,
      writable: true,
      // This symbol asks pino to set `lastLevel` before each write.
      [Symbol.for('pino.metadata')]: true,
      lastLevel: undefined as number | undefined,
      write(chunk: unknown, ...rest: unknown[]): boolean {
        const log = createLogger(sim, instance, convertPinoLevel(output.lastLevel))
        output.lastLevel = undefined
        log(asyncContext.line, String(chunk).replace(/\n$/, ''))
        if (typeof rest.at(-1) === 'function') nextTick(rest.at(-1) as () => void)
        return true
      },
    }
    return output
  }

  const process: object = {
    env: createEnvironment({
      NODE_ENV: 'production',
      HOSTNAME: instance.name,
      ...instance.service.env,
    }),
    platform: 'linux',
    arch: 'x64',
    title: 'node',
    argv0: 'node',
    execPath: '/usr/local/bin/node',
    execArgv: [],
    version: 'v26.0.0',
    versions: { node: '26.0.0' },
    release: { name: 'node' },
    pid: 1000 * instance.lane + instance.replica.incarnationCount,
    argv: ['node', `/${instance.program}.ts`, ...(instance.service.args ?? [])],
    loadEnvFile: (): void => warnIfEnvironmentIsEmpty(instance, 'process.loadEnvFile()'),
    cwd: (): string => '/',
    stdout: createOutput(1),
    stderr: createOutput(2),
    exitCode: undefined,
    hrtime: Object.assign(hrtime, { bigint: readNanoseconds }),
    uptime: (): number => (readVirtualClockUs(sim) - instance.startedUs) / 1_000_000,
    nextTick,
    emitWarning: (warning: unknown): void =>
      (getBinding('console') as { warn(text: string): void }).warn(String(warning)),
    exit: (code?: unknown): never => lifecycle.exit(code),
  }
  const lifecycle = new ProcessLifecycle(context, process)
  instance.processListeners = lifecycle
  return process
}
