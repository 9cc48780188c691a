/** The users of every system that a learner declares. They read its model as data. */
import { sleep } from 'orrery'
import { Probe } from '../judge/probe.ts'
import { aimedWriteLeadMs } from '../judge/schedule.ts'
import { type Session, sleepUntil } from '../judge/session.ts'
import { getSettings, runWorkload } from '../judge/workload.ts'
import { plan } from './plan.ts'
import { subjects } from './subjects.ts'
import { loadRows, sendTraffic } from './traffic.ts'

let audits = 0

const losesZone = ({ trial }: Session): boolean => trial.faults?.includes('each-zone') ?? false

/** Sends a write just before `atMs`, and reads it at its deadlines and after the final restart. */
async function probeWrite(session: Session, write: string, atMs: number): Promise<void> {
  const subject = await subjects[write]!(session)
  if (subject === undefined) return
  const { endingMs, auditMs } = session.timeline
  // A stale cache would end this trial before the other zones are lost.
  const promises = getSettings().promises.filter(
    (promise) => promise.write === write && !(losesZone(session) && promise.id.endsWith('-fresh')),
  )
  const probe = new Probe(session, subject)
  await Promise.all(promises.map((promise) => probe.read(promise)))
  await sleepUntil(atMs - aimedWriteLeadMs)
  await probe.write()
  const due = promises.filter(({ withinMs }) => performance.now() + withinMs < endingMs)
  await Promise.all(due.map((item) => sleep(item.withinMs + 1).then(() => probe.read(item))))
  await subject.release?.()
  await sleepUntil(auditMs + 30 * audits++)
  await probe.audit(promises)
}

const writes = plan.subjects.filter(({ name, operation }) => name === operation)

runWorkload({
  setup: loadRows,
  traffic: sendTraffic,
  subjects,
  probe(session, atMs) {
    // Other trials interrupt writes. A lost zone must keep earlier writes and allow later ones.
    const times = losesZone(session) ? [atMs - 400, atMs + 1500] : [atMs]
    const probes = times.map(async (time) => {
      await sleepUntil(time - 700)
      await Promise.all(writes.map(({ name }) => probeWrite(session, name, time)))
    })
    return Promise.all(probes)
  },
  fault: sendTraffic,
  // Each probe audits its own write. This shows that every table is still there.
  audit(session) {
    const selections = plan.tables.map(({ name }) => ({ table: name, ids: [] }))
    return session.sendAll('inspectRows', selections)
  },
})
