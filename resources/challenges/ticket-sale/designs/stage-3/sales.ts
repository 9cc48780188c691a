import { handle } from 'orrery'
import { buy } from './lib/buy.ts'
import './lib/shows.ts'

handle('buy', buy)
