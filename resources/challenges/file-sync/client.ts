/** The workload. Each setup action creates an account with one file. */
import { random, sleep } from 'orrery'
import { type Session, sleepUntil } from '../judge/session.ts'
import { runWorkload } from '../judge/workload.ts'
import { Device } from './device.ts'
import { commit, listChanges, open, planEdit, save, upload } from './files.ts'
import type { Edit, FileId, Outcome } from './protocol.ts'
import { subjects } from './subjects.ts'
import { createChunks } from './transfers.ts'
import { includesEdit, reportOmission, type SavedEdit, watchDevices } from './watch-devices.ts'

const largeFileChunks = 8
const auditLanes = 8

interface Account {
  readonly id: number
  readonly files: FileState[]
  readonly devices: Device[]
}

interface FileState extends FileId {
  /** The confirmed edits, in order. */
  readonly edits: SavedEdit[]
  /** Set during an edit. It stays set after a deletion, and after an unknown outcome. */
  isBusy: boolean
}

/** The accounts of the setup come first. No traffic uses the others, so no change hides a loss. */
const accounts: Account[] = []
let actionCount = 0

const getOwner = ({ account }: FileId): Account => accounts.find(({ id }) => id === account)!

function createAccount(session: Session): Account {
  const id = 101 + accounts.length
  const kinds = ['laptop', 'phone', 'tablet'].slice(0, session.setting('devices'))
  const account = { id, files: [], devices: kinds.map((kind) => new Device(kind, id)) }
  accounts.push(account)
  return account
}

function closeAccount({ devices }: Account): void {
  for (const device of devices) device.goOffline()
}

/** All accounts use the same paths. */
function addFile({ id, files }: Account): FileState {
  const file = { account: id, path: `/file-${files.length + 1}`, edits: [], isBusy: true }
  files.push(file)
  return file
}

/** Takes an idle file of the account, or a new one if it has none. */
function takeFile(account: Account): FileState {
  const idle = account.files.filter(({ isBusy }) => !isBusy)
  return Object.assign(idle.length > 0 ? random.pick(idle) : addFile(account), { isBusy: true })
}

/** Plans the first version of a file, or replaces one chunk of the latest one. */
function planChange(session: Session, file: FileState, base = file.edits.at(-1)): Edit {
  const size = session.setting('hasLargeFiles') ? largeFileChunks : random.integer(1, 2)
  if (base === undefined) return planEdit(file, 0, createChunks(size))
  const position = random.integer(0, base.hashes!.length - 1)
  return planEdit(file, base.version, base.hashes!.with(position, createChunks(1)[0]!))
}

const planRemoval = (file: FileState): Edit => planEdit(file, file.edits.at(-1)!.version)

/** Updates the file, and returns the edit if it was saved. */
function applyOutcome(edit: Edit, outcome: Outcome | undefined): SavedEdit | undefined {
  if (outcome?.status !== 'saved') return undefined
  const saved = { ...edit, version: outcome.version!, confirmedMs: performance.now() }
  const file = getOwner(edit).files.find(({ path }) => path === edit.path)!
  file.edits.push(saved)
  file.isBusy = file.edits.some(({ hashes }) => hashes === undefined)
  return saved
}

async function watch(session: Session, saved: SavedEdit | undefined): Promise<void> {
  if (saved) await watchDevices(session, saved, getOwner(saved))
}

async function saveAndWatch(session: Session, edit: Edit): Promise<void> {
  await watch(session, applyOutcome(edit, await save(session, edit)))
}

/** The device loses some chunks without noticing, commits too early, and then resumes. */
async function resumeUpload(session: Session, file: FileState): Promise<void> {
  const edit = planChange(session, file)
  if (!(await upload(session, edit, edit.hashes!.slice(edit.hashes!.length >> 1)))) return
  const [outcome] = await Promise.all([commit(session, edit), open(session, file)])
  if (outcome?.status === 'incomplete') await saveAndWatch(session, edit)
}

async function repeatCommit(session: Session, edit: Edit): Promise<void> {
  const outcome = await save(session, edit)
  if (outcome === undefined) return
  const repeat = commit(session, edit).then(() => open(session, edit))
  await Promise.all([repeat, watch(session, applyOutcome(edit, outcome))])
}

