export default {
  entry: 'api',
  services: {
    api: { replicas: 3, size: 'medium' },
    // One instance sets the pace. While it restarts, buyers wait.
    admitter: { replicas: 1, size: 'small' },
    sales: { shards: 3, replicas: 2, size: 'small', database: 'main' },
  },
  databases: { main: { zone: 'a' } },
  caches: { cache: { zone: 'a', size: 'small' } },
}
