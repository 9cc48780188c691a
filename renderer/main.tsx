import { startWindow } from './shell/start.tsx'
import { connect } from './transport.ts'

startWindow(connect())
