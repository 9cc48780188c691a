/** Prints a header and the body of each request, and never connects to its database. */
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'

createServer(async (request, response) => {
  console.log(request.headers['x-shop'], await text(request))
  response.end()
}).listen(Number(process.env.PORT), '127.0.0.1')
