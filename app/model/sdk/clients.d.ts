/** The clients of the components that a lab can declare. */

/** The part of the `redis` package that works with a cache component. */
declare module 'redis' {
  type OneOrMany<Item> = Item | readonly Item[]
  type Pairs<Value> =
    Readonly<Record<string, Value>> | readonly (readonly [string, Value])[] | readonly Value[]
  type ExpireMode = 'NX' | 'XX' | 'GT' | 'LT'
  /** A number, `-inf`, `+inf`, or an exclusive bound such as `(5`. */
  type ScoreBound = number | string
  type GeoUnits = 'm' | 'km' | 'mi' | 'ft'
  type GeoShape = { unit: GeoUnits } & ({ radius: number } | { width: number; height: number })
  type GeoReplyWith = 'WITHDIST' | 'WITHHASH' | 'WITHCOORD'

  interface SetOptions {
    expiration?: { type: 'EX' | 'PX' | 'EXAT' | 'PXAT'; value: number } | 'KEEPTTL'
    /** `NX` sets only a missing key, and `XX` only an existing one. */
    condition?: 'NX' | 'XX' | 'IFEQ' | 'IFNE'
    /** The value with which `IFEQ` and `IFNE` compare the current value. */
    matchValue?: string
    /** Returns the previous value instead of `OK`. */
    GET?: boolean
    /** The TTL in seconds. */
    EX?: number
    /** The TTL in milliseconds. */
    PX?: number
    EXAT?: number
    PXAT?: number
    KEEPTTL?: boolean
    NX?: boolean
    XX?: boolean
  }
  interface EvalOptions {
    /** The script reads these as `KEYS[1]` and so on. */
    keys?: readonly string[]
    /** The script reads these as `ARGV[1]` and so on. */
    arguments?: readonly string[]
  }
  interface AddOptions {
    /** `NX` only adds members, and `XX` only updates them. */
    condition?: 'NX' | 'XX'
    /** Counts the changed members in addition to the new ones. */
    CH?: boolean
    NX?: boolean
    XX?: boolean
  }
  interface ZAddOptions extends AddOptions {
    /** Updates a member only if the new score is less or greater. */
    comparison?: 'LT' | 'GT'
    LT?: boolean
    GT?: boolean
  }
  interface LimitOptions {
    LIMIT?: { offset: number; count: number }
  }
  interface ZRangeOptions extends LimitOptions {
    /** Treats the bounds as scores instead of ranks. */
    BY?: 'SCORE'
    /** Starts at the highest score. With `BY`, pass the upper bound first. */
    REV?: boolean
  }
  interface SortedSetMember {
    value: string
    score: number
  }
  interface GeoCoordinates {
    longitude: number
    latitude: number
  }
  interface GeoSearchOptions {
    SORT?: 'ASC' | 'DESC'
    /** Returns the nearest members. With `ANY`, the search stops at the first ones it finds. */
    COUNT?: number | { value: number; ANY?: boolean }
  }
  interface GeoReplyWithMember {
    member: string
    distance?: number
    hash?: number
    coordinates?: GeoCoordinates
  }
  type ListSide = 'LEFT' | 'RIGHT'
  interface StreamMessage {
    id: string
    /** When a consumer reads its pending entries again, this is null for a deleted entry. */
    message: Record<string, string>
  }
  type StreamPositions = OneOrMany<{ key: string; id: string }>
  type StreamPages = { name: string; messages: StreamMessage[] }[] | null
  interface CountOptions {
    COUNT?: number
  }
  interface XReadOptions extends CountOptions {
    /** The milliseconds to wait for an entry, or 0 for no limit. It blocks the connection. */
    BLOCK?: number
  }
  interface XAddOptions {
    /** Removes old entries, even if a group has not processed them. `~` can keep more. */
    TRIM?: {
      strategy: 'MAXLEN' | 'MINID'
      strategyModifier?: '=' | '~'
      threshold: number | string
      limit?: number
    }
  }
  interface AutoClaimReply<Message> {
    /** The start of the next call, or `0-0` after the last pending entry. */
    nextId: string
    messages: Message[]
    deletedMessages: string[]
  }

