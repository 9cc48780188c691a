import type { BuiltinModuleName } from '../../../model/protocol/builtin-modules.ts'
import { webStreamClasses } from '../globals/streams/stream-classes.ts'
import { warnAtRunningCode } from '../report-refusal.ts'
import { createAmqpSocketModule } from './amqp/amqp-tracer.ts'
import { createAssertModule, createStrictAssertModule } from './assert.ts'
import { createAsyncHooksModule } from './async-hooks.ts'
import { createCryptoModule } from './crypto.ts'
import { createEffectsModule } from './effects.ts'
import { createGlobalObject } from './global-object.ts'
import { createHttpModule, createHttpsModule } from './http/http-module.ts'
import { createHonoNodeServerModule } from './http/http-server.ts'
import { createIntl } from './intl.ts'
import { createKafkaSocketModule } from './kafka/kafka-tracer.ts'
import {
  createClusterModule,
  createDiagnosticsChannelModule,
  createEnvFileModule,
  createZlibModule,
} from './load-time-stubs.ts'
import type { BuiltinModuleFactory } from './module-context.ts'
import { createPgModule } from './pg/pg-module.ts'
import { createProcessModule } from './process.ts'
import { createRedisModule } from './redis/redis-module.ts'
import { createClientHooksModule } from './sockets/client-hooks.ts'
import { createStorageModule } from './storage.ts'
import { createStreamConsumersModule } from './stream-consumers.ts'
import { createStreamSupportModule } from './stream-support.ts'
import { createTimerPromisesModule } from './timer-promises.ts'
import { refuseFeature } from './unsupported-api-errors.ts'
import { isIP } from './utilities/is-ip.ts'
import { createOsModule } from './utilities/os.ts'
import { createPathModule } from './utilities/path.ts'
import { createPerfHooksModule } from './utilities/perf-hooks.ts'
import { createQueryStringModule } from './utilities/querystring.ts'
import { createUrlModule } from './utilities/url.ts'
import { createUtilModule } from './utilities/util-module.ts'
import { createStandardWebSocketModule } from './websocket/standard-websocket.ts'
import { createWsModule } from './websocket/ws-module.ts'

export const builtinModuleFactories: Readonly<Record<BuiltinModuleName, BuiltinModuleFactory>> = {
  '@hono/node-server': createHonoNodeServerModule,
  assert: createAssertModule,
  'assert/strict': createStrictAssertModule,
  async_hooks: createAsyncHooksModule,
  pg: createPgModule,
  redis: createRedisModule,
  'orrery/storage': createStorageModule,
  'orrery:effects': createEffectsModule,
  ws: createWsModule,
  'orrery:websocket': createStandardWebSocketModule,
  cluster: createClusterModule,
  crypto: createCryptoModule,
  diagnostics_channel: createDiagnosticsChannelModule,
  'timers/promises': createTimerPromisesModule,
  process: createProcessModule,
  http: createHttpModule,
  https: createHttpsModule,
  'stream/consumers': createStreamConsumersModule,
  'stream/promises': ({ loadModule }) => loadModule('stream').promises as object,
  'stream/web': () => ({ ...webStreamClasses }),
  os: createOsModule,
  'orrery:env-file': createEnvFileModule,
  net: () => ({ isIP }),
  path: createPathModule,
  perf_hooks: createPerfHooksModule,
  zlib: createZlibModule,
  querystring: createQueryStringModule,
  url: createUrlModule,
  util: createUtilModule,
  'orrery:amqp-socket': createAmqpSocketModule,
  'orrery:kafka-socket': createKafkaSocketModule,
  'orrery:client-hooks': createClientHooksModule,
  'orrery:stream-support': createStreamSupportModule,
  'orrery:global': createGlobalObject,
  'orrery:intl': createIntl,
  'orrery:warnings': () => ({ warn: warnAtRunningCode, refuse: refuseFeature }),
}
