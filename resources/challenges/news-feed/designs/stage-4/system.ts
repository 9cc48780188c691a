export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'medium', zones: ['a', 'b'], database: 'main' },
    worker: { replicas: 2, size: 'small', zones: ['a', 'b'] },
  },
  databases: { main: { zone: 'a', standby: 'b' } },
  caches: { cache: { zone: 'a', standby: 'b', size: 'small' } },
  broker: { zones: ['a', 'b', 'c'] },
}