  /** The arguments and the reply of each command. */
  interface Commands {
    ping(): string
    /** Returns the server's Unix time as seconds and microseconds. */
    time(): [string, string]
    /** Returns the number of subscriptions that receive the message. It is not stored. */
    publish(channel: string, message: string): number
    /** Runs a Lua script without interruption. A returned number loses its fraction. */
    eval(script: string, options?: EvalOptions): unknown
    /** Rejects with `NOSCRIPT` if the script is not loaded, as after a restart of the cache. */
    evalSha(sha1: string, options?: EvalOptions): unknown
    scriptLoad(script: string): string
    scriptExists(sha1: OneOrMany<string>): number[]
    scriptFlush(): string
    dbSize(): number
    flushAll(): string
    del(keys: OneOrMany<string>): number
    unlink(keys: OneOrMany<string>): number
    /** Deletes a key if its value meets the condition, which releases a lock safely. */
    delEx(key: string, options?: { condition: 'IFEQ' | 'IFNE'; matchValue: string }): number
    exists(keys: OneOrMany<string>): number
    type(key: string): string
    /** Examines every key, which blocks all other commands in the meantime. */
    keys(pattern: string): string[]
    /** Start with the cursor `'0'`, and continue until it is returned again. */
    scan(
      cursor: string,
      options?: { MATCH?: string; COUNT?: number },
    ): { cursor: string; keys: string[] }
    expire(key: string, seconds: number, mode?: ExpireMode): number
    pExpire(key: string, ms: number, mode?: ExpireMode): number
    expireAt(key: string, unixSeconds: number | Date, mode?: ExpireMode): number
    pExpireAt(key: string, unixMs: number | Date, mode?: ExpireMode): number
    /** Returns the remaining seconds, −1 if the key does not expire, or −2 if it is missing. */
    ttl(key: string): number
    pTTL(key: string): number
    persist(key: string): number

    get(key: string): string | null
    getDel(key: string): string | null
    getEx(
      key: string,
      options:
        | { type: 'EX' | 'PX' | 'EXAT' | 'PXAT'; value: number }
        | { type: 'PERSIST' }
        | Pick<SetOptions, 'EX' | 'PX' | 'EXAT' | 'PXAT'>,
    ): string | null
    getSet(key: string, value: string): string | null
    mGet(keys: readonly string[]): (string | null)[]
    /** Returns `OK`, or null if the condition is not met. */
    set(key: string, value: string | number, options?: SetOptions): string | null
    setNX(key: string, value: string): number
    setEx(key: string, seconds: number, value: string): string
    pSetEx(key: string, ms: number, value: string): string
    mSet(pairs: Pairs<string>): string
    incr(key: string): number
    decr(key: string): number
    incrBy(key: string, increment: number): number
    decrBy(key: string, decrement: number): number
    incrByFloat(key: string, increment: number): string

    hSet(
      key: string,
      ...fields:
        | [field: string | number, value: string | number]
        | [fields: Pairs<string | number> | ReadonlyMap<string, string | number>]
    ): number
    hSetNX(key: string, field: string, value: string): number
    hGet(key: string, field: string): string | null
    hmGet(key: string, fields: OneOrMany<string>): (string | null)[]
    /** Returns an empty object if the key is missing. */
    hGetAll(key: string): Record<string, string>
    hKeys(key: string): string[]
    hVals(key: string): string[]
    hLen(key: string): number
    hExists(key: string, field: string): number
    hDel(key: string, fields: OneOrMany<string>): number
    hIncrBy(key: string, field: string, increment: number): number
    hIncrByFloat(key: string, field: string, increment: number): string

    sAdd(key: string, members: OneOrMany<string>): number
    sRem(key: string, members: OneOrMany<string>): number
    sCard(key: string): number
    sMembers(key: string): string[]
    sIsMember(key: string, member: string): number
    smIsMember(key: string, members: readonly string[]): number[]
    /** Removes a random member. */
    sPop(key: string): string | null
    sInter(keys: OneOrMany<string>): string[]
    sUnion(keys: OneOrMany<string>): string[]

