/**
 * Serializes a running PostgreSQL instance: its memory, files, and open descriptors. The build
 * starts one instance, and every database is deserialized from it, which takes a quarter of the
 * startup time.
 *
 * The format is the header length, the header as JSON, the nonempty memory chunks, and the file
 * contents.
 */

import type { SystemState } from './operating-system.ts'
import { variablesRange } from './pglite-internals.ts'
import type { PgliteInstance, StartedPgliteInstance } from './pglite-module.ts'
import type { EmscriptenFileNode, EmscriptenFileSystem, PostgresModule } from './pglite-types.ts'
import { listAllFileNodes } from './track-file-changes.ts'
import { chunkBytes, type MemoryImage, zeroChunk } from './tracked-memory.ts'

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
  /** The indexes of the chunks that the image contains, and of those that are empty. */
  readonly chunks: readonly number[]
  readonly emptyChunks: readonly number[]
  readonly stack: number
  readonly system: SystemState
  readonly nodes: readonly FrozenNode[]
  readonly streams: readonly FrozenStream[]
  readonly nextInode: number
  readonly path: string
}

const lengthBytes = 4

/** Serializes an instance that has one process and no libraries. Call this between statements. */
export function serializePostgresImage({
  module,
  system,
  firstFile,
}: StartedPgliteInstance): Uint8Array {
  const { FS } = module
  const memory = system.saveMemory()
  const indexes = [...memory.keys()]
  const chunks = indexes.filter((i) => memory.get(i) !== zeroChunk)
  const contents: Uint8Array[] = chunks.map((i) => memory.get(i)!)
  const nodes: FrozenNode[] = []
  for (const node of walk(FS, FS.lookupPath('/').node)) {
    const { id, parent, name, mode } = node
    if (id < firstFile) continue
    const bytes = FS.isFile(mode) ? node.usedBytes : 0
    nodes.push({ id, folder: parent.id, name, mode, bytes })
    if (bytes > 0) contents.push((node.contents as Uint8Array).subarray(0, bytes))
  }
  const header: ImageHeader = {
    chunks,
    emptyChunks: indexes.filter((i) => memory.get(i) === zeroChunk),
    stack: module.stackSave(),
    system: system.state,
    nodes,
    streams: FS.streams.flatMap((stream) => {
      if (!stream) return []
      const { fd, node, shared } = stream
      return { fd, path: String(stream.path), node: node.id, shared: shared as { flags: number } }
    }),
    nextInode: FS.nextInode,
    path: FS.currentPath,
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
 * Loads an image into an empty instance, and returns its memory. That and the files are views of
 * `frozen`; see `enableFileCopyOnWrite`.
 */
export function loadPostgresImage(frozen: Uint8Array, instance: PgliteInstance): MemoryImage {
  const bytes = Buffer.from(frozen.buffer, frozen.byteOffset, frozen.length)
  const textEnd = lengthBytes + bytes.readUInt32LE()
  const header = JSON.parse(bytes.toString('utf8', lengthBytes, textEnd)) as ImageHeader
  const memory = new Map(header.emptyChunks.map((i): [number, Buffer] => [i, zeroChunk]))
  let at = textEnd
  for (const i of header.chunks) {
    memory.set(i, bytes.subarray(at, at + chunkBytes))
    at += chunkBytes
  }
  restoreFiles(
    instance.module,
    header,
    new Uint8Array(bytes.buffer, bytes.byteOffset + at, bytes.length - at),
  )
  openStreams(instance, header)
  instance.system.restore(header.system, memory)
  instance.module.stackRestore(header.stack)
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
      if (file.startsWith('pipe[')) calls.__syscall_pipe2(variablesRange.from, 0)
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
