/**
 * Unpacks a database's data directory from a tar archive. PGlite can do this itself, but it copies
 * the data five times, which took a third of the startup time.
 */
import type { EmscriptenFileNode, PostgresModule } from './pglite-types.ts'

/** An entry of a tar archive. `at` is the offset of its header. */
export interface TarEntry {
  readonly at: number
  readonly name: string
  readonly isFolder: boolean
  readonly content: Uint8Array
}

const headerBytes = 512
/** The byte offsets of the fields in a tar header. */
const header = { nameEnd: 100, size: 124, sizeEnd: 135, type: 156 }
const folderType = '5'

/** Yields the entries of a tar archive in order. */
export function* readTarEntries(tar: Uint8Array): Generator<TarEntry> {
  const readString = (from: number, to: number) => {
    const bytes = tar.subarray(from, to)
    const end = bytes.indexOf(0)
    return String.fromCharCode(...(end < 0 ? bytes : bytes.subarray(0, end)))
  }
  let at = 0
  while (at < tar.length && tar[at] !== 0) {
    const size = Number.parseInt(readString(at + header.size, at + header.sizeEnd), 8)
    const from = at + headerBytes
    yield {
      at,
      name: readString(at, at + header.nameEnd),
      isFolder: readString(at + header.type, at + header.type + 1) === folderType,
      content: tar.subarray(from, from + size),
    }
    at = from + headerBytes * Math.ceil(size / headerBytes)
  }
}

/** The mode of a regular file created by `open`. */
const fileMode = 0o100666

/**
 * Unpacks an archive into `root` without modifying the archive. Nodes are created directly in their
 * directory, because opening a thousand files by path takes three times as long.
 */
export function unpackDataDirectory(
  image: Uint8Array,
  { FS, MEMFS }: PostgresModule,
  root: string,
): void {
  const folders = new Map<string, EmscriptenFileNode>()
  const getFolder = (path: string): EmscriptenFileNode => {
    let folder = folders.get(path)
    if (folder === undefined) {
      FS.mkdirTree(path)
      folder = FS.lookupPath(path).node
      folders.set(path, folder)
    }
    return folder
  }
  getFolder(root)
  for (const { name, isFolder, content } of readTarEntries(new Uint8Array(image))) {
    const path = root + name.replace(/\/$/, '')
    if (isFolder) getFolder(path)
    else {
      const slashIndex = path.lastIndexOf('/')
      const file = MEMFS.createNode(
        getFolder(path.slice(0, slashIndex)),
        path.slice(slashIndex + 1),
        fileMode,
        0,
      )
      if (content.length === 0) continue
      file.contents = content
      file.usedBytes = content.length
    }
  }
}
