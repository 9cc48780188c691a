import { type BoardCase, queue, sharedCache } from '../board-changes.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

const pubsub = { part: 'pubsub', store: 'cache', channels: 'perUser', onResubscribe: 'sync' }
const highestNumber = { 'choices.numbering': 'highest', 'routes.saveMessage': null }

export const boards: BoardCase[] = [
  { name: 'start', stage: 1, base: 0, fails: ['basic', 'no-duplicates'] },
  {
    name: 'broadcast',
    stage: 4,
    changes: {
      ...highestNumber,
      'system.services.store.shards': 2,
      'routes.deliver.0.channels': 'shared',
    },
  },
  {
    name: 'fan-out-workers',
    stage: 4,
    changes: {
      'system.broker': { zone: 'a' },
      'system.logs': { sent: { partitions: 4 } },
      'system.services.worker': { replicas: 2 },
      'routes.deliver': [
        {
          part: 'log',
          log: 'sent',
          partitionKey: 'conversation',
          service: 'worker',
          onDuplicate: 'apply',
        },
        pubsub,
      ],
    },
  },
  {
    name: 'outbox-and-queue',
    stage: 3,
    changes: {
      'system.broker': { zone: 'a' },
      'routes.deliver': [
        { part: 'outbox', intervalMs: 300, limit: 50, leaseMs: 1000 },
        queue('api', 5),
        pubsub,
      ],
    },
  },
  {
    name: 'no-unique-number',
    stage: 1,
    changes: { ...highestNumber, 'tables.messages.unique': [['key']] },
    fails: ['isolation', 'order'],
  },
  {
    name: 'no-transaction',
    stage: 1,
    changes: { 'routes.saveMessage': null },
    fails: ['isolation', 'order'],
  },
  {
    name: 'local-push',
    stage: 2,
    changes: { 'routes.deliver': null },
    fails: ['servers', 'delivery'],
  },
  {
    name: 'competing-consumers',
    stage: 2,
    changes: { 'system.broker': { zone: 'a' }, 'routes.deliver': [queue('api', 5)] },
    fails: ['servers', 'delivery'],
  },
  {
    name: 'trusts-pubsub',
    reason: /got no push/,
    stage: 3,
    changes: { 'routes.deliver.0.onResubscribe': 'continue' },
    fails: ['crashes', 'delivery'],
  },
  {
    name: 'cached-history',
    stage: 3,
    changes: { 'routes.listMessages': [sharedCache('conversation, after', 1000)] },
    fails: ['reconnections', 'complete-history'],
  },
  {
    name: 'shards-by-sender',
    stage: 4,
    changes: { 'shardKeys.store': 'sender' },
    fails: ['basic', 'order'],
  },
  {
    name: 'one-database',
    stage: 4,
    base: 3,
    changes: { 'system.services.api.size': 'large' },
    fails: ['deployment', 'latency'],
  },
  {
    name: 'lost-database',
    stage: 4,
    changes: { 'system.databases.main.standby': null },
    fails: ['database-loss', 'availability'],
  },
]

export const arrows: ArrowVerdicts = {
  'cached-findMembers': 'The members of a conversation never change.',
  'cached-listMessages': ['read-back', 'complete-history'],
  'background-deliver': ['interruptions', 'delivery'],
}
