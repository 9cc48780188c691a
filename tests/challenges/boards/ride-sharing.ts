import { type BoardCase, queue } from '../board-changes.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

export const boards: BoardCase[] = [
  { name: 'start', stage: 1, base: 0, fails: ['isolation', 'one-ride-per-driver'] },
  {
    name: 'billing-queue',
    stage: 4,
    changes: {
      'system.broker': { zone: 'a' },
      'system.services.billing': {},
      'routes.charge.1': queue('billing', 10),
    },
  },
  {
    name: 'no-unique-driver',
    stage: 2,
    changes: { 'tables.rides.unique': [['ride']] },
    fails: ['isolation', 'one-ride-per-driver'],
  },
  {
    name: 'charge-in-background',
    stage: 2,
    changes: { 'routes.endRides': null, 'routes.charge': [{ part: 'background' }] },
    fails: ['crashes', 'charge-deadline'],
  },
  { name: 'positions-in-table', stage: 3, base: 2, fails: ['peak', 'latency'] },
  {
    name: 'one-hash',
    stage: 4,
    changes: { 'choices.layout': 'hash' },
    fails: ['stadium', 'latency'],
  },
  {
    name: 'one-ride-ever',
    stage: 1,
    changes: { 'tables.rides.unique': [['ride'], ['driver']] },
    fails: ['basic', 'availability'],
  },
  {
    name: 'charge-inside-transaction',
    stage: 2,
    changes: { 'routes.charge': null },
    fails: ['interruptions', 'charged-once'],
  },
  {
    name: 'lost-database',
    stage: 4,
    changes: { 'system.databases.main.standby': null },
    fails: ['database-loss', 'availability'],
  },
]

export const arrows: ArrowVerdicts = {
  'cached-findDrivers': ['read-back', 'offered-drivers'],
  'cached-findBusy': ['read-back', 'offered-drivers'],
  'cached-findMatches': ['interruptions', 'availability'],
  'cached-readRide': ['read-back', 'confirmed-rides'],
  'cached-countRides': ['read-back', 'earnings'],
  'background-savePositions': 'The next report replaces a lost position within a second.',
  'background-endRides': ['interruptions', 'confirmed-rides'],
  'background-charge': ['interruptions', 'charged-once'],
  'queued-charge': ['interruptions', 'charged-once'],
}
