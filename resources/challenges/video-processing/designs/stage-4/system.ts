export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'small', zones: ['a', 'b'], database: 'main' },
    splitter: { replicas: 1, size: 'small' },
    worker: { replicas: 6, size: 'medium', zones: ['a', 'b'] },
    bulk: { replicas: 2, size: 'medium', zones: ['a', 'b'] },
  },
  databases: { main: { zone: 'a', standby: 'b' } },
  broker: { zones: ['a', 'b', 'c'] },
  objectStore: { cdn: true },
}
