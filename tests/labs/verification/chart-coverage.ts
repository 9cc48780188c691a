/** Verifies that each chosen chart of a lab has data, mostly in runs that are executed anyway. */
import { buildChart, hasChartData } from '../../../app/analysis/charts/build-chart.ts'
import type { ChartDefinition, LabCharts } from '../../../app/analysis/charts/chart-definition.ts'
import type { RunDoneReport, RunSpec } from '../../../app/model/protocol/run-types.ts'
import { TraceReader } from '../../../app/model/trace/reader.ts'
import { readLabCharts } from '../../../workers/verify-course-notes.ts'
import { labsFolder } from '../../support/test-scope.ts'
import type { LabSession } from './lab-session.ts'

export class ChartCoverage {
  readonly #session: LabSession
  readonly #file: LabCharts
  #empty: readonly ChartDefinition[]

  constructor(session: LabSession) {
    this.#session = session
    this.#file = readLabCharts(labsFolder, session.lab.id) ?? { charts: [] }
    this.#empty = this.#file.charts
  }

  /** Reports the scenarios, variants, and parameters that the file names but the lab lacks. */
  listUnknownNames(): string[] {
    const { id: lab, scenarios, variants, knobs } = this.#session.description
    const { charts, compare = {} } = this.#file
    const unknown = [
      ...Object.keys(compare),
      ...charts.flatMap((chart) => chart.scenarios ?? []),
    ].filter((name) => !scenarios.some(({ id }) => id === name))
    for (const contrast of Object.values(compare)) {
      if (contrast.variant && !variants.includes(contrast.variant)) unknown.push(contrast.variant)
      if ('knob' in contrast && !knobs.some(({ id }) => id === contrast.knob))
        unknown.push(contrast.knob)
    }
    return unknown.map((name) => `patterns/${lab}/charts.json names ${name}, which the lab lacks.`)
  }

  #listEmpty(scenario: string): ChartDefinition[] {
    return this.#empty.filter(({ scenarios }) => scenarios?.includes(scenario) ?? true)
  }

  /** Executes a run, as a displayed one if a chart of its scenario still lacks data. */
  readonly execute = async (spec: RunSpec): Promise<RunDoneReport> => {
    const charts = this.#listEmpty(spec.scenario)
    const trace = new TraceReader()
    const done = await this.#session.supervisor.run(
      { ...spec, history: charts.length > 0 },
      (report) => {
        if (report.type === 'trace') trace.append(report)
      },
    ).done
    const run = { ...done, trace, lastRow: trace.count, endMs: done.result.virtualMs }
    const filled = charts.filter((chart) => hasChartData(buildChart(chart, [run])))
    this.#empty = this.#empty.filter((chart) => !filled.includes(chart))
    return done
  }

  /** Tries the other variants for the charts that are still empty, and reports the rest. */
  async finish(): Promise<string[]> {
    const session = this.#session
    for (const variant of session.description.variants) {
      for (const { id } of session.description.scenarios)
        if (this.#listEmpty(id).length > 0) await this.execute(session.createSpec(variant, id))
    }
    return this.#empty.map(
      ({ id }) =>
        `The chart ${id} has no data in any run. Correct it in patterns/${session.lab.id}/charts.json.`,
    )
  }
}
