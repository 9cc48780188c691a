import type { MessagesData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const messages: FigureKind<MessagesData> = { Drawing: () => null, describe: () => '' }
