import type { DrawnDataByKind } from '../../../../app/protocol/lab-views.ts'
import type { FigureKind } from '../../frame.ts'

// While this is undefined, `renderer/viewer/lab-views` draws the kind. Exporting a kind replaces
// that drawing. Leave that shared folder alone, because it is removed as a whole.
export const windows: FigureKind<DrawnDataByKind['windows']> | undefined = undefined
