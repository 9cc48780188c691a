/**
 * A Postgres that has been started, as bytes: its memory, its files and what is open. The build
 * starts one; every database of a process is thawed from it, in a quarter of the time.
 *
 * The file: length of the head, the head as JSON, chunks of memory that hold anything, files.
 */

import type { Surroundings } from './deterministic-env.ts'
import { allNodes } from './file-tracking.ts'
import { constantsEnd, stackFloor } from './memory-layout.ts'
import { chunkBytes, holds, isEmpty, zeros } from './memory-snapshot.ts'
import type { Instance, Started } from './pglite-module.ts'
import type { FileNode, FileSystem, PostgresModule } from './pglite-types.ts'

/** A file or a folder, behind the folder it lies in. */
interface FrozenNode {
  readonly id: number
  readonly folder: number
  readonly name: string
  readonly mode: number
  /** Of its content; 0 for a folder. */
  readonly bytes: number
}

interface FrozenStream {
  readonly fd: number
  readonly path: string
  readonly node: number
  readonly shared: { readonly flags: number }
}

interface Head {
  readonly memoryBytes: number
  /** Numbers of the chunks that are in the file. */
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

const usedBytes = ({ module, breakAt }: Instance): number =>
  new DataView(module.HEAPU8.buffer).getUint32(breakAt, true)

/** Chunks of so much memory; the last may be shorter. */
const chunksOf = (bytes: number): number => Math.ceil(bytes / chunkBytes)

/** Everything there is, between two statements. */
export function freeze(started: Started, outside: Surroundings): Uint8Array {
  const { module, firstFile } = started
  const { FS, HEAPU8 } = module
  const memoryBytes = usedBytes(started)
  const memory = Buffer.from(HEAPU8.buffer, 0, memoryBytes)
  const chunks: number[] = []
  const contents: Uint8Array[] = []
  for (let i = 0; i < chunksOf(memoryBytes); i++) {
    const chunk = memory.subarray(i * chunkBytes, (i + 1) * chunkBytes)
    if (chunk.equals(zeros.subarray(0, chunk.length))) continue
    chunks.push(i)
    contents.push(chunk)
  }
  const nodes: FrozenNode[] = []
  for (const node of below(FS, FS.lookupPath('/').node)) {
    const { id, parent, name, mode } = node
    if (id < firstFile) continue
    const bytes = FS.isFile(mode) ? node.usedBytes : 0
    nodes.push({ id, folder: parent.id, name, mode, bytes })
    if (bytes > 0) contents.push((node.contents as Uint8Array).subarray(0, bytes))
  }
  const head: Head = {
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
    random: [...outside.takeRandom()],
    libraries: outside.libraries,
  }
  const text = Buffer.from(JSON.stringify(head))
  const length = Buffer.alloc(lengthBytes)
  length.writeUInt32LE(text.length)
  return Buffer.concat([length, text, ...contents])
}

/** Everything in a folder, in the order in which it is listed. */
function* below(files: FileSystem, folder: FileNode): Generator<FileNode> {
  for (const node of Object.values(folder.contents as Record<string, FileNode>)) {
    yield node
    if (files.isDir(node.mode) && node.contents !== undefined) yield* below(files, node)
  }
}

/**
 * Has a bare instance be the Postgres that was frozen. Answers its memory in chunks. They lie in
 * the bytes given, and so do its files: see `copyOnWrite`.
 */
export function thaw(frozen: Uint8Array, instance: Instance, outside: Surroundings): Buffer[] {
  const bytes = Buffer.from(frozen.buffer, frozen.byteOffset, frozen.length)
  const textEnd = lengthBytes + bytes.readUInt32LE()
  const head = JSON.parse(bytes.toString('utf8', lengthBytes, textEnd)) as Head
  const memory: Buffer[] = []
  let at = textEnd
  const present = new Set(head.chunks)
  for (let i = 0; i < chunksOf(head.memoryBytes); i++) {
    const length = Math.min(chunkBytes, head.memoryBytes - i * chunkBytes)
    if (present.has(i)) {
      memory.push(bytes.subarray(at, at + length))
      at += length
    } else memory.push(zeros.subarray(0, length))
  }
  putFiles(
    instance.module,
    head,
    new Uint8Array(bytes.buffer, bytes.byteOffset + at, bytes.length - at),
  )
  openStreams(instance, head)
  putMemory(instance, memory)
  instance.module.stackRestore(head.stack)
  for (const handle of head.libraries) instance.calls._dlopen_js(handle)
  outside.putRandom(Uint32Array.from(head.random))
  return memory
}

function putFiles(module: PostgresModule, { nodes }: Head, contents: Uint8Array): void {
  const { FS, MEMFS } = module
  const byId = new Map<number, FileNode>()
  for (const node of allNodes(module)) byId.set(node.id, node)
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

/** What the module has opened itself is open; the rest are files, and a pipe to wake Postgres. */
function openStreams({ module, calls }: Instance, { streams, nextInode, path }: Head): void {
  const { FS } = module
  for (const { fd, path: file, node, shared } of streams) {
    if (!FS.streams[fd]) {
      FS.nextInode = node
      // A pipe's descriptors go where the frozen variables are put afterwards.
      if (file.startsWith('pipe[')) calls.__syscall_pipe2(constantsEnd, 0)
      else FS.open(file, shared.flags)
    }
    const stream = FS.streams[fd]
    if (stream?.node.id !== node) throw new Error(`the frozen Postgres has other files: ${file}`)
    Object.assign(stream.shared, shared)
  }
  FS.nextInode = nextInode
  FS.currentPath = path
}

/** What has never been written costs no memory, and is left alone. Constants are there already. */
function putMemory(instance: Instance, chunks: readonly Buffer[]): void {
  const memory = Buffer.from(instance.module.HEAPU8.buffer)
  const [stack, used] = [instance.module.stackSave() - 2 * chunkBytes, usedBytes(instance)]
  for (const [i, chunk] of chunks.entries()) {
    const at = i * chunkBytes
    if (at > 0 && at < constantsEnd) continue
    const isUnused = at >= used || (at >= stackFloor && at < stack)
    if (!isEmpty(chunk) || !(isUnused || holds(memory, at, chunk))) memory.set(chunk, at)
  }
}
