import { figure, type ViewKind } from '../view-parsers.ts'

export const tiers: ViewKind = { parse: figure({}), parts: [] }
