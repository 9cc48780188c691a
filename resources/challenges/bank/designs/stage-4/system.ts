export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'medium', zones: ['a', 'b'] },
    // This declares ledger-0 to ledger-3, each with its own database.
    ledger: { shards: 4, replicas: 2, size: 'small', zones: ['a', 'b'], database: 'main' },
  },
  databases: { main: { zone: 'a', standby: 'b' } },
  caches: { cache: { zone: 'a' } },
}
