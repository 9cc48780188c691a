/**
 * Types for the parts of PGlite's WebAssembly module and in-memory file system that Orrery uses.
 */

/** A file, directory, link, or device. */
export interface EmscriptenFileNode {
  readonly id: number
  name: string
  mode: number
  parent: EmscriptenFileNode
  name_next: EmscriptenFileNode | null
  rdev: number
  /** The bytes of a file, or the entries of a directory by name. */
  contents: Uint8Array | Record<string, EmscriptenFileNode>
  usedBytes: number
  link?: string
  node_ops: unknown
  stream_ops: unknown
}

/** An open file. Duplicated descriptors have the same `shared` object. */
export interface EmscriptenFileStream {
  node: EmscriptenFileNode
  fd: number
  shared: Record<string, unknown>
  [field: string]: unknown
}

interface DeviceOperations {
  read(stream: unknown, buffer: Uint8Array, at: number, length: number): number
}
type Operation = (...values: never[]) => unknown

/** The Emscripten file system. */
export interface EmscriptenFileSystem {
  readonly root: EmscriptenFileNode
  nameTable: (EmscriptenFileNode | null | undefined)[]
  streams: (EmscriptenFileStream | null | undefined)[]
  devices: { stream_ops: DeviceOperations }[]
  nextInode: number
  currentPath: string
  isFile(mode: number): boolean
  isDir(mode: number): boolean
  lookupPath(path: string): { node: EmscriptenFileNode }
  readdir(path: string): string[]
  /** With `canOwn`, the file uses the given bytes without copying them. */
  writeFile(path: string, bytes: Uint8Array, options?: { canOwn?: boolean }): void
  mkdirTree(path: string): void
  readFile(path: string): Uint8Array
  /** Removes a node from {@link nameTable}. */
  destroyNode(node: EmscriptenFileNode): void
  unlink(path: string): void
  open(path: string, flags: number): EmscriptenFileStream
}

type Write = (
  stream: EmscriptenFileStream,
  bytes: Uint8Array,
  at: number,
  length: number,
  position: number,
  canOwn?: boolean,
) => number

/** The operations of the in-memory file system. All nodes share these objects. */
export interface EmscriptenMemoryFs {
  ops_table: Record<'dir' | 'file' | 'link' | 'chrdev', { node: Record<string, Operation> }> & {
    file: { stream: { write: Write } }
  }
  stream_ops: { write: Write }
  createNode(
    folder: EmscriptenFileNode,
    name: string,
    mode: number,
    device: number,
  ): EmscriptenFileNode
  resizeFileStorage(node: EmscriptenFileNode, bytes: number): void
  expandFileStorage(node: EmscriptenFileNode, neededBytes: number): void
}

/** The module as Emscripten's JavaScript glue exposes it. */
export interface PostgresModule {
  readonly HEAPU8: Uint8Array
  readonly FS: EmscriptenFileSystem
  readonly MEMFS: EmscriptenMemoryFs
  /** Called for each of PostgreSQL's installation files. */
  FS_createDataFile: (path: string, name: null, bytes: Uint8Array) => void
  addFunction(callback: (first: number, second: number) => unknown, signature: string): number
  stackSave(): number
  stackRestore(pointer: number): void
}

/** The functions of PostgreSQL that Orrery calls. `patch-wasm.ts` exports some of them. */
export interface PostgresExports {
  malloc(bytes: number): number
  palloc(bytes: number): number
  raise(signal: number): number
  errstart(level: number, domainAt: number): number
  errcode(code: number): number
  errmsg_internal(formatAt: number, argumentsAt: number): number
  errfinish(fileAt: number, line: number, functionAt: number): void
  pgl_set_rw_cbs(read: number, write: number): void
  /** Creates the client's connection and loads the rules of authentication. */
  pgl_startPGlite(): void
  pgl_pq_flush(): void
  pq_buffer_remaining_data(): number
  RegisterXactCallback(callback: number, argument: number): void
  RegisterSubXactCallback(callback: number, argument: number): void
  IsTransactionState(): number
  InitProcess(): void
  ProcessStartupPacket(port: number, cancelRequestAt: number): number
  PostgresMain(databaseAt: number, userAt: number): void
  PostgresMainLoopOnce(): void
  PostgresMainLongJmp(): void
}

/** The system calls that create state outside PostgreSQL's memory. */
export interface EmscriptenSystemCalls {
  /** Returns a file descriptor, or a negated error number. */
  __syscall_openat(folder: number, pathAt: number, flags: number, more: number): number
  /** Writes two file descriptors to an address. */
  __syscall_pipe2(at: number, flags: number): number
  /** Grows the memory to at least this size, or returns false. */
  emscripten_resize_heap(bytes: number): boolean
}

/** An opaque compiled module. */
export type WasmModule = object & { readonly wasm?: never }
export type WasmImports = Record<string, Record<string, unknown>>
export interface WasmInstance {
  readonly exports: PostgresExports
}

interface WasmSymbol {
  readonly kind: string
  readonly name: string
}

type ImportedFunction = (...values: number[]) => unknown

/** Replaces an imported function, and keeps the signature that Emscripten attached to it. */
export function replaceImport(
  imports: WasmImports,
  name: string,
  wrap: (original: ImportedFunction) => ImportedFunction,
): void {
  const original = imports.env![name] as ImportedFunction & { sig?: string }
  const replacement = Object.assign(wrap(original), { sig: original.sig })
  for (const namespace of Object.values(imports))
    if (Object.hasOwn(namespace, name)) namespace[name] = replacement
}

/** The required subset of the standard WebAssembly object, which Node's types omit. */
export const webAssemblyApi = (
  globalThis as unknown as {
    WebAssembly: {
      Module: {
        new (bytes: Uint8Array): WasmModule
        imports(module: WasmModule): WasmSymbol[]
        exports(module: WasmModule): WasmSymbol[]
      }
      compile(bytes: Uint8Array): Promise<WasmModule>
      instantiate(module: WasmModule, imports: WasmImports): Promise<WasmInstance>
    }
  }
).WebAssembly
