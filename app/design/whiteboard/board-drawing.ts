/** The positions and notes of a board's overview. They affect neither the code nor a verdict. */
import type { Board } from './board-types.ts'

export const drawingLimits = { notes: 20, noteLength: 300, coordinatePx: 5000 }

export const omitDrawing = ({ drawing: _, ...board }: Board): Board => board
