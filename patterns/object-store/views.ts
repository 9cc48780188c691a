import type { CallView, ReplicaRequest, ReplicaRow, ReplicasData, ViewRun, ViewSpec } from 'orrery'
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
      { name: 'logger', title: 'Logger', note: 'appends lines of 100 B', box: [0, 0, 100, 10] },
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

export default [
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
