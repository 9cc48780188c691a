/**
 * The allowlist of JavaScript built-ins. Unlisted built-ins are removed, so that a newer V8 cannot
 * introduce nondeterminism unnoticed. For example, Electron has `Math.sumPrecise`, and Node.js
 * 26 does not. A test reports the unlisted built-ins of Node.js.
 */

/** The allowed members of each object. An `@@` prefix denotes a well-known symbol. */
const allowlist: Readonly<Record<string, string>> = {
  '': `
    AggregateError Array ArrayBuffer AsyncDisposableStack BigInt BigInt64Array BigUint64Array
    Boolean DataView Date DisposableStack Error EvalError Float16Array Float32Array
    Float64Array Function Infinity Int16Array Int32Array Int8Array Iterator JSON Map Math NaN
    Number Object Promise Proxy RangeError ReferenceError Reflect RegExp Set String
    SuppressedError Symbol SyntaxError Temporal TypeError URIError Uint16Array Uint32Array
    Uint8Array Uint8ClampedArray WeakMap WeakSet decodeURI decodeURIComponent encodeURI
    encodeURIComponent escape globalThis isFinite isNaN parseFloat parseInt undefined unescape
  `,
  Array: '@@species from fromAsync isArray of',
  'Array.prototype': `
    @@iterator at concat copyWithin entries every fill filter find findIndex findLast
    findLastIndex flat flatMap forEach includes indexOf join keys lastIndexOf map pop push
    reduce reduceRight reverse shift slice some sort splice toLocaleString toReversed toSorted
    toSpliced toString unshift values with
  `,
  ArrayBuffer: '@@species isView',
  'ArrayBuffer.prototype': `
    byteLength detached maxByteLength resizable resize slice transfer transferToFixedLength
  `,
  'AsyncDisposableStack.prototype': `
    @@asyncDispose adopt defer disposeAsync disposed move use
  `,
  BigInt: 'asIntN asUintN',
  'BigInt.prototype': 'toLocaleString toString valueOf',
  'Boolean.prototype': 'toString valueOf',
  'DataView.prototype': `
    buffer byteLength byteOffset getBigInt64 getBigUint64 getFloat16 getFloat32 getFloat64
    getInt16 getInt32 getInt8 getUint16 getUint32 getUint8 setBigInt64 setBigUint64
    setFloat16 setFloat32 setFloat64 setInt16 setInt32 setInt8 setUint16 setUint32 setUint8
  `,
  Date: 'UTC now parse',
  'Date.prototype': `
    @@toPrimitive getDate getDay getFullYear getHours getMilliseconds getMinutes getMonth
    getSeconds getTime getTimezoneOffset getUTCDate getUTCDay getUTCFullYear getUTCHours
    getUTCMilliseconds getUTCMinutes getUTCMonth getUTCSeconds getYear setDate setFullYear
    setHours setMilliseconds setMinutes setMonth setSeconds setTime setUTCDate setUTCFullYear
    setUTCHours setUTCMilliseconds setUTCMinutes setUTCMonth setUTCSeconds setYear
    toDateString toGMTString toISOString toJSON toLocaleDateString toLocaleString
    toLocaleTimeString toString toTemporalInstant toTimeString toUTCString valueOf
  `,
  'DisposableStack.prototype': '@@dispose adopt defer dispose disposed move use',
  Error: 'captureStackTrace isError stackTraceLimit',
  'Error.prototype': 'toString',
  'Function.prototype': '@@hasInstance apply bind call toString',
  Iterator: 'concat from',
  'Iterator.prototype': `
    @@dispose @@iterator drop every filter find flatMap forEach map reduce some take toArray
  `,
  JSON: 'isRawJSON parse rawJSON stringify',
  Map: '@@species groupBy',
  'Map.prototype': `
    @@iterator clear delete entries forEach get getOrInsert getOrInsertComputed has keys set
    size values
  `,
  Math: `
    E LN10 LN2 LOG10E LOG2E PI SQRT1_2 SQRT2 abs acos acosh asin asinh atan atan2 atanh cbrt
    ceil clz32 cos cosh exp expm1 f16round floor fround hypot imul log log10 log1p log2 max
    min pow random round sign sin sinh sqrt tan tanh trunc
  `,
  Number: `
    EPSILON MAX_SAFE_INTEGER MAX_VALUE MIN_SAFE_INTEGER MIN_VALUE NEGATIVE_INFINITY NaN
    POSITIVE_INFINITY isFinite isInteger isNaN isSafeInteger parseFloat parseInt
  `,
  'Number.prototype': 'toExponential toFixed toLocaleString toPrecision toString valueOf',
  Object: `
    assign create defineProperties defineProperty entries freeze fromEntries
    getOwnPropertyDescriptor getOwnPropertyDescriptors getOwnPropertyNames
    getOwnPropertySymbols getPrototypeOf groupBy hasOwn is isExtensible isFrozen isSealed keys
    preventExtensions seal setPrototypeOf values
  `,
  'Object.prototype': `
    __defineGetter__ __defineSetter__ __lookupGetter__ __lookupSetter__ __proto__
    hasOwnProperty isPrototypeOf propertyIsEnumerable toLocaleString toString valueOf
  `,
  Promise: '@@species all allSettled any race reject resolve try withResolvers',
  'Promise.prototype': 'catch finally then',
  Proxy: 'revocable',
  Reflect: `
    apply construct defineProperty deleteProperty get getOwnPropertyDescriptor getPrototypeOf
    has isExtensible ownKeys preventExtensions set setPrototypeOf
  `,
  RegExp: `
    $& $' $+ $1 $2 $3 $4 $5 $6 $7 $8 $9 $_ $\` @@species escape input lastMatch lastParen
    leftContext rightContext
  `,
  'RegExp.prototype': `
    @@match @@matchAll @@replace @@search @@split compile dotAll exec flags global hasIndices
    ignoreCase multiline source sticky test toString unicode unicodeSets
  `,
  Set: '@@species',
  'Set.prototype': `
    @@iterator add clear delete difference entries forEach has intersection isDisjointFrom
    isSubsetOf isSupersetOf keys size symmetricDifference union values
  `,
  String: 'fromCharCode fromCodePoint raw',
  'String.prototype': `
    @@iterator anchor at big blink bold charAt charCodeAt codePointAt concat endsWith fixed
    fontcolor fontsize includes indexOf isWellFormed italics lastIndexOf link localeCompare
    match matchAll normalize padEnd padStart repeat replace replaceAll search slice small
    split startsWith strike sub substr substring sup toLocaleLowerCase toLocaleUpperCase
    toLowerCase toString toUpperCase toWellFormed trim trimEnd trimLeft trimRight trimStart
    valueOf
  `,
  Symbol: `
    asyncDispose asyncIterator dispose for hasInstance isConcatSpreadable iterator keyFor
    match matchAll replace search species split toPrimitive toStringTag unscopables
  `,
  'Symbol.prototype': '@@toPrimitive description toString valueOf',
  Temporal: `
    Duration Instant Now PlainDate PlainDateTime PlainMonthDay PlainTime PlainYearMonth
    ZonedDateTime
  `,
  Uint8Array: 'fromBase64 fromHex',
  'Uint8Array.prototype': 'setFromBase64 setFromHex toBase64 toHex',
  'WeakMap.prototype': 'delete get getOrInsert getOrInsertComputed has set',
  'WeakSet.prototype': 'add delete has',
}

