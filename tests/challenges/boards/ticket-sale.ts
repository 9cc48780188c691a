import type { BoardCase } from '../board-changes.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

export const boards: BoardCase[] = [
  { name: 'start', stage: 1, base: 0, fails: ['basic', 'seat-sold-once'] },
  {
    name: 'read-then-write',
    stage: 1,
    changes: { 'choices.counting': 'readThenWrite' },
    fails: ['isolation', 'seat-sold-once'],
  },
  {
    name: 'cleanup-job',
    stage: 4,
    changes: {
      'choices.expiry': 'job',
      'routes.releaseHolds': [{ part: 'timer', service: 'admitter', intervalMs: 500, limit: 100 }],
    },
  },
  {
    name: 'no-transaction',
    stage: 2,
    changes: { 'routes.issueTicket': null },
    fails: ['double-clicks', 'seat-sold-once'],
  },
  {
    name: 'no-unique-key',
    stage: 2,
    changes: { 'tables.tickets.unique': null },
    fails: ['crashes', 'one-seat-per-order'],
  },
  {
    name: 'shards-by-order',
    stage: 3,
    changes: { 'shardKeys.sales': 'key' },
    fails: ['basic', 'seat-sold-once'],
  },
  {
    name: 'room-in-database',
    stage: 4,
    changes: { 'tables.buyers.at': 'sales' },
    fails: ['hot', 'latency'],
  },
  {
    name: 'fast-admission',
    stage: 4,
    changes: { 'routes.admitBuyers.0.limit': 100 },
    fails: ['hot', 'latency'],
  },
  {
    name: 'slow-admission',
    stage: 4,
    changes: { 'routes.admitBuyers.0.limit': 2 },
    fails: ['hot', 'admission-rate'],
  },
  {
    name: 'holds-never-expire',
    stage: 4,
    changes: { 'choices.expiry': 'job' },
    fails: ['hot', 'hold-expiry'],
  },
  {
    name: 'lost-database',
    stage: 4,
    changes: { 'system.databases.main.standby': null },
    fails: ['database-loss', 'availability'],
  },
]

export const arrows: ArrowVerdicts = {
  'cached-findTicket': 'A ticket never changes, and the cache stores no empty result.',
  'cached-listTickets': ['read-back', 'confirmed-tickets'],
  'cached-findBuyer': ['hot', 'admission-rate'],
  'background-saveShows': ['interruptions', 'sold-out'],
  'background-addBuyers':
    'A crash may lose a place in the waiting room, and the buyer then joins again.',
}
