import { figure, type ViewKind } from '../view-parsers.ts'

export const spans: ViewKind = { parse: figure({}), parts: [] }
