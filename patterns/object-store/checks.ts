import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  line: {
    isValid: ({ body }) => body.text.startsWith(`${body.id} `) && body.text.endsWith('\n'),
    identify: ({ body }) => body.id,
  },
  read: { isValid: ({ body }) => body.path === '/logs/today' },
  upload: { isValid: ({ body }) => body.user === 'owner' && typeof body.body === 'string' },
  watch: { isValid: ({ body }) => typeof body.user === 'string' },
}

export const disks = ['disk#1', 'disk#2', 'disk#3', 'disk#4']

const isSuccess = ({ http }: CallView): boolean => Math.floor((http?.status ?? 0) / 100) === 2
/** Returns the decoded path, which is the name under which the store saves the object. */
function getPath({ http }: CallView): string {
  const path = http!.path.split('?')[0]!
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}
export const getBody = ({ http }: CallView): string => http!.request.body
const getVersion = ({ http }: CallView): number =>
  Number(http?.response?.headers.etag?.replaceAll('"', ''))

const listByMethod = (run: Run, method: string): CallView[] =>
  run.calls('store').filter(({ http }) => http?.method === method)
export const listUploads = (run: Run): CallView[] => listByMethod(run, 'PUT').filter(isSuccess)
export const listLines = (run: Run): CallView[] =>
  run.calls('logger', 'line').filter(({ outcome }) => outcome === 'ok')

/** A disk can also store an upload inside a JSON envelope. */
const holdsBody = (stored: unknown, body: string): boolean =>
  stored === body || String(stored).includes(JSON.stringify(body))

export const listWrites = (run: Run, data: string): CallView[] =>
  run.calls('disk', 'write').filter(({ payload }) => holdsBody(payload?.data, data))
export const countDisks = (calls: CallView[]): number => new Set(calls.map(({ to }) => to)).size

/** Returns the contents of each disk that is running at the end, as maps from IDs to data. */
function readSurvivingDisks(run: Run): Map<string, string>[] {
  const findLast = (kind: string, disk: string): number =>
    run.events(kind).findLast(({ instance }) => instance === disk)?.event ?? -1
  return disks
    .filter((disk) => findLast('crash', disk) <= findLast('restart', disk))
    .map((disk) => new Map(run.table(disk, 'blobs').map(({ id, data }) => [id, data])))
}

/** Counts the surviving replicas to which the metadata of each acknowledged upload leads. */
function countReplicas(run: Run): { upload: CallView; replicas: number }[] {
  const surviving = readSurvivingDisks(run)
  const versions = run.table('store', 'versions')
  return listUploads(run).map((upload) => {
    const row = versions.find(
      ({ bucket, key, version }) =>
        `/${bucket}/${key}` === getPath(upload) && version === getVersion(upload),
    )
    const copies = surviving.flatMap((blobs) => blobs.get(row?.blob_id) ?? [])
    const holders = copies.filter((stored) => holdsBody(stored, getBody(upload)))
    if (holders.length === 0 && copies.length > 0)
      throw new Error(`The disks store ${getPath(upload)} in a form that this check cannot read.`)
    return { upload, replicas: holders.length }
  })
}

function findLostObjects(run: Run): Witness[] {
  const failed = listByMethod(run, 'GET').filter(({ outcome }) => outcome === 'failed')
  return countReplicas(run)
    .filter(({ replicas }) => replicas === 0)
    .map(({ upload }) => ({
      event: (failed.find((read) => getPath(read) === getPath(upload)) ?? upload).endEvent,
      because: `${getPath(upload)} was acknowledged, but 0 running disks store it; expected at least 1`,
      subject: getPath(upload),
    }))
}

