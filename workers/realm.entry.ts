export * from '../app/runtime/realm-api.ts'
export { createInstanceRuntime, createMultithreadedRun } from '../app/threads/realm-api.ts'
