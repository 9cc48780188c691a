import { startRenderer } from './shell/shell/start.tsx'
import { connectToMainProcess } from './transport.ts'

startRenderer(connectToMainProcess())
