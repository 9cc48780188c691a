import { cliCommandPrefix, openAppCommand } from '../program-name.ts'

export const cliHelpText = `Usage: ${cliCommandPrefix} <command> [options]

To open the app: ${openAppCommand} [--web] [--port N] [--data DIR] [--no-open]

Commands:
  list                        List the labs with their variants, scenarios, parameters, and checks.

  run <lab>                   Run a lab and print its trace, checks, latencies, and fingerprint.
    --watch                   Print every event while the lab runs.
    --csv DIR                 Also write the metrics and tables as CSV files.
    --save FILE.orrery        Also save the run as a replay file.
    --exercise ID             Also evaluate the check of an exercise.
    --comparisons             Also evaluate the lab's comparisons across several runs.

  exercise <lab> [<id>]       Show all exercises of a lab, or one of them.
    --code DIR                Grade the service files in a folder.
    --hint                    Show the hint.
    --solution                Show the solution and the answer to the exercise's question.

  replay FILE.orrery          Repeat a saved run and report whether and where it diverges.

  sweep <lab>                 Search many runs for one that fails a check.
    --mode seeds              Vary only the seed (default).
    --mode crash-points       Crash every instance, database, and the broker (or: --crash-points).
    --mode messages           Drop, duplicate, and delay each message.
    --mode orders             Change the order in which messages are delivered.
    --mode mix                Inject random combinations of faults.
    --mode comparisons        Evaluate the lab's comparisons instead of searching.
    --seeds N                 Use N seeds from --seed on (default: 200 in seeds mode, otherwise 1).
    --bound N                 Inject at most N faults per run (default: 3 in mix mode, otherwise 1).
    --crashes all|calls       With calls, crash instances only at SDK calls (default: all).
    --services a,b            Inject only faults that involve these services.
    --max N                   Run at most N schedules (default: 1,000 in messages, orders, and mix).
    --delay MS                Delay or hold back a message for this long (default: 250).
    -o FILE.orrery            Save the smallest failing schedule as a replay file.

  trace <lab>                 Run a lab and export its trace.
    --format FORMAT           Use otlp, otlp-metrics, otlp-logs, chrome, json, or csv (required).
    -o FILE                   Write to this file (required).

  compare <lab>               Show where two runs diverge and what each one costs. Without a --with
                              option, the second run uses the pattern variant.
    --with-variant NAME       Use this variant in the second run.
    --with-code DIR           Use these service files in the second run.
    --with-set name=value     Set a parameter in the second run (repeatable).
  compare A.orrery B.orrery   Compare two saved runs.

  sql <lab> "select …"        Run a lab and query its tables, such as events, messages, and calls.
    --service NAME            Query only the tables of this service.
    --at EVENT|TIME           Query the tables as of an event (1204) or a virtual time (300ms).
    --csv                     Print the result as CSV.

  note <lab>                  Verify the links and numbers in a lab's lesson and cards.
    --write                   Replace outdated numbers with the values from the runs.
    --seeds N                 Also report links to events that are missing on seeds 1 to N.

Options that select the run (for run, sweep, trace, compare, and sql):
  --variant NAME              Use this variant (default: pattern).
  --scenario NAME             Use this scenario.
  --seed N                    Use this random seed.
  --set name=value            Set a parameter (repeatable).
  --fault JSON                Inject an additional fault (repeatable).
  --no-scenario-faults        Omit the scenario's own faults.
  --code DIR                  Use your service files instead of the lab's.
  --host simulation|threads   With threads, run in real time on this machine (run and trace only).

Other options:
  --json                      Print the result as JSON (all commands except trace).
  -h, --help                  Show this help.

Exit codes:
  0  The command completed, even if a check failed.
  1  The code did not compile, the run aborted, a replay diverged, a query failed, or a lesson
     has an error.
  2  The arguments are invalid.
`
