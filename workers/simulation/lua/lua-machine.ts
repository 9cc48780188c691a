/**
 * Runs the reference implementation of Lua 5.1, compiled to WebAssembly. The module's system calls
 * throw an error, so it can reach only the functions that {@link LuaMachine.push} gives it.
 */
import { toEscapedBytes } from '../../../app/simulation/engine/sockets/utf8.ts'

type ExportName =
  | `lua_${'gettop' | 'settop' | 'type' | 'checkstack' | 'createtable' | 'pcall' | 'error'}`
  | `lua_${'rawget' | 'rawset' | 'sethook'}`
  | `lua_push${'nil' | 'number' | 'boolean' | 'lstring' | 'cclosure' | 'lightuserdata'}`
  | `lua_to${'number' | 'boolean' | 'lstring'}`
  | `luaL_${'newstate' | 'openlibs' | 'loadstring' | 'checknumber'}`
  | ('malloc' | 'free' | 'setThrew' | '__wasm_call_ctors')
  | ('emscripten_stack_init' | 'emscripten_stack_get_current' | '_emscripten_stack_restore')
type NativeFunction = (...args: number[]) => number
type LuaExports = Record<ExportName, NativeFunction> & {
  readonly memory: { readonly buffer: ArrayBuffer }
  readonly __indirect_function_table: {
    get(index: number): NativeFunction
    grow(count: number, value: unknown): number
  }
}
/** The declarations of Node.js do not include WebAssembly. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object
  Instance: new (module: object, imports: object) => { exports: Record<string, unknown> }
}

export const LuaType = { nil: 0, boolean: 1, number: 3, string: 4, table: 5 } as const
/** Stands for a null pointer, which is the value of `cjson.null`. */
export const nullPointer = Symbol('null')

const longJump = Symbol('longjmp')
const countHookMask = 8
const pageBytes = 16_384

/** Only a WebAssembly function can enter a table, so this module imports and exports `task`. */
function toWasmFunction(task: (state: number) => unknown, kind: 'function' | 'hook'): unknown {
  const i32 = 0x7f
  const signature = kind === 'hook' ? [2, i32, i32, 0] : [1, i32, 1, i32]
  const name = [1, 'f'.charCodeAt(0)]
  const header = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]
  const types = [1, 6, 1, 0x60, ...signature]
  const imports = [2, 7, 1, ...name, ...name, 0, 0]
  const exports = [7, 5, 1, ...name, 0, 0]
  const module = new WebAssembly.Module(Uint8Array.of(...header, ...types, ...imports, ...exports))
  return new WebAssembly.Instance(module, { f: { f: task } }).exports.f
}

export class LuaMachine {
  readonly api: LuaExports
  /** The main thread. A function that Lua calls receives the calling coroutine instead. */
  readonly state: number
  readonly #memory: Buffer
  readonly #lengthPointer: number

  /** The memory never grows. `onFull` must throw. */
  constructor(wasm: Uint8Array, onFull: () => never) {
    const provided: Record<string, (...args: [number, number, number]) => unknown> = {
      emscripten_resize_heap: onFull,
      environ_sizes_get: (count, size) => {
        for (const pointer of [count, size]) this.#memory.writeUInt32LE(0, pointer)
      },
      environ_get: () => 0,
      _emscripten_throw_longjmp: () => {
        throw longJump
      },
      invoke_vii: (index, first, second) => {
        const stack = this.api.emscripten_stack_get_current()
        try {
          this.api.__indirect_function_table.get(index)(first, second)
        } catch (error) {
          if (error !== longJump) throw error
          this.api._emscripten_stack_restore(stack)
          this.api.setThrew(1, 0)
        }
      },
    }
    const deny = (name: string) => (): never => {
      throw new Error(`Lua cannot use the system call ${name}.`)
    }
    const env = new Proxy(provided, { get: (_, name: string) => provided[name] ?? deny(name) })
    const imports = { env, wasi_snapshot_preview1: env }
    this.api = new WebAssembly.Instance(new WebAssembly.Module(wasm), imports).exports as LuaExports
    this.#memory = Buffer.from(this.api.memory.buffer)
    this.api.emscripten_stack_init()
    this.api.__wasm_call_ctors()
    this.#lengthPointer = this.api.malloc(4)
    this.state = this.api.luaL_newstate()
    this.api.luaL_openlibs(this.state)
  }

