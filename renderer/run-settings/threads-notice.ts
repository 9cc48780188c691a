import { t } from '../i18n/translate.ts'

/** Why something that takes a run's repetition is not to be had of a measured one. */
export const measuredReason = () => t('run.thisRunWasMeasured')
