/** Programs as they are written for Node.js, in CommonJS and without any use of the SDK. */
import { expect } from 'vitest'

interface PastedProgram {
  readonly title: string
  /** The paths are relative to `services/`. */
  readonly files: Readonly<Record<string, string>>
  /** The `services` of `lab.ts`. */
  readonly services: object
  readonly output: readonly unknown[]
}

const createAmqpScript = (body: string): string => `#!/usr/bin/env node
var args = process.argv.slice(2);
require('amqplib/callback_api').connect(process.env.AMQP_URL, function (_, link) {
  link.createChannel(function (_, ch) { ${body} });
});`

const createSender = (body: string): string =>
  createAmqpScript(`setTimeout(function () { ${body} }, 100); setTimeout(process.exit, 400, 0);`)

const printer = "function (parcel) { console.log('scanned %s', parcel.content); ch.ack(parcel); }"
const env = { AMQP_URL: 'amqp://localhost' }

const createExchangeProgram = (
  type: string,
  binding: string,
  scanned: string[],
): PastedProgram => ({
  title: `a ${type} exchange`,
  files: {
    'scan_parcels.js': createAmqpScript(`ch.assertExchange('depot', '${type}');
      ch.assertQueue('', { exclusive: true }, function (_, own) {
        ch.bindQueue(own.queue, 'depot', args[0]);
        ch.consume(own.queue, ${printer});
      });`),
    'postParcels.js': createSender(
      "for (var key of args) ch.publish('depot', key, Buffer.from(key));",
    ),
  },
  services: {
    scan_parcels: { env, args: [binding] },
    postParcels: { env, args: ['eu.air', 'us.sea'] },
  },
  output: scanned.map((key) => `scanned ${key}`),
})

const createQueueProgram = (title: string, replicas: number): PastedProgram => ({
  title,
  files: {
    'scan.js': createAmqpScript(
      `ch.assertQueue('belt'); ch.prefetch(1); ch.consume('belt', ${printer});`,
    ),
    'post.cjs': createSender("ch.sendToQueue('belt', Buffer.from('box'), { persistent: true });"),
  },
  services: { scan: { env, replicas }, post: { env } },
  output: ['scanned box'],
})

export const pastedPrograms: readonly PastedProgram[] = [
  createQueueProgram('one queue', 1),
  createQueueProgram('competing consumers', 2),
  createExchangeProgram('fanout', '', ['eu.air', 'us.sea']),
  createExchangeProgram('direct', 'us.sea', ['us.sea']),
  createExchangeProgram('topic', 'eu.*', ['eu.air']),
  {
    title: 'a request and its reply',
    files: {
      'price_list.js': createAmqpScript(`ch.assertQueue('prices');
        ch.consume('prices', (ask) => ch.sendToQueue(ask.properties.replyTo, Buffer.from(String(ask.content * 3))));`),
      'ask_price.js': createSender(`ch.assertQueue('answers');
        ch.consume('answers', (answer) => console.log('costs %d', answer.content));
        ch.sendToQueue('prices', Buffer.from(args[0]), { replyTo: 'answers' });`),
    },
    services: { price_list: { env }, ask_price: { env, args: ['4'] } },
    output: ['costs 12'],
  },
  {
    title: 'kafkajs',
    files: {
      'index.js': `const cluster = new (require('kafkajs').Kafka)({ brokers: ['localhost:9092'], logLevel: 0 })
        const [writer, reader] = [cluster.producer(), cluster.consumer({ groupId: 'depot' })]
        Promise.all([writer.connect(), reader.connect()])
          .then(() => writer.send({ topic: 'parcels', messages: [{ value: 'box' }] }))
          .then(() => reader.subscribe({ topics: ['parcels'], fromBeginning: true }))
          .then(() => reader.run({ eachMessage: async (it) => console.log('scanned %s', it.message.value) }))`,
    },
    services: { index: {} },
    output: ['scanned box'],
  },
  {
    title: 'Express with pg, dotenv, cors, and pino',
    files: {
      'server.js': `require('dotenv/config')
        const app = (module.exports = require('express')())
        app.use(require('cors')(), require('./routes/parcelRoutes'))
        if (require.main === module) app.listen(process.env.PORT, () => require('pino')().info('ready'))`,
      'db.js':
        "exports.pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL })",
      'routes/parcelRoutes.js':
        "module.exports = require('express').Router().get('/', require('./parcel.controller.js'))",
      'routes/parcel.controller.js': `const { pool } = require('../db')
        module.exports = async (req, res) => res.json((await pool.query('SELECT 2 AS kg')).rows)`,
      'client.mjs': `import axios from 'axios'
        export default setTimeout(async () => console.log((await axios('http://server:8080')).data), 100)`,
    },
    services: {
      server: { database: true, env: { PORT: 8080, DATABASE_URL: 'postgres://localhost' } },
      client: {},
    },
    output: [
      expect.stringMatching(/^{"level":30,.*"hostname":"server","msg":"ready"}$/),
      '[ { kg: 2 } ]',
    ],
  },
]
