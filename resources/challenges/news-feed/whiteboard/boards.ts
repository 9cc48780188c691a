import type { NamedBoards } from '../../../../app/design/whiteboard/named-board-types.ts'

export default [
  { name: 'start', stage: 1, base: 0, fails: ['basic', 'ordered-pages'] },
  {
    name: 'durable-feeds',
    stage: 4,
    changes: {
      'system.services.worker': null,
      'system.services.store': { shards: 2, replicas: 2, database: 'copies' },
      'system.databases.copies': { zone: 'a', standby: 'b' },
      'system.caches': null,
      'system.broker': null,
      'tables.feeds': { at: 'store', unique: [['reader', 'id']] },
      'shardKeys.store': 'reader',
      routes: {
        listPulledAuthors: [
          { part: 'cache', store: '(memory)', key: 'reader', ttlMs: 60_000, maxEntries: 70 },
        ],
        listPosts: [
          {
            part: 'cache',
            store: '(memory)',
            key: 'authors, before, limit',
            ttlMs: 1000,
            maxEntries: 10,
          },
        ],
      },
    },
  },
  // Each of these machines restarts before a user gives up or a post is late.
  {
    name: 'single-machines',
    stage: 4,
    changes: {
      'system.services.api': { replicas: 4, zones: ['a', 'b'], database: 'main' },
      'system.services.worker': { replicas: 1, zones: ['a'] },
      'system.broker': { zone: 'a' },
      'routes.listPulledAuthors.0.ttlMs': 2000,
    },
  },
  {
    name: 'outbox',
    stage: 4,
    changes: {
      'routes.savePost': [{ part: 'transaction' }],
      'routes.fanOut': [
        { part: 'outbox', intervalMs: 300, limit: 50, leaseMs: 1000 },
        { part: 'queue', service: 'worker', concurrency: 4, onDuplicate: 'apply' },
      ],
    },
  },
  {
    name: 'offset',
    stage: 1,
    changes: { 'choices.paging': 'offset' },
    fails: ['basic', 'ordered-pages'],
  },
  {
    name: 'no-unique-post',
    stage: 1,
    changes: { 'tables.posts.unique': null },
    fails: ['basic', 'ordered-pages'],
  },
  {
    name: 'cached-pages',
    stage: 2,
    changes: {
      'routes.readFeed': [
        {
          part: 'cache',
          store: 'cache',
          key: 'reader, before, limit',
          ttlMs: 2000,
          onOutage: 'skip',
        },
      ],
    },
    fails: ['basic', 'own-posts'],
  },
  {
    name: 'only-on-write',
    stage: 3,
    base: 2,
    changes: { 'system.caches.cache.size': 'large', 'system.services.worker.replicas': 3 },
    fails: ['celebrity', 'latency'],
  },
  {
    name: 'only-on-read',
    stage: 3,
    base: 1,
    changes: {
      'system.services.api': { replicas: 3, size: 'small', database: 'main' },
      'system.caches': { cache: { zone: 'a' } },
      'routes.listPulledAuthors': [
        { part: 'cache', store: 'cache', key: 'reader', ttlMs: 60_000, onOutage: 'skip' },
      ],
      'system.databases.main.readReplicas': ['a', 'a', 'a'],
      'routes.listPosts': [{ part: 'replica', onMiss: 'trust', maxLagMs: 100 }],
    },
    fails: ['celebrity', 'own-posts'],
  },
  {
    name: 'on-read-with-shards',
    stage: 3,
    base: 1,
    changes: {
      'system.services': { api: { replicas: 4 }, store: { shards: 3, database: 'main' } },
      'system.caches': { cache: { zone: 'a' } },
      'tables.posts.at': 'store',
      'tables.follows.at': 'store',
      'tables.authors.at': 'store',
      'tables.feeds.at': 'store',
      'shardKeys.store': 'author',
      'routes.listPulledAuthors': [
        { part: 'cache', store: 'cache', key: 'reader', ttlMs: 60_000, onOutage: 'skip' },
      ],
    },
    fails: ['celebrity', 'latency'],
  },
  {
    name: 'long-ttl',
    stage: 3,
    changes: { 'routes.listPosts.0.ttlMs': 60_000 },
    fails: ['celebrity', 'delivered-posts'],
  },
  { name: 'slow-deletion', stage: 4, base: 3, fails: ['deletions', 'deleted-posts'] },
  {
    name: 'lost-database',
    stage: 4,
    changes: { 'system.databases.main.standby': null },
    fails: ['database-loss', 'availability'],
  },
  {
    name: 'more-instances',
    stage: 2,
    base: 1,
    changes: { 'system.services.api': { replicas: 3, size: 'large', database: 'main' } },
    fails: ['peak', 'latency'],
  },
] satisfies NamedBoards
