/** Implements a subset of `node:util`. */
import { installedGlobals } from '../../globals/installed-globals.ts'
import { createNodeArgumentTypeError } from '../../globals/node-errors.ts'
import { refuseMissingMembers } from '../../report-refusal.ts'
import { formatMessage } from '../../sdk/inspect/format-message.ts'
import {
  customInspectSymbol,
  type InspectOptions,
  inspectValue,
} from '../../sdk/inspect/inspect-value.ts'
import { isDeepEqual } from '../deep-equal.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { createUnsupportedError } from '../unsupported-api-errors.ts'

type Task = (...args: unknown[]) => unknown

const custom = Symbol.for('nodejs.util.promisify.custom')
const missingTypeTests =
  'isArgumentsObject isArrayBuffer isArrayBufferView isAsyncFunction isBigInt64Array ' +
  'isBigIntObject isBigUint64Array isBooleanObject isBoxedPrimitive isCryptoKey isEventTarget ' +
  'isExternal isFloat16Array isFloat32Array isFloat64Array isGeneratorFunction ' +
  'isGeneratorObject isInt8Array isInt16Array isInt32Array isKeyObject isMapIterator ' +
  'isModuleNamespaceObject isNativeError isNumberObject isPromise isProxy isSetIterator ' +
  'isSharedArrayBuffer isStringObject isSymbolObject isTypedArray isUint8ClampedArray ' +
  'isUint16Array isUint32Array isWeakMap isWeakSet'

/** Has the tests that amqplib needs to encode a header. The realm has no shared buffers. */
function createTypeTests(): object {
  const tests = {
    isAnyArrayBuffer: (value: unknown): boolean => value instanceof ArrayBuffer,
    isDataView: (value: unknown): boolean => value instanceof DataView,
    isDate: (value: unknown): boolean => value instanceof Date,
    isMap: (value: unknown): boolean => value instanceof Map,
    isRegExp: (value: unknown): boolean => value instanceof RegExp,
    isSet: (value: unknown): boolean => value instanceof Set,
    isUint8Array: (value: unknown): boolean => value instanceof Uint8Array,
  }
  return refuseMissingMembers(tests, 'util.types', missingTypeTests, 'Use instanceof.')
}

/** Also accepts the older signature, in which `showHidden` and `depth` are separate arguments. */
function inspect(value: unknown, given?: unknown, depth?: number | null): string {
  const options = typeof given === 'object' ? { ...given } : { showHidden: given, depth }
  for (const name of ['colors', 'getters', 'numericSeparator', 'showHidden', 'maxStringLength']) {
    if (Reflect.get(options, name))
      throw createUnsupportedError(`The option ${name} of util.inspect()`, 'Remove it.')
  }
  return inspectValue(value, options as InspectOptions)
}

export function createUtilModule({ getBinding, loadModule }: BuiltinModuleContext): object {
  function promisify(task: Task): unknown {
    if (typeof task !== 'function')
      throw createNodeArgumentTypeError('original', 'of type function', task)
    if (custom in task) return task[custom]
    const timer = ['setTimeout', 'setImmediate'].find((name) => task === getBinding(name))
    if (timer !== undefined) return loadModule('timers/promises')[timer]
    return function (this: unknown, ...args: unknown[]): Promise<unknown> {
      return new Promise((resolve, reject) => {
        task.call(this, ...args, (error: unknown, value: unknown) =>
          error ? reject(error) : resolve(value),
        )
      })
    }
  }
  /** As in Node.js, each code is reported once, and so is each function without a code. */
  const reported = new Set<unknown>()
  function deprecate(task: Task, message: string, code?: string): Task {
    return function deprecated(this: unknown, ...args: unknown[]): unknown {
      if (!reported.has(code ?? deprecated)) {
        reported.add(code ?? deprecated)
        const emitWarning = loadModule('process').emitWarning as Task
        emitWarning(message, 'DeprecationWarning', code)
      }
      return new.target ? Reflect.construct(task, args) : task.apply(this, args)
    }
  }
  return {
    deprecate,
    types: createTypeTests(),
    format: (...parts: unknown[]): string => formatMessage(parts),
    inspect: Object.assign(inspect.bind(null), { custom: customInspectSymbol }),
    isDeepStrictEqual: (a: unknown, b: unknown): boolean => isDeepEqual(a, b, true),
    callbackify: (task: (...args: unknown[]) => Promise<unknown>): Task =>
      function (this: unknown, ...args: unknown[]): void {
        const callback = args.pop()
        const nextTick = loadModule('process').nextTick as Task
        task.apply(this, args).then(
          (value) => nextTick(callback, null, value),
          (error) => nextTick(callback, error),
        )
      },
    inherits: (child: Task, parent: Task): void =>
      Object.setPrototypeOf(child.prototype, parent.prototype),
    promisify: Object.assign(promisify, { custom }),
    TextEncoder: installedGlobals.TextEncoder,
    TextDecoder: installedGlobals.TextDecoder,
  }
}
