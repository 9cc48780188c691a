// Hand-written replication replaces the standby.
export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'small', zones: ['a', 'b'] },
    store: { replicas: 3, size: 'small', zones: ['a', 'b', 'c'], disk: true },
  },
}