  /** Pushes plain data, or a function that follows the protocol of a C function. Null is false. */
  push(state: number, value: unknown): void {
    const { api } = this
    if (!api.lua_checkstack(state, 3)) throw new RangeError('A value is nested too deeply.')
    if (value === undefined) api.lua_pushnil(state)
    else if (value === nullPointer) api.lua_pushlightuserdata(state, 0)
    else if (value === null || typeof value === 'boolean') api.lua_pushboolean(state, Number(value))
    else if (typeof value === 'number') api.lua_pushnumber(state, value)
    else if (typeof value === 'string') {
      this.#withText(value, (pointer, size) => api.lua_pushlstring(state, pointer, size))
    } else if (typeof value === 'function') {
      const native = toWasmFunction(value as NativeFunction, 'function')
      api.lua_pushcclosure(state, api.__indirect_function_table.grow(1, native), 0)
    } else {
      api.lua_createtable(state, 0, 0)
      for (const [key, field] of Object.entries(value)) {
        this.push(state, Array.isArray(value) ? Number(key) + 1 : key)
        this.push(state, field)
        api.lua_rawset(state, -3)
      }
    }
  }

  /** Pushes a chunk as a function. */
  load(source: string): void {
    this.#withText(source, (pointer) => this.#check(this.api.luaL_loadstring(this.state, pointer)))
  }

  /** Replaces the function at the top of the stack with its result. */
  call(argument: unknown): void {
    this.push(this.state, argument)
    this.#check(this.api.lua_pcall(this.state, 1, 1, 0))
  }

  /** The result is valid until Lua runs again. */
  readBytes(state: number, index: number): Buffer {
    const pointer = this.api.lua_tolstring(state, index, this.#lengthPointer)
    return this.#memory.subarray(pointer, pointer + this.#memory.readUInt32LE(this.#lengthPointer))
  }

  /** An exception from `hook` ends the script, and `pcall` cannot catch it. */
  callEvery(instructions: number, hook: () => void): void {
    const index = this.api.__indirect_function_table.grow(1, toWasmFunction(hook, 'hook'))
    this.api.lua_sethook(this.state, index, countHookMask, instructions)
  }

  /** Returns a function that restores the current state, including the addresses of new objects. */
  takeSnapshot(): () => void {
    const memory = this.#memory
    const emptyPage = Buffer.alloc(pageBytes)
    let end = memory.length
    while (memory.subarray(end - pageBytes, end).equals(emptyPage)) end -= pageBytes
    const bytes = Buffer.from(memory.subarray(0, end))
    const stack = this.api.emscripten_stack_get_current()
    return () => {
      memory.set(bytes)
      this.api._emscripten_stack_restore(stack)
    }
  }

  #check(status: number): void {
    if (status !== 0) throw new Error(this.readBytes(this.state, -1).toString())
  }

  #withText(text: string, use: (pointer: number, sizeBytes: number) => void): void {
    // A binary value from an outside client has lone surrogates.
    const bytes = /\p{Surrogate}/u.test(text) ? toEscapedBytes(`${text}\0`) : null
    const sizeBytes = bytes === null ? Buffer.byteLength(text) : bytes.length - 1
    const pointer = this.api.malloc(sizeBytes + 1)
    if (bytes === null) this.#memory.write(`${text}\0`, pointer)
    else this.#memory.set(bytes, pointer)
    use(pointer, sizeBytes)
    this.api.free(pointer)
  }
}
