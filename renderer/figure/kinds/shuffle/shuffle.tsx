import type { ShuffleData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const shuffle: FigureKind<ShuffleData> = { Drawing: () => null, describe: () => '' }