    lPush(key: string, elements: OneOrMany<string>): number
    rPush(key: string, elements: OneOrMany<string>): number
    lPop(key: string): string | null
    rPop(key: string): string | null
    lPopCount(key: string, count: number): string[] | null
    rPopCount(key: string, count: number): string[] | null
    lLen(key: string): number
    lIndex(key: string, index: number): string | null
    lRem(key: string, count: number, element: string): number
    lRange(key: string, start: number, stop: number): string[]
    lTrim(key: string, start: number, stop: number): string
    lmPop(
      keys: OneOrMany<string>,
      side: ListSide,
      options?: CountOptions,
    ): [string, string[]] | null
    /** Moves one element atomically, so that a job stays in Redis while a worker processes it. */
    lMove(source: string, destination: string, from: ListSide, to: ListSide): string | null
    rPopLPush(source: string, destination: string): string | null

    /** Blocks the connection until an element arrives. With 0 seconds, there is no timeout. */
    blPop(keys: OneOrMany<string>, seconds: number): { key: string; element: string } | null
    /** Blocks the connection until an element arrives. With 0 seconds, there is no timeout. */
    brPop(keys: OneOrMany<string>, seconds: number): { key: string; element: string } | null
    blmPop(
      seconds: number,
      keys: OneOrMany<string>,
      side: ListSide,
      options?: CountOptions,
    ): [string, string[]] | null
    blMove(
      source: string,
      destination: string,
      from: ListSide,
      to: ListSide,
      seconds: number,
    ): string | null
    brPopLPush(source: string, destination: string, seconds: number): string | null
    bzPopMin(keys: OneOrMany<string>, seconds: number): (SortedSetMember & { key: string }) | null
    bzPopMax(keys: OneOrMany<string>, seconds: number): (SortedSetMember & { key: string }) | null

    /** Appends an entry and returns its ID. Pass `*` to generate the ID. */
    xAdd(key: string, id: string, message: Record<string, string>, options?: XAddOptions): string
    xAddNoMkStream(
      key: string,
      id: string,
      message: Record<string, string>,
      options?: XAddOptions,
    ): string | null
    xLen(key: string): number
    xDel(key: string, ids: OneOrMany<string>): number
    xTrim(
      key: string,
      strategy: 'MAXLEN' | 'MINID',
      threshold: number | string,
      options?: { strategyModifier?: '=' | '~'; LIMIT?: number },
    ): number
    /** The bounds are inclusive. `-` and `+` are the ends of the stream. */
    xRange(key: string, start: string, end: string, options?: CountOptions): StreamMessage[]
    xRevRange(key: string, end: string, start: string, options?: CountOptions): StreamMessage[]
    /** Returns the entries after each ID. `$` skips all entries that exist before the call. */
    xRead(streams: StreamPositions, options?: XReadOptions): StreamPages
    /** The group receives the entries after `id`. Rejects with `BUSYGROUP` if the group exists. */
    xGroupCreate(key: string, group: string, id: string, options?: { MKSTREAM?: boolean }): string
    xGroupDestroy(key: string, group: string): number
    xGroupSetId(key: string, group: string, id: string): string
    xGroupCreateConsumer(key: string, group: string, consumer: string): number
    /** Also discards the consumer's pending entries, and returns their number. */
    xGroupDelConsumer(key: string, group: string, consumer: string): number
    /** The ID `>` reads new entries, and `0` reads this consumer's unacknowledged entries again. */
    xReadGroup(
      group: string,
      consumer: string,
      streams: StreamPositions,
      options?: XReadOptions & { NOACK?: boolean },
    ): StreamPages
    xAck(key: string, group: string, ids: OneOrMany<string>): number
    xPending(
      key: string,
      group: string,
    ): {
      pending: number
      firstId: string | null
      lastId: string | null
      consumers: { name: string; deliveriesCounter: number }[] | null
    }
    xPendingRange(
      key: string,
      group: string,
      start: string,
      end: string,
      count: number,
      options?: { IDLE?: number; consumer?: string },
    ): {
      id: string
      consumer: string
      millisecondsSinceLastDelivery: number
      deliveriesCounter: number
    }[]
    xClaim(
      key: string,
      group: string,
      consumer: string,
      minIdleMs: number,
      ids: OneOrMany<string>,
    ): (StreamMessage | null)[]
    xClaimJustId(
      key: string,
      group: string,
      consumer: string,
      minIdleMs: number,
      ids: OneOrMany<string>,
    ): string[]
    /** Takes over the entries that have not been acknowledged for `minIdleMs`. */
    xAutoClaim(
      key: string,
      group: string,
      consumer: string,
      minIdleMs: number,
      start: string,
      options?: CountOptions,
    ): AutoClaimReply<StreamMessage | null>
    xAutoClaimJustId(
      key: string,
      group: string,
      consumer: string,
      minIdleMs: number,
      start: string,
      options?: CountOptions,
    ): AutoClaimReply<string>
    xInfoGroups(key: string): {
      name: string
      consumers: number
      pending: number
      'last-delivered-id': string
      'entries-read': number | null
      lag: number | null
    }[]
    xInfoConsumers(
      key: string,
      group: string,
    ): { name: string; pending: number; idle: number; inactive: number }[]

