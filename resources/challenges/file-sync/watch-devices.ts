/** Checks that a confirmed change reaches the devices of its account and the list of changes. */
import { state } from 'orrery'
import { formatTime, formatValue } from '../judge/history.ts'
import { type Session, sleepUntil } from '../judge/session.ts'
import type { Device } from './device.ts'
import { listChanges } from './files.ts'
import { type Change, type DeadlineReport, describeEdit, type Edit, syncMs } from './protocol.ts'

export interface SavedEdit extends Edit {
  readonly version: number
  readonly confirmedMs: number
}

export interface WatchedAccount {
  readonly files: readonly { readonly edits: readonly SavedEdit[] }[]
  readonly devices: readonly Device[]
}

export const includesEdit = (changes: readonly Change[], { path, version }: SavedEdit): boolean =>
  changes.some((change) => change.path === path && change.version >= version)

function describeConfirmation(edit: SavedEdit): string {
  const time = formatTime(edit.confirmedMs)
  return `${describeEdit(edit)} was confirmed as version ${edit.version} at ${time}`
}

/** `circumstance` says for which cursor the list lacked the edit, and `atMs` when it did. */
export function reportOmission(
  session: Session,
  edit: SavedEdit,
  circumstance: string,
  atMs = performance.now(),
  causesMs: readonly number[] = [],
): void {
  const result = `changes did not list it at ${formatTime(atMs)} ${circumstance}`
  const reason = `${describeConfirmation(edit)}, but ${result}`
  const relatedMs = [edit.confirmedMs, ...causesMs]
  session.brokenPromises.push({ id: 'change-log', subject: edit.key, reason, atMs, relatedMs })
}

/** Returns when a later version was confirmed, and when it moved the cursor of the device. */
function listOvertakingTimes(edit: SavedEdit, device: Device, { files }: WatchedAccount): number[] {
  const successor = device.findSuccessor(edit)
  if (successor === undefined) return []
  const commits = files
    .flatMap(({ edits }) => edits)
    .filter(({ path, version }) => path === successor.path && version === successor.version)
  return [...commits.map(({ confirmedMs }) => confirmedMs), successor.atMs]
}

/** Returns false if the device could not have got the edit even by asking for it. */
async function checkCursor(
  session: Session,
  edit: SavedEdit,
  device: Device,
  account: WatchedAccount,
): Promise<boolean> {
  const { cursor } = device
  const later = await listChanges(session, edit.account, cursor)
  if (later === undefined || includesEdit(later, edit)) return true
  const atMs = performance.now()
  const all = await listChanges(session, edit.account)
  const position = `the cursor ${formatValue(cursor)} of ${device.name}`
  const isSkipped = all !== undefined && includesEdit(all, edit)
  const sequel = isSkipped ? '. That cursor had passed the change, which the device never got' : ''
  const causesMs = isSkipped ? listOvertakingTimes(edit, device, account) : []
  reportOmission(session, edit, `for ${position}${sequel}`, atMs, causesMs)
  return false
}

/** Call this when the edit is confirmed and all devices are online. */
export async function watchDevices(session: Session, edit: SavedEdit, account: WatchedAccount) {
  const { devices } = account
  if (devices.length === 0) return
  const sinceMs = Math.max(edit.confirmedMs, ...devices.map(({ onlineMs }) => onlineMs))
  if (sinceMs + syncMs >= session.timeline.endingMs) return
  await sleepUntil(sinceMs + syncMs)
  const { key } = edit
  const late = devices.find((device) => device.findArrivalMs(edit) === undefined)
  if (late === undefined) {
    const arrivalMs = Math.max(sinceMs, ...devices.map((device) => device.findArrivalMs(edit)!))
    state.deadline = { key, delayMs: Math.ceil(arrivalMs - sinceMs) } satisfies DeadlineReport
    return
  }
  const absence = late.onlineMs > edit.confirmedMs && `, which returned at ${formatTime(sinceMs)},`
  const result = `${late.name}${absence || ''} did not have it by ${formatTime(sinceMs + syncMs)}`
  const reason = `${describeConfirmation(edit)}, but ${result}. ${late.describeObstacle()}`
  // The failure refers to this event, because the following reads are not the device's.
  state.overdue = key
  if (await checkCursor(session, edit, late, account))
    state.deadline = { key, delayMs: null, reason } satisfies DeadlineReport
}
