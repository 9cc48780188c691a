/**
 * Byte-exact snapshots of an instance's in-memory files. Hooks find the changes, and snapshots
 * share unchanged 8 KB pages.
 */

import type { EmscriptenFileNode, PostgresModule } from './pglite-types.ts'
import {
  filePageSizeLog2,
  listAllFileNodes,
  watchDirectoryChanges,
  watchFileAttributes,
  watchFileWrites,
} from './track-file-changes.ts'

const noPages: ReadonlyMap<number, Uint8Array> = new Map()

/**
 * The backing array of a file. `pages` holds the pages that differ from `base`, except for those in
 * `written`.
 */
interface FileContent {
  readonly live: Uint8Array
  /** The original pages, each copied before its first write. */
  readonly base: Map<number, Uint8Array>
  pages: ReadonlyMap<number, Uint8Array>
  readonly written: Set<number>
}

interface NodeState {
  readonly node: EmscriptenFileNode
  readonly name: string
  readonly parent: EmscriptenFileNode
  readonly next: EmscriptenFileNode | null
  readonly mode: number
  readonly usedBytes: number
  readonly content: FileContent | null
  readonly pages: ReadonlyMap<number, Uint8Array>
  readonly entries: Record<string, EmscriptenFileNode> | null
}

/** A snapshot, which is opaque outside {@link FileSnapshotter}. */
export interface FileSnapshot {
  readonly nodes: ReadonlyMap<EmscriptenFileNode, NodeState>
  readonly names: readonly (EmscriptenFileNode | null | undefined)[]
  readonly nextInode: number
  readonly path: string
}

/** Each instance must have only one snapshotter. */
export class FileSnapshotter {
  readonly #module: PostgresModule
  readonly #contents = new WeakMap<Uint8Array, FileContent>()
  readonly #written = new Set<FileContent>()
  /** The saved entries of each directory that has not changed since they were saved. */
  readonly #entries = new WeakMap<EmscriptenFileNode, Record<string, EmscriptenFileNode>>()
  /** The snapshot that was last taken or restored, and the nodes that have changed since. */
  #last: FileSnapshot | null = null
  readonly #touched = new Set<EmscriptenFileNode>()
  /**
   * The snapshot that matches the name and location of every node, or null after a rename or
   * removal.
   */
  #layoutSnapshot: FileSnapshot | null = null
  /** The entries created since then. Creating an entry does not move any other. */
  #added: { readonly folder: EmscriptenFileNode; readonly name: string }[] = []

