import type {
  CallView,
  ReplicaLink,
  ReplicaRequest,
  ReplicaRow,
  ReplicasData,
  ViewRun,
  ViewSpec,
} from 'orrery'
import { disks } from './checks.ts'

const listInserts = (run: ViewRun, service: string, table: string) =>
  (run.hasTable(service, table) ? run.rowChanges(service, table) : []).filter(
    ({ op }) => op === 'insert',
  )

function describeRequest(call: CallView, client: string, key: string): ReplicaRequest {
  const { event, endEvent, failed, http, service } = call
  const isDenied = http?.status === 403
  return {
    event,
    ...(endEvent > 0 && { endEvent }),
    client,
    holder: service,
    key,
    text: key,
    reply: failed ? 'error' : isDenied ? 'denied' : key,
    ...((failed || isDenied) && { outcome: failed ? 'failed' : 'rejected' }),
  }
}

/** Lists the versions in the metadata. A key is numbered only if it has several versions. */
function listObjects(run: ViewRun) {
  return listInserts(run, 'store', 'versions').map(({ event, row }) => {
    const versioned = row.bucket === 'drafts' ? 'draft' : `${row.key} v${row.version}`
    return {
      event,
      blob: row.blob_id,
      key: run.scenario === 'versions' ? versioned : String(row.key),
    }
  })
}

function describeDisks(run: ViewRun): ReplicasData {
  const objects = listObjects(run)
  const keys = objects.map(({ key }) => key)
  const replicas = listInserts(run, 'disk', 'blobs').flatMap(({ event, owner, row }) => {
    const object = objects.find(({ blob }) => blob === row.id)
    return object ? { ...object, event, disk: owner } : []
  })
  const faults = [...run.events('crash'), ...run.events('restart')]
    .filter(({ instance }) => disks.includes(instance))
    .sort((a, b) => a.event - b.event)
  const isDown = (disk: string, at: number) =>
    faults.findLast(({ instance, event }) => instance === disk && event <= at)?.kind === 'crash'
  const reads = run.calls('disk', 'read').filter(({ parent, result }) => !parent && result)
  // Repair runs on a timer, so its calls have no parent.
  const repairs = run.calls('disk', 'write').filter(({ parent }) => !parent)
  const rows: ReplicaRow[] = replicas.flatMap(({ event, disk, key, blob }) => {
    const concernsBlob = (call: CallView) => call.event < event && call.payload?.id === blob
    const source = reads.findLast(concernsBlob)?.to
    const isCopied = repairs.some((call) => call.to === disk && concernsBlob(call))
    const row = { holder: disk, key, text: '', tone: isCopied ? 'other' : 'subject' } as const
    const later = faults.filter((fault) => fault.instance === disk && fault.event > event)
    return [
      { ...row, event, from: (isCopied && source) || 'store' },
      ...later.map(({ event, kind }) => ({
        ...row,
        event,
        ...(kind === 'crash' && { state: 'missing' as const }),
      })),
    ]
  })
  const events = [0, ...[...objects, ...replicas, ...faults].map(({ event }) => event)]
  const totals = events
    .sort((a, b) => a - b)
    .map((event) => {
      let value = 0
      for (const { key } of objects.filter((object) => object.event <= event)) {
        const own = replicas.filter((replica) => replica.key === key && replica.event <= event)
        const count = own.filter(({ disk }) => !isDown(disk, event)).length
        const state =
          count === 0
            ? 'wrong'
            : count < own.length && count < run.knobs.copies
              ? 'stale'
              : undefined
        const text = count === 0 ? 'lost' : `×${count}`
        rows.push({ event, holder: 'store', key, text, tone: state ? 'subject' : 'context', state })
        if (count === 0) value++
      }
      return {
        event,
        value,
        label: value === 1 ? 'video lost' : 'videos lost',
        isFailure: value > 0,
      }
    })
  const isVersioned = run.scenario === 'versions'
  return {
    layout: 'placed',
    holders: [
      {
        name: 'store',
        title: 'Object store',
        note: 'metadata (× is the number of replicas)',
        box: [0, 0, 100, isVersioned ? 24 : 30],
        keys,
        columns: isVersioned ? 4 : 6,
      },
      ...disks.map((name, i) => ({
        name,
        title: `Disk ${i + 1}`,
        box: isVersioned ? [i * 25.5, 33, 23.5, 67] : [i * 25.5, 39, 23.5, 61],
        keys,
        columns: isVersioned ? 1 : 2,
      })),
    ],
    links: disks.flatMap((to) => [
      { event: 0, from: 'store', to, text: 'blobs' },
      ...faults
        .filter(({ instance }) => instance === to)
        .map(({ event, kind }) => {
          const isFailure = kind === 'crash'
          return { event, from: 'store', to, text: isFailure ? 'failed' : 'blobs', isFailure }
        }),
    ]),
    legend: [
      { text: 'uploaded replica' },
      { text: 'copied by repair', tone: 'other' },
      { text: 'on a failed disk', state: 'missing' },
      { text: 'too few replicas', state: 'stale' },
      { text: 'no replica left', state: 'wrong' },
    ],
    rows,
    totals,
    clients: ['Uploads', 'Downloads'],
    requests: run.requests().map((call) => {
      const key = call.http?.path.split(/[/?]/)[2] ?? ''
      return describeRequest(call, call.http?.method === 'PUT' ? 'Uploads' : 'Downloads', key)
    }),
    period: { fromMs: 100, toMs: isVersioned ? 900 : 1_900 },
  }
}