    zAdd(key: string, members: OneOrMany<SortedSetMember>, options?: ZAddOptions): number
    zIncrBy(key: string, increment: number, member: string): number
    zRem(key: string, members: OneOrMany<string>): number
    zCard(key: string): number
    zScore(key: string, member: string): number | null
    zRank(key: string, member: string): number | null
    zRevRank(key: string, member: string): number | null
    zCount(key: string, min: ScoreBound, max: ScoreBound): number
    zRange(key: string, from: ScoreBound, to: ScoreBound, options?: ZRangeOptions): string[]
    zRangeWithScores(
      key: string,
      from: ScoreBound,
      to: ScoreBound,
      options?: ZRangeOptions,
    ): SortedSetMember[]
    zRangeByScore(key: string, min: ScoreBound, max: ScoreBound, options?: LimitOptions): string[]
    zRangeByScoreWithScores(
      key: string,
      min: ScoreBound,
      max: ScoreBound,
      options?: LimitOptions,
    ): SortedSetMember[]
    zRemRangeByScore(key: string, min: ScoreBound, max: ScoreBound): number
    zRemRangeByRank(key: string, start: number, stop: number): number
    zPopMin(key: string): SortedSetMember | null
    zPopMax(key: string): SortedSetMember | null
    zPopMinCount(key: string, count: number): SortedSetMember[]
    zPopMaxCount(key: string, count: number): SortedSetMember[]

    /** Adds members to a sorted set of geohashes. Remove a member with `zRem`. */
    geoAdd(
      key: string,
      members: OneOrMany<GeoCoordinates & { member: string }>,
      options?: AddOptions,
    ): number
    geoPos(key: string, members: OneOrMany<string>): (GeoCoordinates | null)[]
    geoDist(key: string, first: string, second: string, unit?: GeoUnits): number | null
    /** Examines every member in the geohash cells that cover the shape. */
    geoSearch(
      key: string,
      from: string | GeoCoordinates,
      by: GeoShape,
      options?: GeoSearchOptions,
    ): string[]
    geoSearchWith(
      key: string,
      from: string | GeoCoordinates,
      by: GeoShape,
      replyWith: readonly GeoReplyWith[],
      options?: GeoSearchOptions,
    ): GeoReplyWithMember[]
  }

