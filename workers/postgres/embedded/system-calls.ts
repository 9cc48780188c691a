/** Routes the module's system calls through the log of effects. */
import type { EffectLog, EffectOutput } from './effect-log.ts'
import { type PostgresModule, replaceImport, type WasmImports } from './pglite-types.ts'
import type { TrackedMemory } from './tracked-memory.ts'

/** These imports change the file system, or read something other than memory. */
const effectPattern =
  /^(?:__syscall_|fd_|_munmap_js|_setitimer_js|clock_time_get|random_get|emscripten_(?:date|get)_now)/

const statBytes = 96

type OutputFinder = (values: readonly number[]) => readonly EffectOutput[]

/** Returns, by the name of an import, where it writes its results. */
function createOutputFinders(memory: TrackedMemory): Record<string, OutputFinder> {
  const fixed =
    (parameter: number, length: number): OutputFinder =>
    (values) => [[values[parameter]!, length]]
  const sized =
    (parameter: number): OutputFinder =>
    (values) => [[values[parameter]!, values[parameter + 1]!]]
  const read =
    (countParameter: number): OutputFinder =>
    (values) => {
      const [, vectorsAt = 0, vectorCount = 0] = values
      const vectors = Array.from({ length: vectorCount }, (_, i): EffectOutput => {
        const at = vectorsAt + 8 * i
        return [memory.readInt32(at), memory.readInt32(at + 4)]
      })
      return [...vectors, [values[countParameter]!, 4]]
    }
  return {
    fd_read: read(3),
    fd_pread: read(4),
    fd_write: fixed(3, 4),
    fd_pwrite: fixed(4, 4),
    fd_seek: fixed(3, 8),
    fd_fdstat_get: fixed(1, 24),
    clock_time_get: fixed(2, 8),
    random_get: sized(0),
    __syscall_fstat64: fixed(1, statBytes),
    __syscall_stat64: fixed(1, statBytes),
    __syscall_lstat64: fixed(1, statBytes),
    __syscall_newfstatat: fixed(2, statBytes),
    __syscall_getdents64: sized(1),
    __syscall_readlinkat: sized(2),
    __syscall_getcwd: sized(0),
  }
}

export function recordSystemCalls(
  imports: WasmImports,
  effects: EffectLog,
  memory: TrackedMemory,
  getModule: () => PostgresModule,
): void {
  const finders = createOutputFinders(memory)
  for (const name of Object.keys(imports.env!).filter((name) => effectPattern.test(name))) {
    const findOutputs = finders[name]
    replaceImport(imports, name, (original) => (...values) => {
      if (!effects.isActive) return original(...values)
      return effects.perform(() => original(...values), findOutputs && (() => findOutputs(values)))
    })
  }
  // Mapping a file allocates memory, so it is repeated. PostgreSQL maps only installation files,
  // which never change, but it may have closed the descriptor by then.
  replaceImport(imports, '_mmap_js', (original) => (...values) => {
    const { streams } = getModule().FS
    const descriptor = values[3]!
    const current = streams[descriptor]
    streams[descriptor] = effects.perform(() => current && Object.create(current))
    const result = original(...values)
    streams[descriptor] = current
    return result
  })
}