function describeAppends(run: ViewRun): ReplicasData {
  const uploads = listInserts(run, 'store', 'versions')
  const blocks = listInserts(run, 'files', 'blocks')
  const sizes = new Map(
    run.calls('disk', 'write').map(({ payload }) => [payload?.id, payload?.data?.length ?? 0]),
  )
  const format = (bytes: number) => String(bytes).replace(/\B(?=(\d{3})+$)/g, ',')
  const writes = [
    { holder: 'store', noun: 'upload', tone: 'subject', changes: uploads },
    { holder: 'files', noun: 'block', tone: 'other', changes: blocks },
  ] as const
  const rows = writes.flatMap(({ holder, noun, tone, changes }) =>
    changes.map(({ event, row }, i) => {
      const size = sizes.get(row.blob_id) ?? 0
      const share = size / (100 * run.knobs.lines)
      return {
        event,
        holder,
        key: `${noun} ${i + 1}`,
        text: `${format(size)} B`,
        tone,
        share,
        from: 'logger',
      }
    }),
  )
  const summaries = writes.flatMap(({ holder }) => {
    let bytes = 0
    return run
      .calls('disk', 'write')
      .filter(({ from, failed }) => from === holder && !failed)
      .sort((a, b) => a.endEvent - b.endEvent)
      .map(({ endEvent, payload }) => {
        bytes += payload?.data?.length ?? 0
        return { event: endEvent, holder, text: `${format(bytes)} B written to disks` }
      })
  })
  const listKeys = (noun: string) =>
    Array.from(
      { length: Math.max(run.knobs.lines, uploads.length, blocks.length) },
      (_, i) => `${noun} ${i + 1}`,
    )
  return {
    layout: 'placed',
    holders: [
      {
        name: 'logger',
        title: 'Logger',
        note: run.isEdited('logger.ts') ? 'edited code' : 'appends lines of 100 B',
        box: [0, 0, 100, 10],
      },
      { name: 'store', title: 'Object store', box: [0, 17, 49, 83], keys: listKeys('upload') },
      {
        name: 'files',
        title: 'File system',
        emptyText: 'no blocks',
        box: [51, 17, 49, 83],
        keys: listKeys('block'),
      },
    ],
    links: [
      { event: 0, from: 'logger', to: 'store', text: 'writes an object' },
      ...blocks
        .slice(0, 1)
        .map(({ event }) => ({ event, from: 'logger', to: 'files', text: 'writes a file' })),
    ],
    legend: [{ text: 'size of an upload' }, { text: 'size of a block', tone: 'other' }],
    rows,
    summaries,
    annotations: uploads.map(({ event, row }, i) => ({
      event,
      text: `Upload ${i + 1} to the object store contains ${format(Number(row.size))} bytes.`,
    })),
    clients: ['Log lines'],
    requests: run
      .requests('line')
      .map((call, i) => describeRequest(call, 'Log lines', `line ${i + 1}`)),
    period: { fromMs: 0, toMs: 200 + 50 * run.knobs.lines },
  }
}

const findCrash = (run: ViewRun) => run.events('crash')[0]!.event

