/**
 * Where things lie in the memory of this very build of Postgres: constants, variables, the stack,
 * the heap. `layout.test.ts` holds each number against what Postgres says of itself.
 */
import type { PostgresModule } from './pglite-types.ts'

/** Texts and tables of the program lie below this address; nothing writes to them. */
export const constantsEnd = 39 << 16
/** The stack grows down towards this address, and may go a little further. */
export const stackFloor = 46 << 16

/** Places in Postgres' shared memory, as `pg_shmem_allocations` lists them. */
export const shared = { TransamVariables: 42_880, shmInvalBuffer: 6_279_680 } as const

/**
 * Postgres tells all sessions of each committed change of its catalogue, whoever made it and
 * however, in numbered messages. This is the number of the next one.
 */
export function catalogueMessages({ HEAPU8, _TransamVariables }: PostgresModule): number {
  const memory = new DataView(HEAPU8.buffer)
  const base = memory.getUint32(_TransamVariables, true) - shared.TransamVariables
  // Behind the number of the oldest one.
  return memory.getInt32(base + shared.shmInvalBuffer + 4, true)
}

/** The low 32 bits of `TransamVariables->nextXid`, which follows two 32-bit fields. */
export function nextTransactionId({ HEAPU8, _TransamVariables }: PostgresModule): number {
  const memory = new DataView(HEAPU8.buffer)
  return memory.getUint32(memory.getUint32(_TransamVariables, true) + 8, true)
}
