export default {
  entry: 'api',
  services: {
    api: { replicas: 2, size: 'medium', zones: ['a', 'b'], database: 'main' },
    carts: { replicas: 2, size: 'small', zones: ['a', 'b'], database: 'carts' },
  },
  databases: {
    main: { zone: 'a', standby: 'b', readReplicas: ['a', 'b'] },
    carts: { zone: 'a', standby: 'b' },
  },
  caches: { cache: { zone: 'a' } },
}
