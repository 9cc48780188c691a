/** Builds the services of the programs about HTTP. */

/** Both servers also report their `state` at `/state`. */
export const express = (handler: string): string => `import { once } from 'node:events'
  import { Readable } from 'node:stream'
  import { finished, pipeline } from 'node:stream/promises'
  import express from 'express'
  const state = {}
  express().get('/state', (req, res) => res.json(state))
    .use(async (req, res) => { ${handler} }).listen(env.PORT)`

export const hono = (handler: string): string => `import { serve } from '@hono/node-server'
  import { Hono } from 'hono'
  import { stream, streamSSE } from 'hono/streaming'
  const state = {}
  const app = new Hono().get('/state', (c) => c.json(state)).all('*', async (c) => { ${handler} })
  serve({ fetch: app.fetch, port: Number(env.PORT) })`

export const client = (body: string): string => `import { once } from 'node:events'
  import http from 'node:http'
  import { Readable } from 'node:stream'
  import axios from 'axios'
  const url = env.WEB_URL
  const readState = () => fetch(url + '/state').then((it) => it.json())
  const describe = (error) => [error.name, error.message, error.cause?.code ?? error.code ?? null]
  const orStall = (pending) => Promise.race([pending, delay(2500, 'still waiting')])
  const collect = async (chunks) => {
    const seen = []
    try { for await (const chunk of chunks) seen.push(Buffer.from(chunk).toString()) } catch (error) { seen.push(describe(error)) }
    return seen
  }
  const get = (path = '') => new Promise((resolve) => http.get(url + path, resolve))
  async function run() { ${body} }`

export const terminated = ['TypeError', 'terminated', 'UND_ERR_SOCKET']
export const aborted = ['Error', 'aborted', 'ECONNRESET']
