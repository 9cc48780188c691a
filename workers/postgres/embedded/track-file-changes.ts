/**
 * Hooks into the in-memory file system, to track changes for snapshots and to speed up common
 * operations.
 */
import type { EmscriptenFileNode, EmscriptenSystemCalls, PostgresModule } from './pglite-types.ts'

/** Files are tracked, saved, and restored in 8 KB pages. */
export const filePageSizeLog2 = 13

/** Calls `touch` with the byte range of a file that is about to be written. */
export function watchFileWrites(
  { MEMFS }: PostgresModule,
  touch: (node: EmscriptenFileNode, from: number, to: number) => void,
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

/** Copies a file that is backed by `shared` before its first write. Few files are ever written. */
export function enableFileCopyOnWrite(module: PostgresModule, shared: ArrayBufferLike): void {
  watchFileWrites(module, (node) => {
    const contents = node.contents as Uint8Array
    if (contents.buffer === shared) node.contents = contents.slice()
  })
}

/** Calls `touch` with each node whose size or mode is about to change. */
export function watchFileAttributes(
  { MEMFS }: PostgresModule,
  touch: (node: EmscriptenFileNode) => void,
): void {
  for (const { node: operations } of Object.values(MEMFS.ops_table)) {
    const set = operations.setattr as unknown as (
      node: EmscriptenFileNode,
      attributes: object,
    ) => void
    operations.setattr = (node: EmscriptenFileNode, attributes: object) => {
      touch(node)
      set(node, attributes)
    }
  }
}

/**
 * Doubles a file's capacity when it is full. By default, large files grow by an eighth, which
 * copies a 100 MB table ten times while it is filled and takes three quarters of the time.
 * Unwritten capacity uses no memory.
 */
export function enableFileGrowthByDoubling({ MEMFS }: PostgresModule): void {
  MEMFS.expandFileStorage = (node, neededBytes) => {
    const before = node.contents as Uint8Array
    if (before.length >= neededBytes) return
    const contents = new Uint8Array(Math.max(neededBytes, 2 * before.length, 256))
    contents.set(before.subarray(0, node.usedBytes))
    node.contents = contents
  }
}

/**
 * Calls `touch` with each directory whose entries are about to change. If the only change is a new
 * entry, its name is passed as well.
 */
export function watchDirectoryChanges(
  { MEMFS }: PostgresModule,
  touch: (folder: EmscriptenFileNode, added?: string) => void,
): void {
  const operations = MEMFS.ops_table.dir.node
  const watch = (name: string, before: (first: EmscriptenFileNode, second: never) => void) => {
    const operation = operations[name] as unknown as (...values: unknown[]) => unknown
    operations[name] = (...values: unknown[]) => {
      before(values[0] as EmscriptenFileNode, values[1] as never)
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

const createFlag = 64
const noSuchFile = -44
const currentFolder = -100

/**
 * Makes opening a missing map file fail ten times faster. PostgreSQL looks for a table's free space
 * map and visibility map whenever the table grows, and small tables have neither.
 */
export function optimizeMissingFileLookups(
  calls: EmscriptenSystemCalls,
  getModule: () => PostgresModule,
): void {
  const open = calls.__syscall_openat
  const fastOpen: typeof open = (folder, at, flags, more) => {
    const isMissing =
      folder === currentFolder && (flags & createFlag) === 0 && isMissingMapFile(getModule(), at)
    return isMissing ? noSuchFile : open(folder, at, flags, more)
  }
  calls.__syscall_openat = Object.assign(fastOpen, open)
}

/** Whether the path at this address names a table's map file that does not exist. */
function isMissingMapFile({ FS, HEAPU8 }: PostgresModule, at: number): boolean {
  const path = Buffer.from(HEAPU8.buffer, at, HEAPU8.indexOf(0, at) - at).toString()
  if (!/^base\/\d+\/\d+_(fsm|vm)$/.test(path)) return false
  let node: EmscriptenFileNode | undefined = FS.root
  for (const name of `${FS.currentPath}/${path}`.slice(1).split('/')) {
    if (node === undefined || !FS.isDir(node.mode)) return false
    node = (node.contents as Record<string, EmscriptenFileNode>)[name]
  }
  return node === undefined
}

/** Yields every file and directory. */
export function* listAllFileNodes({ FS }: PostgresModule): Generator<EmscriptenFileNode> {
  for (const first of FS.nameTable) {
    for (let node = first ?? null; node !== null; node = node.name_next ?? null) yield node
  }
}

/** The mode of a file that is readable and executable, but not writable. */
const readOnlyMode = 0o100555

/**
 * Returns a function that creates a read-only file in an existing directory. All instances share
 * the given bytes.
 */
export function createReadOnlyFileWriter({
  FS,
  MEMFS,
}: PostgresModule): (file: string, bytes: Uint8Array) => void {
  let last = { path: '', folder: FS.lookupPath('/').node }
  return (file, bytes) => {
    const slashIndex = file.lastIndexOf('/')
    const path = file.slice(0, slashIndex)
    if (path !== last.path) last = { path, folder: FS.lookupPath(path).node }
    const node = MEMFS.createNode(last.folder, file.slice(slashIndex + 1), readOnlyMode, 0)
    if (bytes.length === 0) return
    node.contents = bytes
    node.usedBytes = bytes.length
  }
}
