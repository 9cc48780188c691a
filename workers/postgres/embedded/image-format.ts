/**
 * Serializes a running PostgreSQL instance: its memory, files, and open descriptors. The build
 * starts one instance, and every database is deserialized from it, which takes a quarter of the
 * startup time.
 *
 * The format is the header length, the header as JSON, the nonempty memory chunks, and the file
 * contents.
 */

import type { DeterministicEnv } from './deterministic-env.ts'
import { wasmConstantsEndAddress, wasmStackFloorAddress } from './memory-layout.ts'
import {
  isZeroMemoryChunk,
  memoryChunkBytes,
  memoryMatchesChunk,
  zeroMemoryChunk,
} from './memory-snapshot.ts'
import type { PgliteInstance, StartedPgliteInstance } from './pglite-module.ts'
import type { EmscriptenFileNode, EmscriptenFileSystem, PostgresModule } from './pglite-types.ts'
import { listAllFileNodes } from './track-file-changes.ts'

/** A file or directory. It is listed after its parent directory. */
interface FrozenNode {
  readonly id: number
  readonly folder: number
  readonly name: string
  readonly mode: number
  /** The content length, or 0 for a directory. */
  readonly bytes: number
}

interface FrozenStream {
  readonly fd: number
  readonly path: string
  readonly node: number
  readonly shared: { readonly flags: number }
}

interface ImageHeader {
  readonly memoryBytes: number
  /** The indexes of the chunks that the image contains. */
  readonly chunks: readonly number[]
  readonly stack: number
  readonly nodes: readonly FrozenNode[]
  readonly streams: readonly FrozenStream[]
  readonly nextInode: number
  readonly path: string
  readonly random: readonly number[]
  readonly libraries: readonly number[]
}

const lengthBytes = 4

const getUsedBytes = ({ module, breakAt }: PgliteInstance): number =>
  new DataView(module.HEAPU8.buffer).getUint32(breakAt, true)

/** Returns the number of chunks for a memory size. The last chunk may be shorter. */
const countChunks = (bytes: number): number => Math.ceil(bytes / memoryChunkBytes)

/** Serializes an instance. Call this between statements. */
export function serializePostgresImage(
  started: StartedPgliteInstance,
  env: DeterministicEnv,
): Uint8Array {
  const { module, firstFile } = started
  const { FS, HEAPU8 } = module
  const memoryBytes = getUsedBytes(started)
  const memory = Buffer.from(HEAPU8.buffer, 0, memoryBytes)
  const chunks: number[] = []
  const contents: Uint8Array[] = []
  for (let i = 0; i < countChunks(memoryBytes); i++) {
    const chunk = memory.subarray(i * memoryChunkBytes, (i + 1) * memoryChunkBytes)
    if (chunk.equals(zeroMemoryChunk.subarray(0, chunk.length))) continue
    chunks.push(i)
    contents.push(chunk)
  }
  const nodes: FrozenNode[] = []
  for (const node of walk(FS, FS.lookupPath('/').node)) {
    const { id, parent, name, mode } = node
    if (id < firstFile) continue
    const bytes = FS.isFile(mode) ? node.usedBytes : 0
    nodes.push({ id, folder: parent.id, name, mode, bytes })
    if (bytes > 0) contents.push((node.contents as Uint8Array).subarray(0, bytes))
  }
  const header: ImageHeader = {
    memoryBytes,
    chunks,
    stack: module.stackSave(),
    nodes,
    streams: FS.streams.flatMap((stream) => {
      if (!stream) return []
      const { fd, node, shared } = stream
      return { fd, path: String(stream.path), node: node.id, shared: shared as { flags: number } }
    }),
    nextInode: FS.nextInode,
    path: FS.currentPath,
    random: [...env.saveRandomState()],
    libraries: env.libraries,
  }
  const text = Buffer.from(JSON.stringify(header))
  const length = Buffer.alloc(lengthBytes)
  length.writeUInt32LE(text.length)
  return Buffer.concat([length, text, ...contents])
}

