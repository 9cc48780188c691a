/** The code that holds the connections of devices, and that reaches them from another instance. */
import type { Board } from './board-types.ts'
import { listHopStops } from './check-route.ts'
import {
  addComment,
  capitalize,
  formatList,
  indent,
  joinLines,
  type Snippet,
  separateWords,
} from './code-snippets.ts'
import { getNamePrefix } from './plan-functions.ts'
import type { ResolvedRoute } from './route-types.ts'
import type { StopWriter } from './stop-writer.ts'
import { formatCacheClient } from './write-support.ts'

function getNames(prefix: string, isPerUser: boolean) {
  const topic = separateWords(prefix, '-')
  return {
    publisher: `${prefix}Publisher`,
    subscriber: `${prefix}Subscriber`,
    listener: `receive${capitalize(prefix)}`,
    channel: isPerUser ? `\`${topic}:\${user}\`` : `'${topic}'`,
  }
}

export function writePubSub(writer: StopWriter): void {
  const { hop, to } = writer.stop
  const isPerUser = hop.channels === 'perUser'
  const { publisher, subscriber, listener, channel } = getNames(writer.prefix, isPerUser)
  const { board } = writer.context
  const { shards } = board.system.caches![hop.store!]!
  const sender = formatCacheClient(board, hop.store!, channel, publisher)
  const clients = shards
    ? joinLines(
        `listShards('${hop.store}', ${shards}).map((shard) => {`,
        `  return connectPubSub(\`redis://\${shard}\`)`,
        '})',
      )
    : `connectPubSub('redis://${hop.store}')`
  const connect = clients + writer.mark('store')
  writer.addCode('', [`const ${publisher} = ${connect}`])
  if (isPerUser) {
    writer.define('Publishes a copy for each recipient, which only its instances receive.', [
      'const copies = items.flatMap((item) => {',
      '  return item.recipients.map((user) => {',
      '    const text = JSON.stringify([{ ...item, recipients: [user] }])',
      `    return ${sender}.publish(${channel}, text)${writer.mark('channels')}`,
      '  })',
      '})',
      'await Promise.all(copies)',
    ])
  } else {
    writer.define('Publishes the items once, and every subscribed instance receives them.', [
      `await ${sender}.publish(${channel}, JSON.stringify(items))${writer.mark('channels')}`,
    ])
  }
  const mark = writer.mark('onResubscribe')
  const comment = `After an outage, the client subscribes again, but it has missed what was
    published in between.`
  writer.addCode(comment, [`const ${subscriber} = ${connect}${mark}`], to)
  if (hop.onResubscribe === 'sync') {
    const listen = [
      `${shards ? 'shard' : subscriber}.on('ready', () => {`,
      `  for (const user of connections.keys()) sendToUser(user, { type: 'sync' })${mark}`,
      '})',
    ]
    const lines = shards
      ? [`for (const shard of ${subscriber}) {`, ...listen.map(indent), '}']
      : listen
    writer.addCode('The subscriptions are active again, so the devices can catch up.', lines, to)
  }
  const proceed = `  ${writer.next.name}(JSON.parse(text)).catch(logError)`
  writer.addCode('', [`function ${listener}(text: string): void {`, proceed, '}'], to)
}

/** Returns the server of the entry service, given the routes of all steps that push. */
export function writeSocketServer(board: Board, routes: readonly ResolvedRoute[]): Snippet {
  const [subscriptions, cancellations] = [new Set<string>(), new Set<string>()]
  for (const route of routes) {
    for (const stop of listHopStops(route).filter(({ hop }) => hop.part === 'pubsub')) {
      const isPerUser = stop.hop.channels === 'perUser'
      const { subscriber, listener, channel } = getNames(getNamePrefix(route, stop), isPerUser)
      const client = formatCacheClient(board, stop.hop.store!, channel, subscriber)
      subscriptions.add(
        formatList(`    await ${client}.subscribe(`, [channel, listener], ')').replaceAll(
          '\n',
          '\n    ',
        ),
      )
      if (isPerUser) cancellations.add(`    ${client}.unsubscribe(${channel}).catch(logError)`)
    }
  }
  const sync = "  socket.send(JSON.stringify({ type: 'sync' }))"
  const subscribeAndSync = [
    '  try {',
    '    // The subscription comes first, so that nothing is lost',
    '    // between catching up and the first push.',
    ...subscriptions,
    `  ${sync}`,
    '  } catch {',
    "    socket.close(1013, 'Try again later')",
    '  }',
  ]
  const code = joinLines(
    "new WebSocketServer({ port: 8080 }).on('connection', async (socket, request) => {",
    "  const user = Number(new URL(request.url!, 'ws://host').searchParams.get('user'))",
    '  const sockets = connections.get(user) ?? new Set()',
    '  connections.set(user, sockets.add(socket))',
    "  socket.on('error', logError)",
    '  // A phone that loses its signal cannot close its connection.',
    '  let isAlive = true',
    '  const heartbeat = setInterval(() => {',
    '    if (isAlive) socket.ping()',
    '    else socket.terminate()',
    '    isAlive = false',
    '  }, 5000)',
    "  socket.on('pong', () => {",
    '    isAlive = true',
    '  })',
    "  socket.on('close', () => {",
    '    clearInterval(heartbeat)',
    '    sockets.delete(socket)',
    '    if (sockets.size > 0) return',
    '    connections.delete(user)',
    ...cancellations,
    '  })',
    ...(subscriptions.size > 0 ? subscribeAndSync : [sync]),
    '})',
  )
  const comment = `Each device keeps a connection to one instance. In production, take the user
    from a verified token.`
  const steps = new Set(routes.map(({ step }) => step.name))
  return {
    text: addComment(comment, code),
    places: [...steps].map((step) => ({ type: 'step', step })),
  }
}