  type ClientCommands = {
    [Name in keyof Commands]: (
      ...args: Parameters<Commands[Name]>
    ) => Promise<ReturnType<Commands[Name]>>
  }
  type TransactionCommands = {
    [Name in keyof Commands]: (...args: Parameters<Commands[Name]>) => Transaction
  }
  interface Transaction extends TransactionCommands {
    /** Executes the commands without interruption. A failed command does not undo the others. */
    exec(): Promise<unknown[]>
    /** Sends the commands together, but those of other clients can run in between. */
    execAsPipeline(): Promise<unknown[]>
  }
  interface RedisClientType extends ClientCommands {
    readonly isOpen: boolean
    readonly isReady: boolean
    readonly isWatching: boolean
    /** Resolves when the cache has answered. While the cache is down, the client keeps trying. */
    connect(): Promise<this>
    /** Disconnects after the replies to the pending commands. */
    close(): Promise<void>
    /** Sends `QUIT` and waits for the reply. While the cache is down, it may never resolve. */
    quit(): Promise<string>
    /** Disconnects immediately, and rejects the pending commands. */
    destroy(): void
    /** Creates a client with the same options. Call `connect` to open its connection. */
    duplicate(overrides?: Partial<RedisClientOptions>): this
    /** Without an `error` listener, Node.js exits when the connection fails. */
    on(event: ClientEvent, listener: (error: Error) => void): this
    once(event: ClientEvent, listener: (error: Error) => void): this
    off(event: ClientEvent, listener: (error: Error) => void): this
    withCommandOptions(options: CommandOptions): this
    withAbortSignal(signal: AbortSignal): this
    sendCommand<Reply = unknown>(args: readonly string[], options?: CommandOptions): Promise<Reply>
    scanIterator(options?: { MATCH?: string; COUNT?: number }): AsyncIterableIterator<string[]>
    multi(): Transaction
    /** Makes the next transaction on this connection fail if one of the keys changes first. */
    watch(keys: OneOrMany<string>): Promise<string>
    unwatch(): Promise<string>
    /** The listener misses the messages that are published while the client is disconnected. */
    subscribe(channels: OneOrMany<string>, listener: MessageListener): Promise<void>
    pSubscribe(patterns: OneOrMany<string>, listener: MessageListener): Promise<void>
    unsubscribe(channels?: OneOrMany<string>, listener?: MessageListener): Promise<void>
    pUnsubscribe(patterns?: OneOrMany<string>, listener?: MessageListener): Promise<void>
  }
  type ClientEvent =
    'connect' | 'ready' | 'error' | 'reconnecting' | 'terminated' | 'end' | (string & {})
  type MessageListener = (message: string, channel: string) => unknown
  interface CommandOptions {
    /**
     * The milliseconds for which a command can wait to be sent. Defaults to 5,000. It covers the
     * reply only with `rejectInFlight`.
     */
    timeout?: number
    /** Extends `timeout` and `abortSignal` to the wait for the reply. */
    rejectInFlight?: boolean
    abortSignal?: AbortSignal
  }
  interface SocketOptions {
    host?: string
    /** The milliseconds for each attempt to connect. Defaults to 5,000. */
    connectTimeout?: number
    /** Closes a connection after this many milliseconds without activity, even if it is idle. */
    socketTimeout?: number
    /** The milliseconds before the next attempt. `false` or an error closes the client. */
    reconnectStrategy?: false | number | ((retries: number, cause: Error) => false | number | Error)
    keepAlive?: boolean
    /** The idle milliseconds before TCP probes the server. Defaults to 30,000. */
    keepAliveInitialDelay?: number
    [tlsOption: string]: unknown
  }
  interface RedisClientOptions {
    /** The host is the name of the cache, as in `redis://cache`. */
    url?: string
    commandOptions?: CommandOptions
    /** Rejects commands while the client is disconnected, instead of queuing them. */
    disableOfflineQueue?: boolean
    commandsQueueMaxLength?: number
    pingInterval?: number
    socket?: SocketOptions
    username?: string
    password?: string
    name?: string
  }
  interface CommandParser {
    push(...args: string[]): void
    pushKey(key: string): void
    pushKeys(keys: OneOrMany<string>): void
  }
  interface Script<Args extends unknown[], Reply> {
    SCRIPT: string
    NUMBER_OF_KEYS?: number
    parseCommand(parser: CommandParser, ...args: Args): void
    transformReply?(reply: unknown): Reply
  }
  type ScriptMethods<Scripts> = {
    [Name in keyof Scripts]: Scripts[Name] extends Script<infer Args, infer Reply>
      ? (...args: Args) => Promise<Reply>
      : never
  }
  /** Describes a script for the option `scripts`, which makes it a method of the client. */
  function defineScript<Args extends unknown[], Reply>(
    script: Script<Args, Reply>,
  ): Script<Args, Reply>
  function createClient<Scripts = unknown>(
    options: RedisClientOptions & { scripts?: Scripts },
  ): RedisClientType & ScriptMethods<Scripts>

