import { figure, type ViewKind } from '../view-parsers.ts'

export const messages: ViewKind = { parse: figure({}), parts: [] }
