import { figure, type ViewKind } from '../view-parsers.ts'

export const replicas: ViewKind = { parse: figure({}), parts: [] }