  const GEO_REPLY_WITH: { DISTANCE: 'WITHDIST'; HASH: 'WITHHASH'; COORDINATES: 'WITHCOORD' }
  /** The cache refused the command. */
  class ErrorReply extends Error {}
  /** Some commands of a transaction failed, and the others were executed. */
  class MultiErrorReply extends ErrorReply {
    replies: unknown[]
    errorIndexes: number[]
  }
  /** The client is not connected, so the command was not sent. */
  class ClientClosedError extends Error {}
  /** The client is disconnected and has no offline queue, so the command was not executed. */
  class ClientOfflineError extends Error {}
  /** The connection broke. The command may have been executed. */
  class SocketClosedUnexpectedlyError extends Error {}
  /** No reply arrived in time. The command may have been executed, or may be executed later. */
  class TimeoutReadError extends Error {}
  /** The command timed out in the offline queue, so it was not executed. */
  class TimeoutError extends Error {}
  /** A watched key has changed, so the transaction was not executed. */
  class WatchError extends Error {}
  class SimpleError extends ErrorReply {}
  class AbortError extends Error {}
  class AbortReadError extends Error {}
  class ConnectionTimeoutError extends Error {}
  class DisconnectsClientError extends Error {}
  class ReconnectStrategyError extends Error {}
  class SocketTimeoutError extends Error {}
}

/** The clients of an object store and a CDN. A failed request rejects with a `CallError`. */
declare module 'orrery/storage' {
  interface ObjectMetadata {
    key: string
    sizeBytes: number
    /** Changes when the contents change. */
    /** The MD5 hash of the body in quotation marks, unless the object has a declared size. */
    etag: string
    lastModifiedMs: number
    contentType: string
    cacheControl?: string
  }
  interface PutOptions {
    /** The size of the object that the body stands for. Defaults to the size of the body. */
    sizeBytes?: number
    contentType?: string
    /** Controls how long a CDN keeps the object, as in `max-age=60` or `no-store`. */
    cacheControl?: string
    /** Writes only if the object does not exist. Otherwise, the cause is `PreconditionFailed`. */
    ifNoneMatch?: '*'
    /** Writes only if the object still has this `etag`. */
    ifMatch?: string
  }
  interface ObjectStoreClient {
    /** Creates or replaces an object. The body can have at most 65,536 bytes. */
    put(key: string, body: string, options?: PutOptions): Promise<ObjectMetadata>
    get(key: string): Promise<(ObjectMetadata & { body: string }) | null>
    /** Returns the metadata without transferring the object. */
    head(key: string): Promise<ObjectMetadata | null>
    /** Succeeds even if the object does not exist. */
    delete(key: string): Promise<void>
    /** Lists up to 1,000 objects in the order of their keys. */
    list(options?: {
      prefix?: string
      startAfter?: string
      limit?: number
    }): Promise<{ objects: ObjectMetadata[]; isTruncated: boolean }>
    /**
     * Returns a URL with which `fetch` can use one method on one key, by default for 900 seconds.
     * Signing sends no request.
     */
    getSignedUrl(
      method: 'GET' | 'PUT',
      key: string,
      options?: { expiresInSeconds?: number },
    ): string
  }
  interface CdnClient {
    /** Returns the public URL of an object. */
    getUrl(key: string): string
    /** Removes an object from every edge. Rejects if a running edge cannot be reached. */
    purge(key: string): Promise<void>
    purgePrefix(prefix: string): Promise<void>
  }
  interface ClientOptions {
    /** The time after which a request rejects, including its transfer. Defaults to 30,000. */
    timeoutMs?: number
  }
  function createObjectStoreClient(name: string, options?: ClientOptions): ObjectStoreClient
  function createCdnClient(name: string, options?: ClientOptions): CdnClient
}
