/** What happens to a Postgres' files in memory, for whoever puts them back to what they were. */
import type { FileNode, PostgresModule, SystemCalls } from './pglite-types.ts'

/** Files are watched, kept and put back by pages of 8 KB. */
export const pageBits = 13
/** Bytes of a page. */
export const pageBytes = 1 << pageBits

/** Calls `touch` with the bytes of a file that are about to be written. */
export function watchWrites(
  { MEMFS }: PostgresModule,
  touch: (node: FileNode, from: number, to: number) => void,
): void {
  const { stream } = MEMFS.ops_table.file
  const { write } = stream
  const watched: typeof write = (to, bytes, at, length, position, canOwn) => {
    touch(to.node, position, position + length)
    return write(to, bytes, at, length, position, canOwn)
  }
  stream.write = watched
  MEMFS.stream_ops.write = watched
}

/** Has a file that lies in `shared` get bytes of its own before it is written to: few ever are. */
export function copyOnWrite(module: PostgresModule, shared: ArrayBufferLike): void {
  watchWrites(module, (node) => {
    const contents = node.contents as Uint8Array
    if (contents.buffer === shared) node.contents = contents.slice()
  })
}

/** Calls `touch` with each node whose size or mode is about to be set. */
export function watchAttributes({ MEMFS }: PostgresModule, touch: (node: FileNode) => void): void {
  for (const { node: operations } of Object.values(MEMFS.ops_table)) {
    const set = operations.setattr as unknown as (node: FileNode, attributes: object) => void
    operations.setattr = (node: FileNode, attributes: object) => {
      touch(node)
      set(node, attributes)
    }
  }
}

/**
 * Has files double in size when they are full. By themselves large ones grow by an eighth, which
 * copies a table of 100 MB ten times over while it is filled: three quarters of the time it takes.
 * What is not written yet costs no memory.
 */
export function growByDoubling({ MEMFS }: PostgresModule): void {
  MEMFS.expandFileStorage = (node, neededBytes) => {
    const before = node.contents as Uint8Array
    if (before.length >= neededBytes) return
    const contents = new Uint8Array(Math.max(neededBytes, 2 * before.length, 256))
    contents.set(before.subarray(0, node.usedBytes))
    node.contents = contents
  }
}

/**
 * Calls `touch` with each folder whose entries are about to change; with the name of the new one,
 * if that is all.
 */
export function watchFolders(
  { MEMFS }: PostgresModule,
  touch: (folder: FileNode, added?: string) => void,
): void {
  const operations = MEMFS.ops_table.dir.node
  const watch = (name: string, before: (first: FileNode, second: never) => void) => {
    const operation = operations[name] as unknown as (...values: unknown[]) => unknown
    operations[name] = (...values: unknown[]) => {
      before(values[0] as FileNode, values[1] as never)
      return operation(...values)
    }
  }
  watch('mknod', touch)
  for (const name of ['unlink', 'rmdir', 'symlink']) watch(name, (folder) => touch(folder))
  watch('rename', (node, folder) => {
    touch(node.parent)
    touch(folder)
  })
}

const creates = 64
const noSuchFile = -44
const currentFolder = -100

/**
 * Has a file that is not there be missed in a tenth of the time. Postgres looks for the maps of a
 * table whenever it grows, and small tables have none.
 */
export function missQuickly(calls: SystemCalls, moduleOf: () => PostgresModule): void {
  const open = calls.__syscall_openat
  const quick: typeof open = (folder, at, flags, more) => {
    const isMissing = folder === currentFolder && (flags & creates) === 0 && lacks(moduleOf(), at)
    return isMissing ? noSuchFile : open(folder, at, flags, more)
  }
  calls.__syscall_openat = Object.assign(quick, open)
}

/** Whether the path at an address is that of a table's map, which its folder has not. */
function lacks({ FS, HEAPU8 }: PostgresModule, at: number): boolean {
  const path = Buffer.from(HEAPU8.buffer, at, HEAPU8.indexOf(0, at) - at).toString()
  if (!/^base\/\d+\/\d+_(fsm|vm)$/.test(path)) return false
  let node: FileNode | undefined = FS.root
  for (const name of `${FS.currentPath}/${path}`.slice(1).split('/')) {
    if (node === undefined || !FS.isDir(node.mode)) return false
    node = (node.contents as Record<string, FileNode>)[name]
  }
  return node === undefined
}

/** Every file and folder there is. */
export function* allNodes({ FS }: PostgresModule): Generator<FileNode> {
  for (const first of FS.nameTable) {
    for (let node = first ?? null; node !== null; node = node.name_next ?? null) yield node
  }
}

/** Mode of a file that everybody may read and execute, and nobody write. */
const fixedMode = 0o100555

/** Puts files into folders that exist, to be read only: all instances share the bytes given. */
export function filePutter({
  FS,
  MEMFS,
}: PostgresModule): (file: string, bytes: Uint8Array) => void {
  let last = { path: '', folder: FS.lookupPath('/').node }
  return (file, bytes) => {
    const cut = file.lastIndexOf('/')
    const path = file.slice(0, cut)
    if (path !== last.path) last = { path, folder: FS.lookupPath(path).node }
    const node = MEMFS.createNode(last.folder, file.slice(cut + 1), fixedMode, 0)
    if (bytes.length === 0) return
    node.contents = bytes
    node.usedBytes = bytes.length
  }
}
