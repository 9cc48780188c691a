/**
 * The shared app loads this module in place of `main/start-backend.ts`. It starts the app's own
 * backend with the app's own options, and can later start another one with a new data folder.
 */
import { LabProcessPool } from './lab-process-pool.mjs'

/** @import { BackendOptions, OrreryBackend } from '../../main/start-backend.ts' */

/**
 * @typedef {object} BackendControl
 * @property {(dataFolder: string) => void} start
 * @property {() => Promise<void>} stop Saves all changes, and keeps the lab processes.
 */

/** @type {typeof import('../../main/start-backend.ts')} */
const original = await import(String(new URL(import.meta.url).searchParams.get('original')))

/**
 * @param {BackendOptions} options
 * @returns {OrreryBackend}
 */
export function startBackend(options) {
  const pool = new LabProcessPool(options.fork)
  /** @param {string} dataFolder */
  const start = (dataFolder) =>
    original.startBackend({ ...options, dataFolder, fork: () => pool.fork() })
  let backend = start(options.dataFolder)
  /** @type {BackendControl} */
  const control = {
    start(dataFolder) {
      backend = start(dataFolder)
    },
    async stop() {
      await backend.endLiveRuns()
      await Promise.all([pool.takeBackAll(), backend.close()])
    },
  }
  Reflect.set(globalThis, 'backendControl', control)
  return {
    host: { connect: (emit) => backend.host.connect(emit) },
    theme: () => backend.theme(),
    open: (files) => backend.open(files),
    endLiveRuns: () => backend.endLiveRuns(),
    close: () => backend.close(),
    saveNow: () => backend.saveNow(),
  }
}