export function findEarlyAcknowledgments(run: Run): Witness[] {
  const quorum = Math.floor(run.knobs.copies / 2) + 1
  return listUploads(run).flatMap((upload) => {
    const confirmed = countDisks(
      listWrites(run, getBody(upload)).filter(
        ({ outcome, endEvent }) => outcome === 'ok' && endEvent < upload.replyEvent,
      ),
    )
    if (confirmed >= quorum) return []
    const because = `${getPath(upload)} was acknowledged after ${confirmed} of the disks had confirmed it; expected at least ${quorum}`
    return {
      event: upload.endEvent,
      because,
      requirement: 'majority-confirms',
      subject: getPath(upload),
    }
  })
}

/** Finds downloads that are stale or that differ from the upload of their version. */
function findIncorrectDownloads(run: Run): Witness[] {
  const uploads = listByMethod(run, 'PUT').filter(({ http }) => http?.status !== 403)
  return listByMethod(run, 'GET').flatMap((read) => {
    const { status, path, response } = read.http!
    if (status !== 200 && status !== 404) return []
    const report = (problem: string) => ({
      event: read.endEvent,
      because: `GET ${path} ${problem}`,
    })
    const ofKey = uploads.filter((upload) => getPath(upload) === getPath(read))
    const earlier = ofKey.filter((upload) => isSuccess(upload) && upload.endEvent < read.event)
    const latest = Math.max(0, ...earlier.map(getVersion))
    const requested = Number(path.split('?version=')[1] ?? 0)
    if (status === 404)
      return latest >= (requested || 1) ? report('returned 404; expected the stored object') : []
    const version = getVersion(read)
    if (requested ? version !== requested : !(version >= latest))
      return report(`returned version ${version}; expected ${requested || latest}`)
    // A version can also come from a duplicated request or from one whose response was lost.
    const source = ofKey.find((upload) => isSuccess(upload) && getVersion(upload) === version)
    const isIntact = (source ? [source] : ofKey).some(
      ({ http }) =>
        http?.request.body === response?.body &&
        http?.request.headers['content-type'] === response?.headers['content-type'],
    )
    return isIntact ? [] : report(`returned other content; expected version ${version}`)
  })
}

function findSharedVersions(run: Run): Witness[] {
  const uploads = listUploads(run)
  const describe = (upload: CallView) => `version ${getVersion(upload)} of ${getPath(upload)}`
  return uploads
    .filter((upload, index) => uploads.slice(0, index).map(describe).includes(describe(upload)))
    .map((upload) => ({
      event: upload.endEvent,
      because: `2 uploads received ${describe(upload)}; expected 1`,
    }))
}

/** Returns the content of the latest version of each object in the bucket `logs`. */
export function readLogObjects(run: Run): string[] {
  const blobs = new Map(readSurvivingDisks(run).flatMap((disk) => [...disk]))
  const versions = run.table('store', 'versions').filter(({ bucket }) => bucket === 'logs')
  const latest = new Map(versions.map((row) => [row.key, blobs.get(row.blob_id) ?? '']))
  return [...latest.values()]
}

export const countOccurrences = (content: string, line: CallView): number =>
  content.split(line.payload.text).length - 1

/** Sums the bytes that a service has written to the disks, counting each replica once. */
export function measureWrittenBytes(run: Run, service: string): number {
  const sizes = run
    .calls('disk', 'write')
    .filter(({ from, outcome }) => from === service && outcome === 'ok')
    .map(({ to, payload }): [string, number] => [`${to}/${payload.id}`, payload.data.length])
  return [...new Map(sizes).values()].reduce((sum, size) => sum + size, 0)
}

const measureAmplification = (run: Run): number =>
  measureWrittenBytes(run, 'store') / measureWrittenBytes(run, 'files')

const listForbidden = (run: Run): CallView[] =>
  run
    .calls('store')
    .filter(({ from }) => from === 'viewers')
    .filter(({ http }) => http?.method === 'PUT' || http?.path.startsWith('/drafts/'))

const isReplicated = (run: Run): boolean =>
  listUploads(run).some((upload) => countDisks(listWrites(run, getBody(upload))) > 1)
const appendsToFile = (run: Run): boolean => run.calls('files', 'append').length > 0

