/**
 * The memory layout of this exact PostgreSQL build: constants, variables, stack, and heap.
 * `memory-layout.test.ts` verifies each number against the running instance.
 *
 * To upgrade PGlite:
 *
 * 1. Change the exact version in `package.json`, run `npm install`, and confirm that a clean `npm
 *    ci` succeeds. The build recreates the database image.
 * 2. Run `memory-layout.test.ts`, and update the constants below from its failures.
 * 3. Run `npx vitest run workers/postgres`. If the image fails to build or differs between builds,
 *    check the replaced clock and random imports in `deterministic-env.ts` and the module hooks in
 *    `pglite-module.ts`. If the bundled extensions changed, update
 *    `app/simulation/postgres/embedded/supported-extensions.ts`.
 * 4. Run `npm run test:full -- --thorough`. A new PostgreSQL version can change plans, page counts,
 *    and error messages. Treat a changed fingerprint as a change to the simulation (see
 *    "Verification records" in `docs/contribute/development.md`), and verify the lessons of the
 *    affected labs.
 */
import type { PostgresModule } from './pglite-types.ts'

/** The program's read-only strings and tables are below this address. */
export const wasmConstantsEndAddress = 39 << 16
/** The stack grows down toward this address and may slightly overflow it. */
export const wasmStackFloorAddress = 46 << 16

/** Offsets in PostgreSQL's shared memory, as listed by `pg_shmem_allocations`. */
export const pgSharedMemoryOffsets = {
  TransamVariables: 42_880,
  shmInvalBuffer: 6_279_680,
} as const

/**
 * Returns the number of the next shared invalidation message. PostgreSQL sends such a message for
 * every committed catalog change, however it was made.
 */
export function readCatalogInvalidationCount({
  HEAPU8,
  _TransamVariables,
}: PostgresModule): number {
  const memory = new DataView(HEAPU8.buffer)
  const base = memory.getUint32(_TransamVariables, true) - pgSharedMemoryOffsets.TransamVariables
  // `maxMsgNum` follows `minMsgNum`.
  return memory.getInt32(base + pgSharedMemoryOffsets.shmInvalBuffer + 4, true)
}

/** The low 32 bits of `TransamVariables->nextXid`, which follows two 32-bit fields. */
export function readNextTransactionId({ HEAPU8, _TransamVariables }: PostgresModule): number {
  const memory = new DataView(HEAPU8.buffer)
  return memory.getUint32(memory.getUint32(_TransamVariables, true) + 8, true)
}
