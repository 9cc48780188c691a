import { figure, type ViewKind } from '../view-parsers.ts'

export const boundaries: ViewKind = { parse: figure({}), parts: [] }
