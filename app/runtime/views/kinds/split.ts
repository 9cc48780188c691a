import { figure, type ViewKind } from '../view-parsers.ts'

export const split: ViewKind = { parse: figure({}), parts: [] }
