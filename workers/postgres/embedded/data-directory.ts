/**
 * The data folder of a database, out of its image (a tar). PGlite can unpack one itself, but copies
 * it five times on the way, which was a third of the time a Postgres takes to start.
 */
import type { FileNode, PostgresModule } from './pglite-types.ts'

/** One entry of a tar; `at` is where its header begins. */
export interface Entry {
  readonly at: number
  readonly name: string
  readonly isFolder: boolean
  readonly content: Uint8Array
}

const headerBytes = 512
/** Where a tar's header keeps things, in bytes. */
const header = { nameEnd: 100, size: 124, sizeEnd: 135, type: 156 }
const folderType = '5'

/** All entries of a tar, in its order. */
export function* entriesOf(tar: Uint8Array): Generator<Entry> {
  const text = (from: number, to: number) => {
    const bytes = tar.subarray(from, to)
    const end = bytes.indexOf(0)
    return String.fromCharCode(...(end < 0 ? bytes : bytes.subarray(0, end)))
  }
  let at = 0
  while (at < tar.length && tar[at] !== 0) {
    const size = Number.parseInt(text(at + header.size, at + header.sizeEnd), 8)
    const from = at + headerBytes
    yield {
      at,
      name: text(at, at + header.nameEnd),
      isFolder: text(at + header.type, at + header.type + 1) === folderType,
      content: tar.subarray(from, from + size),
    }
    at = from + headerBytes * Math.ceil(size / headerBytes)
  }
}

/** Mode of a file as `open` makes one. */
const fileMode = 0o100666

/**
 * Puts an image's files into a folder; the image itself stays as it is. Each is put into its folder
 * at once: to open a thousand files by their paths takes three times as long.
 */
export function unpack(image: Uint8Array, { FS, MEMFS }: PostgresModule, root: string): void {
  const folders = new Map<string, FileNode>()
  const folderAt = (path: string): FileNode => {
    let folder = folders.get(path)
    if (folder === undefined) {
      FS.mkdirTree(path)
      folder = FS.lookupPath(path).node
      folders.set(path, folder)
    }
    return folder
  }
  folderAt(root)
  for (const { name, isFolder, content } of entriesOf(new Uint8Array(image))) {
    const path = root + name.replace(/\/$/, '')
    if (isFolder) folderAt(path)
    else {
      const cut = path.lastIndexOf('/')
      const file = MEMFS.createNode(folderAt(path.slice(0, cut)), path.slice(cut + 1), fileMode, 0)
      if (content.length === 0) continue
      file.contents = content
      file.usedBytes = content.length
    }
  }
}
