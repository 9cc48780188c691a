import type { TapeData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const tape: FigureKind<TapeData> = { Drawing: () => null, describe: () => '' }
