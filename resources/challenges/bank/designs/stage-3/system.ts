export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'small' },
    // This declares ledger-0 to ledger-2, each with its own database.
    ledger: { shards: 3, replicas: 2, size: 'small', database: 'main' },
  },
  databases: { main: { zone: 'a' } },
  caches: { cache: { zone: 'a' } },
}
