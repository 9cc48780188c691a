/**
 * Byte-exact snapshots of an embedded PostgreSQL with all of its backends. They restore in
 * milliseconds, and they share whatever did not change. One in which a backend waits is valid only
 * until that backend continues.
 */
import type { Backends, BackendsState } from './backends.ts'
import { type FileSnapshot, FileSnapshotter } from './file-snapshots.ts'
import type { SystemState } from './operating-system.ts'
import type { PgliteInstance } from './pglite-module.ts'
import type { EmscriptenFileStream } from './pglite-types.ts'
import type { DescriptorTable } from './process-table.ts'
import type { MemoryImage } from './tracked-memory.ts'

interface SavedDescriptor {
  readonly stream: EmscriptenFileStream
  readonly fields: object
  readonly shared: object
}

/** A snapshot, which is opaque outside {@link PostgresSnapshotter}. */
export interface PostgresSnapshot {
  readonly memory: MemoryImage
  readonly system: SystemState
  readonly backends: BackendsState
  readonly files: FileSnapshot
  readonly descriptors: ReadonlyMap<number, readonly (SavedDescriptor | null)[]>
}

const saveDescriptors = (table: DescriptorTable): (SavedDescriptor | null)[] =>
  Array.from(table, (stream) =>
    stream ? { stream, fields: { ...stream }, shared: { ...stream.shared } } : null,
  )

const restoreDescriptors = (saved: readonly (SavedDescriptor | null)[]): DescriptorTable =>
  saved.map((descriptor) => {
    if (descriptor === null) return null
    Object.assign(descriptor.stream.shared, descriptor.shared)
    return Object.assign(descriptor.stream, descriptor.fields)
  })

/** Takes and restores snapshots between requests. Each instance must have only one. */
export class PostgresSnapshotter {
  readonly #instance: PgliteInstance
  readonly #backends: Backends
  readonly #files: FileSnapshotter

  constructor(instance: PgliteInstance, backends: Backends) {
    this.#instance = instance
    this.#backends = backends
    this.#files = new FileSnapshotter(instance.module)
  }

  /** Pass the memory if it is known, to avoid a comparison. */
  take(memory = this.#instance.system.saveMemory()): PostgresSnapshot {
    const { system, module } = this.#instance
    const { descriptors, currentId } = system.processes
    const tables = [...descriptors, [currentId, module.FS.streams] as const]
    return {
      memory,
      system: system.state,
      backends: this.#backends.state,
      files: this.#files.take(),
      descriptors: new Map(tables.map(([id, table]) => [id, saveDescriptors(table)])),
    }
  }

  restore(snapshot: PostgresSnapshot): void {
    const { system, module } = this.#instance
    system.restore(snapshot.system, snapshot.memory)
    this.#backends.state = snapshot.backends
    this.#files.restore(snapshot.files)
    const { descriptors, currentId } = system.processes
    descriptors.clear()
    for (const [id, saved] of snapshot.descriptors) {
      if (id === currentId) module.FS.streams = restoreDescriptors(saved)
      else descriptors.set(id, restoreDescriptors(saved))
    }
  }
}
