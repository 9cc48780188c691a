/**
 * States of one Postgres to come back to, byte for byte, within ms: its WebAssembly memory and
 * its files in memory. A state shares with the others what has not changed, chunks of 64 KB of
 * memory and pages of 8 KB of a file. It rests on PGlite's internals, so the version is pinned and
 * `probe.test.ts` compares a restored database with fresh ones.
 *
 * Memory is compared (`memory.ts`); what happens to files is watched.
 */
import { allNodes, pageBits, watchAttributes, watchFolders, watchWrites } from './file-tracking.ts'
import { Memory, type MemoryState } from './memory-snapshot.ts'
import type { FileNode, FileStream, PostgresModule } from './pglite-types.ts'

const noPages: ReadonlyMap<number, Uint8Array> = new Map()

/** The array a file lies in. What differs from `base` is in `pages`, but for pages just written. */
interface Content {
  readonly live: Uint8Array
  /** Pages as they were when first seen, each copied before it was first written. */
  readonly base: Map<number, Uint8Array>
  pages: ReadonlyMap<number, Uint8Array>
  readonly written: Set<number>
}

interface NodeState {
  readonly node: FileNode
  readonly name: string
  readonly parent: FileNode
  readonly next: FileNode | null
  readonly mode: number
  readonly usedBytes: number
  readonly content: Content | null
  readonly pages: ReadonlyMap<number, Uint8Array>
  readonly entries: Record<string, FileNode> | null
}

/** A state; opaque to all but {@link States}. */
export interface State {
  readonly memory: MemoryState
  readonly nodes: ReadonlyMap<FileNode, NodeState>
  readonly names: readonly (FileNode | null | undefined)[]
  readonly streams: readonly ({ stream: FileStream; fields: object; shared: object } | null)[]
  readonly nextInode: number
  readonly path: string
  /** Bytes that no state before it holds. */
  readonly ownBytes: number
}

/** Takes and restores states of one instance, between statements; one of these an instance. */
export class States {
  /** The one it was in when this was made. */
  readonly first: State
  readonly #module: PostgresModule
  readonly #memory: Memory
  readonly #contents = new WeakMap<Uint8Array, Content>()
  readonly #written = new Set<Content>()
  /** Entries of each folder as they lie in a state, for those not touched since. */
  readonly #entries = new WeakMap<FileNode, Record<string, FileNode>>()
  /** The state it was last at, and the nodes that have been changed since. */
  #last: State | null = null
  readonly #touched = new Set<FileNode>()
  /** The state in which every node has its name and place; null after one of them has changed. */
  #placed: State | null = null
  /** Entries that have been made since, which moves no other. */
  #added: { readonly folder: FileNode; readonly name: string }[] = []

  /** `breakAt` and `chunks` are those of {@link Memory}. */
  constructor(module: PostgresModule, breakAt: number, chunks: readonly Buffer[]) {
    this.#module = module
    this.#memory = new Memory(module, breakAt, chunks)
    watchAttributes(module, (node) => this.#touched.add(node))
    watchWrites(module, (node, from, to) => this.#touch(node, from, to))
    watchFolders(module, (folder, name) => {
      this.#entries.delete(folder)
      if (name === undefined) this.#placed = null
      else this.#added.push({ folder, name })
    })
    this.first = this.#with(this.#memory.last())
  }

  /** What there is now. */
  take(): State {
    return this.#with(this.#memory.take())
  }

  #with(memory: MemoryState): State {
    const { FS } = this.#module
    const pagedBytes = this.#takePages()
    const nodes = new Map<FileNode, NodeState>()
    for (const node of allNodes(this.#module)) nodes.set(node, this.#nodeState(node))
    const state: State = {
      memory,
      nodes,
      names: FS.nameTable.slice(),
      streams: FS.streams.map((stream) =>
        stream ? { stream, fields: { ...stream }, shared: { ...stream.shared } } : null,
      ),
      nextInode: FS.nextInode,
      path: FS.currentPath,
      ownBytes: memory.ownBytes + pagedBytes,
    }
    this.#placed = state
    this.#added = []
    this.#last = state
    this.#touched.clear()
    return state
  }

  /** Puts everything back, byte for byte. */
  restore(state: State): void {
    this.#memory.restore(state.memory)
    for (const node of this.#last === state ? this.#touched : state.nodes.keys()) {
      const saved = state.nodes.get(node)
      if (saved !== undefined) this.#restoreFile(saved)
    }
    this.#last = state
    this.#touched.clear()
    if (this.#placed === state) this.#removeAdded()
    else this.#restorePlaces(state)
    this.#added = []
    const { FS } = this.#module
    FS.nextInode = state.nextInode
    FS.currentPath = state.path
    FS.streams.length = state.streams.length
    for (const [fd, saved] of state.streams.entries()) {
      if (saved !== null) {
        Object.assign(saved.stream, saved.fields)
        Object.assign(saved.stream.shared, saved.shared)
      }
      FS.streams[fd] = saved?.stream ?? null
    }
  }

  /** Moves what was written since the last state into the contents' pages. */
  #takePages(): number {
    let ownBytes = 0
    for (const content of this.#written) {
      const pages = new Map(content.pages)
      for (const page of content.written) {
        const bytes = content.live.slice(page << pageBits, (page + 1) << pageBits)
        pages.set(page, bytes)
        ownBytes += bytes.length
      }
      content.pages = pages
      content.written.clear()
    }
    this.#written.clear()
    return ownBytes
  }

  #nodeState(node: FileNode): NodeState {
    const { FS } = this.#module
    const { name, parent, mode, usedBytes } = node
    const content = FS.isFile(mode) ? this.#contentOf(node.contents as Uint8Array) : null
    const isFolder = FS.isDir(mode) && node.contents !== undefined
    let entries = isFolder ? (this.#entries.get(node) ?? null) : null
    if (isFolder && entries === null) {
      entries = { ...(node.contents as Record<string, FileNode>) }
      this.#entries.set(node, entries)
    }
    const next = node.name_next
    const pages = content?.pages ?? noPages
    return { node, name, parent, next, mode, usedBytes, content, pages, entries }
  }

  /** A file's first bytes may have come as signed ones: any array of bytes will do. */
  #contentOf(live: Uint8Array): Content {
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
      const entries = folder.contents as Record<string, FileNode>
      // Making it may have failed.
      if (entries[name] !== undefined) this.#module.FS.destroyNode(entries[name])
      delete entries[name]
    }
  }

  #restorePlaces(state: State): void {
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
    this.#placed = state
  }

  #restoreContent(content: Content, pages: ReadonlyMap<number, Uint8Array>): void {
    if (content.pages === pages && content.written.size === 0) return
    const { live, base, written } = content
    for (const page of new Set([...written, ...content.pages.keys(), ...pages.keys()])) {
      const saved = pages.get(page)
      if (!written.has(page) && content.pages.get(page) === saved) continue
      live.set(saved ?? base.get(page)!, page << pageBits)
    }
    content.pages = pages
    written.clear()
    this.#written.delete(content)
  }

  /** Notes pages about to be written. A file that grows gets a new array, which no state knows. */
  #touch(node: FileNode, from: number, to: number): void {
    this.#touched.add(node)
    const content = this.#contents.get(node.contents as Uint8Array)
    if (content === undefined) return
    const { live, base, written } = content
    this.#written.add(content)
    const end = Math.min(to, live.length)
    for (let page = from >>> pageBits; page << pageBits < end; page++) {
      written.add(page)
      if (!base.has(page)) base.set(page, live.slice(page << pageBits, (page + 1) << pageBits))
    }
  }
}
