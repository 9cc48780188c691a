/** Implements `node:perf_hooks`, whose `performance` is the global one. */
import { createUnsupportedExports } from '../unsupported-api-errors.ts'

const unsupportedNames = ['PerformanceObserver', 'createHistogram', 'monitorEventLoopDelay']

export const createPerfHooksModule = (): object => ({
  ...createUnsupportedExports('perf_hooks', unsupportedNames, 'Use `performance.now()`'),
  performance: Reflect.get(globalThis, 'performance'),
})
