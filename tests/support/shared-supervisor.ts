/**
 * The test files of one process share this supervisor, so that its lab process starts and warms up
 * only once. Never close it. A test that needs a new process or an empty store of runs calls
 * `createRealSupervisor`.
 */
import { createRealSupervisor } from './build.ts'

export const supervisor = createRealSupervisor(0, 2, 2_000)
