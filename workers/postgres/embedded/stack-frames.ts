/**
 * PostgreSQL measures the depth of a recursion by the stack in the memory. A function whose
 * variables are all in WebAssembly's locals has no frame there, so V8's stack would overflow first
 * and end the database. Each such function that checks the depth moves to a new index, and a
 * wrapper with a small frame takes its place.
 */
import { functionIndexes, importedFunctionCount } from './pglite-internals.ts'
import { encodeNumber, opcodes } from './wasm-encoding.ts'
import { findCodeStart, WasmReader } from './wasm-reader.ts'

const frameBytes = 16
const stackPointer = 0
const { check_stack_depth: checkIndex } = functionIndexes
/** The file has the shortest encoding of the index, which takes two bytes. */
const depthCheck = Uint8Array.of(opcodes.call, (checkIndex & 127) | 128, checkIndex >>> 7)

export interface WrappedFunction {
  readonly index: number
  readonly typeIndex: number
  /** The original body, which must be appended to the file's functions. */
  readonly body: Buffer
  readonly wrapper: Buffer
}

/** The contents of the sections that declare and define the functions. */
export interface FunctionSections {
  readonly types: Buffer
  readonly functions: Buffer
  readonly code: Buffer
}

/** A wrapper does no harm, so the search need not tell instructions from their operands. */
export function wrapFramelessFunctions({
  types,
  functions,
  code,
}: FunctionSections): WrappedFunction[] {
  const parameterCounts = readParameterCounts(types)
  const [declarations, bodies] = [new WasmReader(functions), new WasmReader(code)]
  const count = declarations.readNumber()
  const wrapped: WrappedFunction[] = []
  let checkAt = code.indexOf(depthCheck)
  bodies.readNumber()
  for (let i = 0; checkAt >= 0; i++) {
    const typeIndex = declarations.readNumber()
    const bodyBytes = bodies.readNumber()
    bodies.offset += bodyBytes
    if (checkAt >= bodies.offset) continue
    checkAt = code.indexOf(depthCheck, bodies.offset)
    const body = code.subarray(bodies.offset - bodyBytes, bodies.offset)
    if (hasFrame(body)) continue
    const newIndex = importedFunctionCount + count + wrapped.length
    const wrapper = encodeWrapper(newIndex, parameterCounts[typeIndex]!)
    wrapped.push({ index: importedFunctionCount + i, typeIndex, body, wrapper })
  }
  return wrapped
}

function hasFrame(body: Buffer): boolean {
  const at = findCodeStart(body)
  return body[at] === opcodes.getGlobal && body[at + 1] === stackPointer
}

function readParameterCounts(types: Buffer): number[] {
  const reader = new WasmReader(types)
  return Array.from({ length: reader.readNumber() }, () => {
    const _form = reader.readNumber()
    const parameters = reader.readBlock()
    const _results = reader.readBlock()
    return parameters.length
  })
}

/** After an exception, the code that catches it restores the stack pointer. */
function encodeWrapper(target: number, parameterCount: number): Buffer {
  const moveStack = (operation: number): number[] => [
    ...[opcodes.getGlobal, stackPointer, opcodes.constant, frameBytes, operation],
    ...[opcodes.setGlobal, stackPointer],
  ]
  const localGroups = 0
  return Buffer.from([
    localGroups,
    ...moveStack(opcodes.subtract),
    ...Array.from({ length: parameterCount }, (_, i) => [opcodes.get, i]).flat(),
    ...[opcodes.call, ...encodeNumber(target)],
    ...moveStack(opcodes.add),
    opcodes.end,
  ])
}
