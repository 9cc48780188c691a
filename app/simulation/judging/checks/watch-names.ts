/**
 * Notices when a check asks for a name, finds nothing, and the run has the name that the edit has
 * put in its place. The watched view hides nothing and throws nothing of its own, so a check cannot
 * swallow the notice.
 */
import { containsName } from '../../../model/lab/name-uses.ts'
import type { ReplacedName } from '../../../model/lab/replaced-names.ts'
import type { Run } from '../../../model/sdk/orrery.d.ts'

export interface WatchedRun {
  readonly view: Run
  /** Call this after the check has used the view. */
  findMiss(): ReplacedName | undefined
}

/** The properties of calls, messages, and events that hold the services' data. */
const dataKeys = new Set(['payload', 'result', 'json', 'headers'])
const cookieKeys = new Set(['cookie', 'setCookies'])

export function watchNames(
  run: Run,
  renames: readonly ReplacedName[],
  metricNames: readonly string[],
): WatchedRun {
  const misses: ReplacedName[] = []
  const onMiss = (rename: ReplacedName): void => void misses.push(rename)
  const selectKind = (kind: ReplacedName['kind']) => renames.filter((it) => it.kind === kind)
  const fields = selectKind('field')
  const { watch, findMissedField } = createFieldWatcher(fields, onMiss)
  const watchAll = <Item>(items: readonly Item[], isData = false): readonly Item[] =>
    fields.length === 0 ? items : items.map((item) => watch(item, isData))

  function noteMissing(wanted: string, listPresent: () => readonly string[]): void {
    const rename = selectKind('name').find(
      ({ name, newName }) =>
        containsName(wanted, name) && listPresent().some((it) => containsName(it, newName)),
    )
    if (rename !== undefined) onMiss(rename)
  }
  function select<Item>(
    items: readonly Item[],
    wanted: string | undefined,
    listPresent: () => readonly string[],
  ): readonly Item[] {
    if (items.length === 0 && wanted !== undefined) noteMissing(wanted, listPresent)
    return watchAll(items)
  }
  const listMethods = (service?: string) => () => run.calls(service).map(({ method }) => method)
  const listNames = (kind: string) => () => run.events(kind).map(({ name }) => name)
  function hasTable(service: string, table: string): boolean {
    try {
      return Array.isArray(run.table(service, table))
    } catch {
      return false
    }
  }

  const view: Run = {
    ...run,
    calls: (service, method) => select(run.calls(service, method), method, listMethods(service)),
    requests: (method) => select(run.requests(method), method, listMethods()),
    published: (name) => select(run.published(name), name, listNames('accept')),
    deliveries: (name) => select(run.deliveries(name), name, listNames('deliver')),
    events: (kind) => watchAll(run.events(kind)),
    state: (instance, atMs) => watch(run.state(instance, atMs), true),
    metric(name) {
      const metric = run.metric(name)
      if (!metricNames.includes(name)) noteMissing(name, () => metricNames)
      return metric
    },
    table<Row>(service: string, table: string) {
      const rename = selectKind('table').find(
        ({ name, newName }) =>
          name === table && !hasTable(service, name) && hasTable(service, newName),
      )
      if (rename !== undefined) onMiss(rename)
      return watchAll(run.table<Row>(service, table), true)
    },
  }
  return { view, findMiss: () => misses[0] ?? findMissedField() }
}

const isWatchable = (value: unknown): value is object =>
  (Array.isArray(value) || Object.prototype.toString.call(value) === '[object Object]') &&
  !Object.isFrozen(value)

/** `watch` wraps a record of the trace or, with `isData`, a value of a service. */
function createFieldWatcher(
  fields: readonly ReplacedName[],
  onMiss: (rename: ReplacedName) => void,
) {
  const missedFields: { target: object; rename: ReplacedName }[] = []
  /** The new names that the check has asked for. Copying an object reads them without asking. */
  const askedNames = new Map<object, Set<string>>()
  const copied = new WeakSet<object>()
  function noteRead(target: object, key: string): void {
    if (!copied.has(target) && fields.some(({ newName }) => newName === key))
      askedNames.set(target, (askedNames.get(target) ?? new Set()).add(key))
  }
  /** A check that accepts both names, as with `amount ?? price`, has missed nothing. */
  const findMissedField = (): ReplacedName | undefined =>
    missedFields.find(({ target, rename }) => !askedNames.get(target)?.has(rename.newName))?.rename

  function noteMissing(target: object, key: string): void {
    if (key in target) return
    // The names of headers are in lowercase.
    const rename = fields.find(
      ({ name, newName }) =>
        (name === key && Object.hasOwn(target, newName)) ||
        (name.toLowerCase() === key && Object.hasOwn(target, newName.toLowerCase())),
    )
    if (rename !== undefined) missedFields.push({ target, rename })
  }
  function noteCookies(text: string): void {
    const rename = fields.find(
      ({ name, newName }) => containsName(text, `${newName}=`) && !containsName(text, `${name}=`),
    )
    if (rename !== undefined) onMiss(rename)
  }

  const createHandler = (isData: boolean): ProxyHandler<object> => ({
    get(target, key) {
      const value: unknown = Reflect.get(target, key)
      if (typeof key !== 'string') return value
      if (isData && value === undefined) noteMissing(target, key)
      else if (isData) noteRead(target, key)
      if (cookieKeys.has(key)) noteCookies(String(value))
      return watch(value, isData || dataKeys.has(key))
    },
    ownKeys(target) {
      copied.add(target)
      return Reflect.ownKeys(target)
    },
    has(target, key) {
      if (isData && typeof key === 'string') noteMissing(target, key)
      return key in target
    },
  })
  const recordHandler = createHandler(false)
  const dataHandler = createHandler(true)
  // A check can compare records by their identity.
  const proxies = new WeakMap<object, object>()

  function watch<Value>(value: Value, isData: boolean): Value {
    if (typeof value !== 'object' || !isWatchable(value)) return value
    if (!proxies.has(value))
      proxies.set(value, new Proxy(value, isData ? dataHandler : recordHandler))
    return proxies.get(value) as Value
  }
  return { watch, findMissedField }
}
