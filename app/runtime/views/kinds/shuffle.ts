import { figure, type ViewKind } from '../view-parsers.ts'

export const shuffle: ViewKind = { parse: figure({}), parts: [] }