/** Devices commit at the same time. The loser of a conflict saves its edit as a new file. */
async function commitTogether(session: Session, account: Account, edits: Edit[]): Promise<void> {
  const uploads = await Promise.all(edits.map((edit) => upload(session, edit)))
  if (uploads.includes(false)) return
  const commits = edits.map(async (edit) => {
    const outcome = await commit(session, edit)
    // This read falls between the commits, even if the devices poll.
    void account.devices[0]?.catchUp()
    if (outcome?.status !== 'conflict' || edit.hashes === undefined)
      return watch(session, applyOutcome(edit, outcome))
    return saveAndWatch(session, planEdit(addFile(account), 0, edit.hashes))
  })
  await Promise.all(commits)
}

/** Two devices change one version of a file, or three devices change different files. */
function editTogether(session: Session, account: Account, turn: number): Promise<void> {
  const file = takeFile(account)
  const edits = [planChange(session, file)]
  if (turn % 2 === 0) for (const _ of [1, 2]) edits.push(planChange(session, addFile(account)))
  else if (turn % 6 === 5 && file.edits.length > 0) edits.unshift(planRemoval(file))
  else edits.push(planChange(session, file))
  return commitTogether(session, account, edits)
}

/** A tablet misses an edit and a deletion, and then sends its own edits of the old versions. */
async function returnAfterChanges(session: Session): Promise<void> {
  const account = createAccount(session)
  const files = [addFile(account), addFile(account)]
  const saveAll = (edits: Edit[]) =>
    Promise.all(edits.map(async (edit) => applyOutcome(edit, await save(session, edit))))
  const originals = await saveAll(files.map((file) => planChange(session, file)))
  if (originals.includes(undefined)) return closeAccount(account)
  const tablet = account.devices.at(-1)!
  await tablet.catchUp()
  tablet.goOffline()
  const missed = await saveAll([planChange(session, files[0]!), planRemoval(files[1]!)])
  await sleep(500)
  tablet.goOnline()
  await Promise.all(missed.map((saved) => watch(session, saved)))
  closeAccount(account)
  await saveAll(files.map((file, i) => planChange(session, file, originals[i])))
}

async function auditAccount(session: Session, { id, files }: Account): Promise<void> {
  const changes = await listChanges(session, id)
  // A new device does not need to learn about a deleted file.
  const kept = files.filter(({ isBusy }) => !isBusy).map(({ edits }) => edits.at(-1)!)
  const omitted = changes && kept.find((edit) => !includesEdit(changes, edit))
  if (omitted) reportOmission(session, omitted, 'for the cursor 0')
  await Promise.all(files.map((file) => open(session, file)))
}

runWorkload({
  subjects,
  async setup(session) {
    await saveAndWatch(session, planChange(session, addFile(createAccount(session))))
  },
  async traffic(session) {
    const account = random.pick(accounts.slice(0, session.trial.setup))
    const turn = ++actionCount
    if (session.setting('isSimultaneous')) return editTogether(session, account, turn)
    if (turn % 10 === 0 || turn % 10 === 3 || turn % 10 === 6)
      return open(session, random.pick(account.files))
    if (turn % (session.setting('hasLargeFiles') ? 4 : 20) === 1)
      return resumeUpload(session, addFile(account))
    const file = turn % 10 === 4 ? addFile(account) : takeFile(account)
    if (turn % 20 === 2) return repeatCommit(session, planChange(session, file))
    const isRemoval = turn % 20 === 7 && file.edits.length > 0
    return saveAndWatch(session, isRemoval ? planRemoval(file) : planChange(session, file))
  },
  async fault(session) {
    // An upload takes too long to meet the fault, so this saves a copy of stored chunks.
    const account = random.pick(accounts.slice(0, session.trial.setup))
    const hashes = account.files
      .flatMap(({ edits }) => edits)
      .findLast((edit) => edit.hashes)?.hashes
    await saveAndWatch(session, planEdit(addFile(account), 0, hashes ?? createChunks(1)))
  },
  async probe(session, atMs) {
    const saves = [1, 2, 3].map(async () => {
      const account = createAccount(session)
      const edit = planChange(session, addFile(account))
      const isUploaded = await upload(session, edit)
      // A crash can wait 150 ms for a response, so the commit is sent during the outage.
      await sleepUntil(atMs + 160)
      if (isUploaded) await watch(session, applyOutcome(edit, await commit(session, edit)))
      closeAccount(account)
    })
    await Promise.all(saves)
  },
  streams: { 'returning devices': returnAfterChanges },
  async audit(session) {
    // The keys must also survive the restart.
    const first = accounts[0]?.files[0]?.edits[0]
    if (first) await commit(session, first)
    const remaining = [...accounts]
    const drain = async () => {
      while (remaining.length > 0) await auditAccount(session, remaining.shift()!)
    }
    await Promise.all(Array.from({ length: auditLanes }, drain))
  },
})
