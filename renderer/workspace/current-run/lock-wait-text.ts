/** Words a wait for a lock in the user's language, for Trace and the history. */
import {
  findHolderRow,
  type NamedLockWait,
  readLockWait,
} from '../../../app/model/trace/lock-waits.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import { nameRequest } from './request-name.ts'

/** Returns the lock and its holder, as a phrase that can follow "waits for". */
export function formatLockWait(wait: NamedLockWait): string {
  const { lock, name, owner, others = 0 } = wait
  const holder = t('lockWait.holder', {
    holder: owner === undefined ? 'unknown' : wait.holder,
    name: owner?.name ?? '',
    time: formatTime(owner?.sinceUs ?? 0),
  })
  return t(wait.isQueued ? 'lockWait.queued' : 'lockWait.held', {
    lock: t(name === undefined ? 'lockWait.unnamedLock' : 'lockWait.lock', {
      lock,
      name: name ?? '',
    }),
    holder: others === 0 ? holder : t('lockWait.several', { holder, others }),
  })
}

/** Describes a `block` event. If the holder serves a request, it has the name of that request. */
export function formatBlockEvent(trace: TraceReader, row: number): string {
  const wait = readLockWait(trace, row)
  // A session outlasts the request that used it last.
  if (wait.owner === undefined || wait.holder === 'session') return formatLockWait(wait)
  const request = trace.request(findHolderRow(trace, row))
  const name = request === 0 ? wait.owner.name : nameRequest(trace, request)
  return formatLockWait({ ...wait, owner: { ...wait.owner, name } })
}
