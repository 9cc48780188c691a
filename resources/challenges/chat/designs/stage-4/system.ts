export default {
  entry: 'api',
  services: {
    api: { replicas: 3, size: 'medium', zones: ['a', 'b'] },
    store: { replicas: 2, size: 'small', zones: ['a', 'b'], shards: 3, database: 'main' },
  },
  databases: {
    main: { zone: 'a', standby: 'b' },
  },
  caches: {
    cache: { zone: 'a', standby: 'b', size: 'small' },
  },
}
