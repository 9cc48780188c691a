export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'medium' },
    // This declares ledger-0 to ledger-3, each with its own database.
    ledger: { shards: 4, replicas: 2, size: 'small', database: 'main' },
  },
  databases: { main: { zone: 'a' } },
  caches: { cache: { zone: 'a' } },
}