const measureSiteBytes = (run: Run): number =>
  run.calls('site').reduce((sum, { payloadBytes }) => sum + payloadBytes, 0)

function findUnauthorizedDownloads(run: Run): Witness[] {
  const grants = run.calls('site', 'getDownloadUrl').filter(({ result }) => result)
  const foreign = grants
    .filter(({ payload }) => payload.user !== 'owner')
    .map(({ endEvent }) => ({
      event: endEvent,
      because: 'The site gave a URL to a visitor who does not own the video; expected null',
      requirement: 'owner-only',
    }))
  const late = run.requests('reopen').flatMap(({ event, endEvent, sentMs, result }) => {
    const ageMs = sentMs - (grants.findLast((grant) => grant.endEvent < event)?.endMs ?? sentMs)
    if (result !== 200 || ageMs <= run.knobs.lifetimeMs) return []
    const because = `A URL still worked after ${Math.round(ageMs)} ms; expected it to expire after ${run.knobs.lifetimeMs} ms`
    return { event: endEvent, because, requirement: 'url-expires' }
  })
  return [...foreign, ...late]
}

function findMissingVideos(run: Run): Witness[] {
  const stored = new Set(run.table('store', 'versions').map(({ key }) => key))
  return run
    .table('site', 'videos')
    .filter(({ key, status }) => status === 'ready' && !stored.has(key))
    .map(({ key }) => ({
      because: `The video ${key} is ready without an object; expected pending`,
    }))
}

