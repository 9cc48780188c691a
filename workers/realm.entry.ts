export { createProcessRuntime, createServersRun } from '../app/simulation/servers/realm-api.ts'
export * from '../app/simulation/session/realm-api.ts'
export {
  createInstanceRuntime,
  createMultithreadedRun,
} from '../app/simulation/threads/realm-api.ts'
