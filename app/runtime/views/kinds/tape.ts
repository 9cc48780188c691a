import { figure, type ViewKind } from '../view-parsers.ts'

export const tape: ViewKind = { parse: figure({}), parts: [] }
