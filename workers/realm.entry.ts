export * from '../app/runtime/realm-api.ts'
export { createInstanceRuntime, createThreadsRun } from '../app/threads/realm-api.ts'