/**
 * Built-ins that are removed deliberately, because they expose real time, scheduling, or the
 * locale, or let code escape the sandbox.
 */
const denylist =
  'WebAssembly Atomics SharedArrayBuffer WeakRef FinalizationRegistry Intl console eval'

/** Standard properties of functions and prototypes, which are always allowed. */
const standardProperties = new Set(
  `length name message prototype constructor arguments caller BYTES_PER_ELEMENT @@toStringTag
  @@unscopables`.split(/\s+/),
)

const splitNames = (text: string) => text.trim().split(/\s+/)
const allowedNames = new Set(
  Object.entries(allowlist).flatMap(([owner, row]) =>
    splitNames(row).map((name) => (owner === '' ? name : `${owner}.${name}`)),
  ),
)

interface Member {
  readonly name: string
  readonly owner: object
  readonly key: string | symbol
}

function listMembers(owner: object, path: string): Member[] {
  const members = Reflect.ownKeys(owner).map((key) => {
    const memberName =
      typeof key === 'string' ? key : `@@${key.description?.replace('Symbol.', '')}`
    return { name: path + memberName, owner, key, word: memberName }
  })
  return path === ''
    ? members
    : members.filter(({ word: memberName }) => !standardProperties.has(memberName))
}

/** Lists the realm's globals, and the static and prototype members of the allowed ones. */
function listAllMembers(realm: object): Member[] {
  const globals = listMembers(realm, '')
  const inner = globals.flatMap(({ name, key }) => {
    const value: unknown = Reflect.getOwnPropertyDescriptor(realm, key)!.value
    if (!allowedNames.has(name) || value === realm) return []
    if (typeof value === 'object' && value !== null) return listMembers(value, `${name}.`)
    if (typeof value !== 'function') return []
    const { prototype } = value
    const prototypeMembers = prototype ? listMembers(prototype, `${name}.prototype.`) : []
    return [...listMembers(value, `${name}.`), ...prototypeMembers]
  })
  return [...globals, ...inner]
}

/** Removes every built-in that is not on the allowlist. */
export function removeUnlistedBuiltins(realm: object): void {
  for (const { name, owner, key } of listAllMembers(realm)) {
    if (!allowedNames.has(name)) Reflect.deleteProperty(owner, key)
  }
}

/**
 * Returns the built-ins that neither list mentions, and the allowed built-ins that are missing.
 */
export function diffBuiltinsWithAllowlist(realm: object): { unknown: string[]; missing: string[] } {
  const names = listAllMembers(realm).map(({ name }) => name)
  const listed = new Set([...allowedNames, ...splitNames(denylist)])
  return {
    unknown: names.filter((name) => !listed.has(name)),
    missing: [...allowedNames].filter((name) => !names.includes(name)),
  }
}
