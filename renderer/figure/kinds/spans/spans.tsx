import type { SpansData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const spans: FigureKind<SpansData> = { Drawing: () => null, describe: () => '' }
