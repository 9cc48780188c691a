/** Starts `npm run bench`. */
import path from 'node:path'
import { runBenchmarks } from './command.ts'

process.exitCode = await runBenchmarks(path.dirname(import.meta.dirname), process.argv.slice(2))