const formatKb = (bytes: number): string => `${(bytes / 1_000).toFixed(1)} kB`

function describeBrowserRequest(call: CallView): ReplicaRequest {
  const isUpload = call.method === 'upload'
  const request = describeRequest(call, call.from === 'owner' ? 'Owner' : 'Visitor', call.method)
  if (call.failed) return request
  if (isUpload) return { ...request, reply: `${Math.round(call.waitedMs)} ms` }
  return {
    ...request,
    reply: String(call.result),
    outcome: call.result !== 200 ? 'rejected' : call.from === 'owner' ? undefined : 'wrong',
  }
}

/** Labels the arrow of each call with what it carried. */
function describeTransfer(call: CallView): ReplicaLink {
  const { from, service: to, http, method, payload, result } = call
  const link = { event: call.lastEvent, from, to }
  if (http?.status === 403 && call.parent?.from === 'visitor')
    return { ...link, text: 'GET is refused' }
  if (call.failed || (http?.status ?? 0) >= 400)
    return {
      ...link,
      text: http?.status ? `${http.method}: ${http.status}` : 'failed',
      isFailure: true,
    }
  if (http?.method === 'HEAD') return { ...link, text: 'checks the object' }
  if (http?.path.includes('signature='))
    return { ...link, text: `presigned ${http.method}`, tone: 'subject' }
  if (http || payload?.body) return { ...link, text: 'whole video', tone: 'subject' }
  if (method === 'finishUpload') return { ...link, text: 'reports the upload' }
  return { ...link, from: to, to: from, text: result ? 'URL' : 'no URL' }
}

/** Draws the site's rows, the store's objects, and the calls between them and the browsers. */
function describeSite(
  run: ViewRun,
  requests: readonly CallView[],
  own: ReplicaRow[],
): ReplicasData {
  const videos = run.hasTable('site', 'videos') ? run.rowChanges('site', 'videos') : []
  const objects = listInserts(run, 'store', 'versions')
  const ids = [...new Set([...videos, ...objects].map(({ row }) => row.key))]
  const getName = (id: (typeof ids)[number]): string => `video ${ids.indexOf(id) + 1}`
  const grid = { keys: ids.map(getName), columns: ids.length > 1 ? 2 : 1 }
  const calls = [...run.calls('site'), ...run.calls('store')].sort(
    (a, b) => a.lastEvent - b.lastEvent,
  )
  const sender = calls.find(({ http }) => http?.method === 'PUT')?.from
  const responses = requests.map(describeBrowserRequest)
  return {
    layout: 'placed',
    holders: [
      {
        name: 'browser',
        title: 'Browsers',
        box: [0, 0, 38, 100],
        keys: [...new Set(own.map(({ key }) => key))],
      },
      { name: 'site', title: 'Site', note: 'database rows', box: [58, 0, 42, 42], ...grid },
      {
        name: 'store',
        title: 'Object store',
        note: 'private bucket',
        box: [58, 58, 42, 42],
        ...grid,
      },
    ],
    links: calls.map(describeTransfer),
    rows: [
      ...own,
      ...videos.map(
        ({ event, row }): ReplicaRow => ({
          event,
          holder: 'site',
          key: getName(row.key),
          text: String(row.status),
          tone: row.status === 'ready' ? 'context' : 'other',
        }),
      ),
      ...objects.map(({ event, row }) => ({
        event,
        holder: 'store',
        key: getName(row.key),
        text: formatKb(Number(row.size)),
        from: sender,
      })),
    ],
    clients: [...new Set(responses.map(({ client }) => client))].sort(),
    requests: responses,
  }
}

function describeUploads(run: ViewRun): ReplicasData {
  const uploads = run.requests('upload')
  const rows = uploads.map(
    ({ lastEvent, failed, waitedMs }, i): ReplicaRow => ({
      event: lastEvent,
      holder: 'browser',
      key: `upload ${i + 1}`,
      ...(failed
        ? { text: 'failed', state: 'wrong' }
        : { text: `${Math.round(waitedMs)} ms`, share: waitedMs / 1_100 }),
    }),
  )
  const started = rows.map(
    ({ holder, key }, i): ReplicaRow => ({
      event: uploads[i]!.event,
      holder,
      key,
      text: 'in progress',
      state: 'missing',
    }),
  )
  let bytes = 0
  const totals = run.visits('site').map(({ event, call }) => {
    bytes += call.payloadBytes
    return { event, value: Math.round(bytes / 100) / 10, label: 'kB sent to the site' }
  })
  return {
    ...describeSite(run, uploads, [...started, ...rows]),
    totals,
    period: { fromMs: 100, toMs: 2_100 },
  }
}