/** Yields the contents of a directory recursively, in listing order. */
function* walk(
  files: EmscriptenFileSystem,
  folder: EmscriptenFileNode,
): Generator<EmscriptenFileNode> {
  for (const node of Object.values(folder.contents as Record<string, EmscriptenFileNode>)) {
    yield node
    if (files.isDir(node.mode) && node.contents !== undefined) yield* walk(files, node)
  }
}

/**
 * Loads an image into an empty instance and returns its memory chunks. The chunks and files are
 * views of `frozen`; see `enableFileCopyOnWrite`.
 */
export function loadPostgresImage(
  frozen: Uint8Array,
  instance: PgliteInstance,
  env: DeterministicEnv,
): Buffer[] {
  const bytes = Buffer.from(frozen.buffer, frozen.byteOffset, frozen.length)
  const textEnd = lengthBytes + bytes.readUInt32LE()
  const header = JSON.parse(bytes.toString('utf8', lengthBytes, textEnd)) as ImageHeader
  const memory: Buffer[] = []
  let at = textEnd
  const present = new Set(header.chunks)
  for (let i = 0; i < countChunks(header.memoryBytes); i++) {
    const length = Math.min(memoryChunkBytes, header.memoryBytes - i * memoryChunkBytes)
    if (present.has(i)) {
      memory.push(bytes.subarray(at, at + length))
      at += length
    } else memory.push(zeroMemoryChunk.subarray(0, length))
  }
  restoreFiles(
    instance.module,
    header,
    new Uint8Array(bytes.buffer, bytes.byteOffset + at, bytes.length - at),
  )
  openStreams(instance, header)
  restoreMemory(instance, memory)
  instance.module.stackRestore(header.stack)
  for (const handle of header.libraries) instance.calls._dlopen_js(handle)
  env.restoreRandomState(Uint32Array.from(header.random))
  return memory
}

function restoreFiles(module: PostgresModule, { nodes }: ImageHeader, contents: Uint8Array): void {
  const { FS, MEMFS } = module
  const byId = new Map<number, EmscriptenFileNode>()
  for (const node of listAllFileNodes(module)) byId.set(node.id, node)
  let at = 0
  for (const { id, folder, name, mode, bytes } of nodes) {
    FS.nextInode = id
    const node = MEMFS.createNode(byId.get(folder)!, name, mode, 0)
    byId.set(id, node)
    if (bytes === 0) continue
    node.contents = contents.subarray(at, at + bytes)
    node.usedBytes = bytes
    at += bytes
  }
}

/**
 * Reopens the descriptors that the module has not opened itself: data files, and the pipe that
 * wakes PostgreSQL.
 */
function openStreams(
  { module, calls }: PgliteInstance,
  { streams, nextInode, path }: ImageHeader,
): void {
  const { FS } = module
  for (const { fd, path: file, node, shared } of streams) {
    if (!FS.streams[fd]) {
      FS.nextInode = node
      // The pipe's descriptors are written to an address that the image's variables overwrite
      // later.
      if (file.startsWith('pipe[')) calls.__syscall_pipe2(wasmConstantsEndAddress, 0)
      else FS.open(file, shared.flags)
    }
    const stream = FS.streams[fd]
    if (stream?.node.id !== node)
      throw new Error(`The PostgreSQL image does not match the expected files: ${file}`)
    Object.assign(stream.shared, shared)
  }
  FS.nextInode = nextInode
  FS.currentPath = path
}

/**
 * Skips untouched pages, which use no physical memory, and the constants, which are already
 * present.
 */
function restoreMemory(instance: PgliteInstance, chunks: readonly Buffer[]): void {
  const memory = Buffer.from(instance.module.HEAPU8.buffer)
  const [stack, used] = [instance.module.stackSave() - 2 * memoryChunkBytes, getUsedBytes(instance)]
  for (const [i, chunk] of chunks.entries()) {
    const at = i * memoryChunkBytes
    if (at > 0 && at < wasmConstantsEndAddress) continue
    const isUnused = at >= used || (at >= wasmStackFloorAddress && at < stack)
    if (!isZeroMemoryChunk(chunk) || !(isUnused || memoryMatchesChunk(memory, at, chunk)))
      memory.set(chunk, at)
  }
}
