import type { Worksheet } from '../../app/content/guide/figure-types.ts'
import { apiDesign } from './api-design/worksheet.ts'
import { architecturalStyles } from './architectural-styles/worksheet.ts'
import { dataModeling } from './data-modeling/worksheet.ts'
import { estimation } from './estimation/worksheet.ts'
import { requirements } from './requirements/worksheet.ts'
import { workedDesign } from './worked-design/worksheet.ts'

/** The worksheets by guide ID. */
export const worksheets: Readonly<Record<string, Worksheet>> = {
  requirements,
  estimation,
  'worked-design': workedDesign,
  'api-design': apiDesign,
  'data-modeling': dataModeling,
  'architectural-styles': architecturalStyles,
}
