/** Reads a setting of PostgreSQL directly, which is much faster than `SHOW`. */
import type { PostgresModule } from './pglite-types.ts'

/** The stack has room for a name of this length, including its terminator. */
const nameBytes = 64
const decoder = new TextDecoder()

/** `name` must be ASCII. A number is in its base unit. Returns null for an unknown name. */
export function readPostgresSetting(module: PostgresModule, name: string): string | null {
  if (name.length >= nameBytes) return null
  const stack = module.stackSave()
  const nameAt = stack - nameBytes
  const memory = module.HEAPU8
  for (let i = 0; i < name.length; i++) memory[nameAt + i] = name.charCodeAt(i)
  memory[nameAt + name.length] = 0
  module.stackRestore(nameAt)
  // With these arguments, the function neither allocates nor raises an error.
  const valueAt = module._GetConfigOption(nameAt, 1, 0)
  module.stackRestore(stack)
  return valueAt === 0 ? null : decoder.decode(memory.subarray(valueAt, memory.indexOf(0, valueAt)))
}