  constructor(module: PostgresModule) {
    this.#module = module
    watchFileAttributes(module, (node) => this.#touched.add(node))
    watchFileWrites(module, (node, from, to) => this.#touch(node, from, to))
    watchDirectoryChanges(module, (folder, name) => {
      this.#entries.delete(folder)
      if (name === undefined) this.#layoutSnapshot = null
      else this.#added.push({ folder, name })
    })
  }

  take(): FileSnapshot {
    const { FS } = this.#module
    this.#takePages()
    const nodes = new Map<EmscriptenFileNode, NodeState>()
    for (const node of listAllFileNodes(this.#module)) nodes.set(node, this.#captureNode(node))
    const state: FileSnapshot = {
      nodes,
      names: FS.nameTable.slice(),
      nextInode: FS.nextInode,
      path: FS.currentPath,
    }
    this.#layoutSnapshot = state
    this.#added = []
    this.#last = state
    this.#touched.clear()
    return state
  }

  /** Restores a snapshot byte for byte. */
  restore(state: FileSnapshot): void {
    for (const node of this.#last === state ? this.#touched : state.nodes.keys()) {
      const saved = state.nodes.get(node)
      if (saved !== undefined) this.#restoreFile(saved)
    }
    this.#last = state
    this.#touched.clear()
    if (this.#layoutSnapshot === state) this.#removeAdded()
    else this.#restoreLayout(state)
    this.#added = []
    const { FS } = this.#module
    FS.nextInode = state.nextInode
    FS.currentPath = state.path
  }

  /** Saves the pages written since the last snapshot. */
  #takePages(): void {
    for (const content of this.#written) {
      const pages = new Map(content.pages)
      for (const page of content.written) {
        const bytes = content.live.slice(page << filePageSizeLog2, (page + 1) << filePageSizeLog2)
        pages.set(page, bytes)
      }
      content.pages = pages
      content.written.clear()
    }
    this.#written.clear()
  }

  #captureNode(node: EmscriptenFileNode): NodeState {
    const { FS } = this.#module
    const { name, parent, mode, usedBytes } = node
    const content = FS.isFile(mode) ? this.#getContent(node.contents as Uint8Array) : null
    const isFolder = FS.isDir(mode) && node.contents !== undefined
    let entries = isFolder ? (this.#entries.get(node) ?? null) : null
    if (isFolder && entries === null) {
      entries = { ...(node.contents as Record<string, EmscriptenFileNode>) }
      this.#entries.set(node, entries)
    }
    const next = node.name_next
    const pages = content?.pages ?? noPages
    return { node, name, parent, next, mode, usedBytes, content, pages, entries }
  }

  /** A file's initial bytes may be in a signed array. Any byte array works here. */
  #getContent(live: Uint8Array): FileContent {
    let content = this.#contents.get(live)
    if (content === undefined) {
      content = { live, base: new Map(), pages: noPages, written: new Set() }
      this.#contents.set(live, content)
    }
    return content
  }

  #restoreFile({ node, mode, usedBytes, content, pages }: NodeState): void {
    node.mode = mode
    if (content === null) return
    this.#restoreContent(content, pages)
    node.contents = content.live
    node.usedBytes = usedBytes
  }

  #removeAdded(): void {
    for (const { folder, name } of this.#added.reverse()) {
      const entries = folder.contents as Record<string, EmscriptenFileNode>
      // Creating the entry may have failed.
      if (entries[name] !== undefined) this.#module.FS.destroyNode(entries[name])
      delete entries[name]
    }
  }

  #restoreLayout(state: FileSnapshot): void {
    for (const { node, name, parent, next, entries } of state.nodes.values()) {
      node.name = name
      node.parent = parent
      node.name_next = next
      if (entries === null || this.#entries.get(node) === entries) continue
      node.contents = { ...entries }
      this.#entries.set(node, entries)
    }
    const { nameTable } = this.#module.FS
    nameTable.length = state.names.length
    for (let i = 0; i < state.names.length; i++) nameTable[i] = state.names[i]
    this.#layoutSnapshot = state
  }

  #restoreContent(content: FileContent, pages: ReadonlyMap<number, Uint8Array>): void {
    if (content.pages === pages && content.written.size === 0) return
    const { live, base, written } = content
    for (const page of new Set([...written, ...content.pages.keys(), ...pages.keys()])) {
      const saved = pages.get(page)
      if (!written.has(page) && content.pages.get(page) === saved) continue
      live.set(saved ?? base.get(page)!, page << filePageSizeLog2)
    }
    content.pages = pages
    written.clear()
    this.#written.delete(content)
  }

  /**
   * Records the pages that are about to be written. A file that grows gets a new array, which no
   * snapshot references.
   */
  #touch(node: EmscriptenFileNode, from: number, to: number): void {
    this.#touched.add(node)
    const content = this.#contents.get(node.contents as Uint8Array)
    if (content === undefined) return
    const { live, base, written } = content
    this.#written.add(content)
    const end = Math.min(to, live.length)
    for (let page = from >>> filePageSizeLog2; page << filePageSizeLog2 < end; page++) {
      written.add(page)
      if (!base.has(page))
        base.set(page, live.slice(page << filePageSizeLog2, (page + 1) << filePageSizeLog2))
    }
  }
}
