export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'small', database: 'main' },
    splitter: { replicas: 1, size: 'small' },
    worker: { replicas: 6, size: 'medium' },
    bulk: { replicas: 2, size: 'medium' },
  },
  databases: { main: { zone: 'a' } },
  broker: { zone: 'a' },
  objectStore: { cdn: true },
}
