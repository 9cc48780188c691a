/** Checks what the incidents of a shipped lab refer to: other labs, and the charts of their run. */
import { buildChart, hasChartData } from '../../../app/analysis/charts/build-chart.ts'
import { getSystemFolder } from '../../../app/model/lab/exercise-systems.ts'
import { resolveStartingCode } from '../../../app/simulation/judging/exercise/exercise-files.ts'
import { readLabCharts } from '../../../workers/read-lab-charts.ts'
import { listLabIds } from '../../../workers/read-labs.ts'
import { labsFolder } from '../../support/test-scope.ts'
import { collectProblems, type LabCheck } from './lab-session.ts'

export const checkIncidents: LabCheck = ({ lab, description, runner }) =>
  collectProblems(description.exercises, async (exercise) => {
    const { id, title, incident, system, variant, scenario, knobs = {} } = exercise
    if (incident === undefined)
      return title.startsWith('Incident') ? [`The exercise ${id} must set incident.`] : []
    const labs = listLabIds(labsFolder)
    const problems = incident.prerequisites
      .filter((name) => !labs.includes(name))
      .map((name) => `its prerequisite ${name} is not a lab.`)
    if (system?.viewsError) problems.push(system.viewsError)

    const { scenarios } = system ?? description
    const seed = exercise.seed ?? scenarios.find((other) => other.id === scenario)!.seed
    const code = resolveStartingCode(lab.files, exercise).overrides
    const done = await runner({ variant, scenario, seed, knobs, code })
    const run = { ...done, lastRow: done.trace.count, endMs: done.result.virtualMs }
    const folder = system ? `${lab.id}/${getSystemFolder(id)}` : lab.id
    const charts = readLabCharts(labsFolder, folder)?.charts ?? []
    for (const name of incident.charts) {
      const chart = charts.find((candidate) => candidate.id === name)
      if (chart === undefined) problems.push(`${folder}/charts.json has no chart ${name}.`)
      else if (!hasChartData(buildChart(chart, [run])))
        problems.push(`the chart ${name} has no data in the run of the starting code.`)
    }
    return problems.map((problem) => `In the incident ${id}, ${problem}`)
  })
