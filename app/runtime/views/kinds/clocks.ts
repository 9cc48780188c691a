import { figure, type ViewKind } from '../view-parsers.ts'

export const clocks: ViewKind = { parse: figure({}), parts: [] }
