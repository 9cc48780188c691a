export * from '../app/runtime/realm-api.ts'
export { makeStation, makeThreadsRun } from '../app/threads/realm-api.ts'
