/** Finds protoc on the path, or where `.ci/run` has installed it. */
import { spawnSync } from 'node:child_process'
import path from 'node:path'

const folder = process.env.ORRERY_PROTOC
const program = folder ? path.join(folder, 'bin', 'protoc') : 'protoc'

export const protocProgram = spawnSync(program, ['--version']).status === 0 ? program : undefined
