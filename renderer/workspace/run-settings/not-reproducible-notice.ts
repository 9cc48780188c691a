import { t } from '../../base/i18n/translate.ts'

/** Explains that a feature needs a reproducible run, which a run on real threads is not. */
export const getRunNotReproducibleMessage = () => t('run.realTimeRunNotice')
