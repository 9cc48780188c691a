export default {
  entry: 'api',
  services: {
    api: { replicas: 3, size: 'medium', zones: ['a', 'b'] },
    // One instance sets the pace. While it restarts, buyers wait.
    admitter: { replicas: 1, size: 'small' },
    sales: { shards: 3, replicas: 2, size: 'small', zones: ['a', 'b'], database: 'main' },
  },
  databases: { main: { zone: 'a', standby: 'b' } },
  caches: { cache: { zone: 'a', standby: 'b', size: 'small' } },
}
