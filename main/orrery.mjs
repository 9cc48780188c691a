#!/usr/bin/env node
/** `orrery`: opens the app; with a command (`orrery run retry`) it is the command line. */
import { build } from './launcher/build-if-stale.mjs'
import { start } from './launcher/start.mjs'

const program = new URL('../out/workers/cli.js', import.meta.url).href
const parameters = process.argv.slice(2)
const opensApp = parameters.every((word, i) => {
  const isValue = i > 0 && /^--(port|data)$/.test(parameters[i - 1])
  return isValue || /^[^-].*\.orrery$/i.test(word) || /^--(web|port|data|no-open)(=|$)/.test(word)
})
if (opensApp) process.exitCode = await start(parameters)
else {
  process.exitCode = await build('workers')
  if (process.exitCode === 0) await import(program)
}