function describeDownloads(run: ViewRun): ReplicasData {
  const downloads = run.requests().filter(({ method }) => method !== 'upload')
  const rows = downloads.map(
    ({ lastEvent, from, method, result, failed }, i): ReplicaRow => ({
      event: lastEvent,
      holder: 'browser',
      key: `${i + 1}. ${from} ${method === 'watch' ? 'asks the site' : 'reuses URL'}`,
      text: failed ? 'failed' : result === 200 ? 'video' : 'denied',
      tone: result === 200 ? 'subject' : 'context',
      state: (result === 200) === (from === 'owner') ? undefined : 'wrong',
    }),
  )
  return {
    ...describeSite(run, downloads, rows),
    annotations: downloads.map(({ lastEvent: event }) => {
      const count = (user: string): number =>
        downloads.filter(
          (call) => call.from === user && call.result === 200 && call.lastEvent <= event,
        ).length
      return {
        event,
        text: `The store has served ${count('owner')} of the owner's requests and ${count('visitor')} of the visitor's.`,
      }
    }),
    legend: [
      { text: 'owner served' },
      { text: 'visitor denied', tone: 'context' },
      { text: 'unwanted result', state: 'wrong' },
    ],
  }
}

export default [
  {
    kind: 'replicas',
    title: 'Uploads',
    scenarios: ['uploads'],
    variants: { proxy: 'Through the site', pattern: 'Presigned URLs' },
    data: describeUploads,
    captions: {
      'uploads/proxy': () => [
        {
          event: 0,
          text: 'Every video passes through the site, so uploads queue for its bandwidth.',
        },
      ],
      'uploads/pattern': () => [
        {
          event: 0,
          text: 'The site signs a URL, and the browser sends the video directly to the store.',
        },
      ],
    },
  },
  {
    kind: 'replicas',
    title: 'Downloads',
    scenarios: ['copied-url'],
    knob: 'lifetimeMs',
    knobLabel: 'Lifetime of the URL',
    variants: { pattern: 'Presigned URLs' },
    data: describeDownloads,
    captions: {
      'copied-url/pattern': (run) => [
        { event: 0, text: 'The site signs a download URL only for the owner of the video.' },
        {
          event: run.requests('reopen')[1]!.endEvent,
          text: 'The store accepts the URL from anyone who has it.',
        },
        {
          event: run.requests('reopen')[3]!.endEvent,
          text: 'The URL has expired, so the store refuses it.',
        },
      ],
    },
  },
  {
    kind: 'replicas',
    title: 'Disks',
    scenarios: ['disk-dies', 'versions'],
    knob: 'copies',
    knobLabel: 'Replicas per video',
    variants: { naive: 'One copy', pattern: 'Replicas and repair' },
    data: describeDisks,
    captions: {
      'disk-dies/naive': (run) => [
        {
          event: 0,
          text: 'The store writes each video to one disk and records it in the metadata.',
        },
        { event: findCrash(run), text: 'The failed disk held the only copies of three videos.' },
      ],
      'disk-dies/pattern': (run) => [
        { event: 0, text: 'The store writes each video to three of the four disks.' },
        {
          event: findCrash(run),
          text: 'Every video on the failed disk has two other replicas, from which repair copies it.',
        },
        {
          event: run.rowChanges('disk', 'blobs').at(-1)!.event,
          text: 'Repair has finished, and every video has three replicas again.',
        },
      ],
      'versions/pattern': (run) => [
        { event: 0, text: 'Three concurrent uploads to one key each create their own version.' },
        { event: findCrash(run), text: 'The store restarts, and every version stays readable.' },
        {
          event: run.requests().find(({ http }) => http?.status === 403)!.event,
          text: 'The access control list lets viewers neither read the draft nor upload.',
        },
      ],
    },
  },
  {
    kind: 'replicas',
    title: 'Appends',
    scenarios: ['log'],
    knob: 'lines',
    knobLabel: 'Lines in the log',
    variants: { pattern: 'Replicas and repair' },
    data: describeAppends,
  },
] satisfies ViewSpec[]
