/**
 * What the language has here, whatever a Node's V8 has learnt since. A name that stands in no row
 * is taken away, so that nothing gets in unseen, as `Temporal` would have let in the machine's
 * clock; a test tells of it, on every Node.
 */

/**
 * Owner → its members. Those with `?` are left where a Node has them; the others are everywhere,
 * some by `newer.ts`. `@@` begins a symbol's name.
 */
const rows: Readonly<Record<string, string>> = {
  '': `
    AggregateError Array ArrayBuffer AsyncDisposableStack? BigInt BigInt64Array BigUint64Array
    Boolean DataView Date DisposableStack? Error EvalError Float16Array? Float32Array
    Float64Array Function Infinity Int16Array Int32Array Int8Array Iterator JSON Map Math NaN
    Number Object Promise Proxy RangeError ReferenceError Reflect RegExp Set String
    SuppressedError? Symbol SyntaxError TypeError URIError Uint16Array Uint32Array Uint8Array
    Uint8ClampedArray WeakMap WeakSet decodeURI decodeURIComponent encodeURI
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
    byteLength detached? maxByteLength resizable resize slice transfer? transferToFixedLength?
  `,
  'AsyncDisposableStack.prototype': `
    @@asyncDispose? adopt? defer? disposeAsync? disposed? move? use?
  `,
  BigInt: 'asIntN asUintN',
  'BigInt.prototype': 'toLocaleString toString valueOf',
  'Boolean.prototype': 'toString valueOf',
  'DataView.prototype': `
    buffer byteLength byteOffset getBigInt64 getBigUint64 getFloat16? getFloat32 getFloat64
    getInt16 getInt32 getInt8 getUint16 getUint32 getUint8 setBigInt64 setBigUint64
    setFloat16? setFloat32 setFloat64 setInt16 setInt32 setInt8 setUint16 setUint32 setUint8
  `,
  Date: 'UTC now parse',
  'Date.prototype': `
    @@toPrimitive getDate getDay getFullYear getHours getMilliseconds getMinutes getMonth
    getSeconds getTime getTimezoneOffset getUTCDate getUTCDay getUTCFullYear getUTCHours
    getUTCMilliseconds getUTCMinutes getUTCMonth getUTCSeconds getYear setDate setFullYear
    setHours setMilliseconds setMinutes setMonth setSeconds setTime setUTCDate setUTCFullYear
    setUTCHours setUTCMilliseconds setUTCMinutes setUTCMonth setUTCSeconds setYear
    toDateString toGMTString toISOString toJSON toLocaleDateString toLocaleString
    toLocaleTimeString toString toTimeString toUTCString valueOf
  `,
  'DisposableStack.prototype': '@@dispose? adopt? defer? dispose? disposed? move? use?',
  Error: 'captureStackTrace isError stackTraceLimit',
  'Error.prototype': 'toString',
  'Function.prototype': '@@hasInstance apply bind call toString',
  Iterator: 'concat? from',
  'Iterator.prototype': `
    @@dispose? @@iterator drop every filter find flatMap forEach map reduce some take toArray
  `,
  JSON: 'isRawJSON? parse rawJSON? stringify',
  Map: '@@species groupBy',
  'Map.prototype': `
    @@iterator clear delete entries forEach get getOrInsert? getOrInsertComputed? has keys set
    size values
  `,
  Math: `
    E LN10 LN2 LOG10E LOG2E PI SQRT1_2 SQRT2 abs acos acosh asin asinh atan atan2 atanh cbrt
    ceil clz32 cos cosh exp expm1 f16round? floor fround hypot imul log log10 log1p log2 max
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
  Uint8Array: 'fromBase64? fromHex?',
  'Uint8Array.prototype': 'setFromBase64? setFromHex? toBase64? toHex?',
  'WeakMap.prototype': 'delete get getOrInsert? getOrInsertComputed? has set',
  'WeakSet.prototype': 'add delete has',
}

/** Known, and taken away: these would let real time, order or language in, or work out. */
const absent = `
  WebAssembly Atomics SharedArrayBuffer WeakRef FinalizationRegistry Intl Temporal console eval
  Date.prototype.toTemporalInstant
`

/** Parts of every function or prototype. */
const ordinary = new Set(
  `length name message prototype constructor arguments caller BYTES_PER_ELEMENT @@toStringTag
  @@unscopables`.split(/\s+/),
)

const wordsOf = (text: string) => text.trim().split(/\s+/)
/** `Owner.name` → whether every Node has it. */
const known = new Map<string, boolean>()
for (const [owner, row] of Object.entries(rows)) {
  for (const word of wordsOf(row)) {
    const name = owner === '' ? word : `${owner}.${word}`
    known.set(name.replace('?', ''), !name.endsWith('?'))
  }
}

interface Member {
  readonly name: string
  readonly owner: object
  readonly key: string | symbol
}

function membersOf(owner: object, path: string): Member[] {
  const members = Reflect.ownKeys(owner).map((key) => {
    const word = typeof key === 'string' ? key : `@@${key.description?.replace('Symbol.', '')}`
    return { name: path + word, owner, key, word }
  })
  return path === '' ? members : members.filter(({ word }) => !ordinary.has(word))
}

/** The realm's globals, and the members of those that have a row or are functions. */
function allMembers(realm: object): Member[] {
  const globals = membersOf(realm, '')
  const inner = globals.flatMap(({ name, key }) => {
    const value: unknown = Reflect.getOwnPropertyDescriptor(realm, key)!.value
    if (!known.has(name) || value === realm) return []
    if (typeof value === 'object' && value !== null) return membersOf(value, `${name}.`)
    if (typeof value !== 'function') return []
    const { prototype } = value
    const below = prototype ? membersOf(prototype, `${name}.prototype.`) : []
    return [...membersOf(value, `${name}.`), ...below]
  })
  return [...globals, ...inner]
}

/** Takes away what no row has. */
export function trimLanguage(realm: object): void {
  for (const { name, owner, key } of allMembers(realm)) {
    if (!known.has(name)) Reflect.deleteProperty(owner, key)
  }
}

/** What a realm has that nobody has thought about yet, and what it lacks. */
export function differences(realm: object): { unknown: string[]; missing: string[] } {
  const names = allMembers(realm).map(({ name }) => name)
  const decided = new Set([...known.keys(), ...wordsOf(absent)])
  return {
    unknown: names.filter((name) => !decided.has(name)),
    missing: [...known].filter(([name, all]) => all && !names.includes(name)).map(([name]) => name),
  }
}