export default [
  always('no acknowledged object is lost', findLostObjects, {
    id: 'nothing-stored-lost-disk',
    role: 'invariant',
  }),

  always('an upload is acknowledged only after a write quorum', findEarlyAcknowledgments, {
    id: 'write-quorum',
    role: 'invariant',
    precondition: 'an upload is written to more than one disk',
    when: isReplicated,
  }),

  always('each upload receives its own version', findSharedVersions, {
    id: 'unique-versions',
    role: 'invariant',
  }),

  always('a download returns the requested version as it was uploaded', findIncorrectDownloads, {
    id: 'version-stays',
    role: 'invariant',
  }),

  eventually(
    'repair restores the replication factor',
    (run) => {
      const expected = Math.min(run.knobs.copies, readSurvivingDisks(run).length)
      return countReplicas(run)
        .filter(({ replicas }) => replicas < expected)
        .map(({ upload, replicas }) => ({
          because: `${getPath(upload)} has ${replicas} replicas at the end; expected ${expected}`,
          subject: getPath(upload),
        }))
    },
    { id: 'replicas-restored', role: 'invariant', when: isReplicated },
  ),

  always(
    'every request completes without an error',
    (run) =>
      run
        .requests()
        .filter(({ outcome }) => outcome !== 'ok')
        .map(({ event, endEvent, method, outcome }) => ({
          event: Math.max(event, endEvent),
          because: `${method} has the outcome "${outcome}"; expected "ok"`,
        })),
    { id: 'no-failed-requests', role: 'performance' },
  ),

  always(
    'viewers cannot upload objects or read drafts',
    (run) =>
      listForbidden(run)
        .filter(isSuccess)
        .map(({ endEvent, http }) => ({
          event: endEvent,
          because: `${http?.method} ${http?.path} returned ${http?.status} to a viewer; expected 403`,
        })),
    { id: 'nobody-reads-may-not', role: 'invariant', scenarios: ['versions'] },
  ),

  sometimes(
    'the store denies a request that the ACL does not allow',
    (run) =>
      listForbidden(run)
        .filter(({ http }) => http?.status === 403)
        .map(({ endEvent, http }) => ({
          event: endEvent,
          because: `${http?.method} ${http?.path} returned 403 to a viewer`,
        })),
    {
      id: 'somebody-refused-draft',
      scenarios: ['versions'],
      never: 'The store never denied a request',
    },
  ),

  always(
    'every acknowledged log line is in the latest version of an object',
    (run) => {
      const content = readLogObjects(run).join('')
      return listLines(run)
        .filter((line) => countOccurrences(content, line) === 0)
        .map(({ endEvent, payload }) => ({
          event: endEvent,
          because: `${payload.id} was acknowledged, but it is in the latest version of 0 objects; expected 1`,
          subject: payload.id,
        }))
    },
    { id: 'no-lost-lines', role: 'invariant', scenarios: ['log'] },
  ),

  always(
    'the object and the file contain each acknowledged line once',
    (run) => {
      const object = readLogObjects(run).join('')
      const read = run.calls('files', 'read').find(({ outcome }) => outcome === 'ok')
      return listLines(run).flatMap((line) => {
        const counts = [countOccurrences(object, line)]
        if (read && line.endEvent < read.event) counts.push(countOccurrences(read.result, line))
        const count = counts.find((value) => value !== 1)
        if (count === undefined) return []
        const because = `${line.payload.id} occurs ${count} times in a log; expected 1`
        return { event: line.endEvent, because, subject: line.payload.id }
      })
    },
    { id: 'lines-appended-once', role: 'invariant', scenarios: ['log'], when: appendsToFile },
  ),

  sometimes(
    'appending to an object writes over five times as much as appending to a file',
    (run) => {
      if (!(measureAmplification(run) > 5)) return undefined
      const object = measureWrittenBytes(run, 'store')
      const file = measureWrittenBytes(run, 'files')
      return { because: `The object needed ${object} bytes of writes, and the file needed ${file}` }
    },
    {
      id: 'adding-object-writes-all',
      scenarios: ['log'],
      when: appendsToFile,
      never: 'Appending to an object wrote at most five times as much as appending to a file',
    },
  ),

  compare('a disk failure loses objects only without replication', {
    id: 'replication-prevents-loss',
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: (run) => findLostObjects(run).length,
    unit: 'lost objects',
    seeds: 3,
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),

  compare('the write amplification of appends grows with the length of the log', {
    id: 'amplification-grows',
    runs: {
      short: { scenario: 'log', knobs: { lines: 10 } },
      long: { scenario: 'log', knobs: { lines: 50 } },
    },
    measure: measureAmplification,
    unit: 'times the bytes of the file',
    holds: ({ short, long }) => long >= 20 && long > 4 * short,
  }),

  always(
    'an upload from a browser takes at most 300 ms',
    (run) =>
      run
        .requests('upload')
        .filter(({ waitedMs }) => waitedMs > 300)
        .map(({ lastEvent, waitedMs }) => ({
          event: lastEvent,
          because: `An upload took ${Math.round(waitedMs)} ms; expected at most 300 ms`,
        })),
    { id: 'fast-uploads', role: 'performance', scenarios: ['uploads'] },
  ),

  always('every ready video has an object', findMissingVideos, {
    id: 'ready-videos-exist',
    role: 'invariant',
    scenarios: ['uploads'],
  }),

  always('only the owner receives a download URL, and it expires', findUnauthorizedDownloads, {
    id: 'urls-are-limited',
    role: 'invariant',
    scenarios: ['copied-url'],
  }),

  sometimes(
    'a visitor downloads a video twice with a copied URL',
    (run) => {
      const [, second] = run
        .requests('reopen')
        .filter(({ from, result }) => from === 'visitor' && result === 200)
      return (
        second && { event: second.endEvent, because: 'The store accepted the copied URL twice' }
      )
    },
    {
      id: 'copied-url-works',
      scenarios: ['copied-url'],
      never: 'No visitor downloaded a video twice with a copied URL',
    },
  ),

  compare('presigned URLs keep the content of uploads away from the site', {
    id: 'uploads-bypass-site',
    runs: { proxy: { scenario: 'uploads', variant: 'proxy' }, direct: { scenario: 'uploads' } },
    measure: measureSiteBytes,
    unit: 'bytes received by the site',
    holds: ({ proxy, direct }) => direct * 50 < proxy,
  }),
]
