import { startRenderer } from './shell/start.tsx'
import { connectToMainProcess } from './transport.ts'

startRenderer(connectToMainProcess())
