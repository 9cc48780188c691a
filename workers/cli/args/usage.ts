import { openApp, orrery } from '../program-name.ts'

export const usage = `Usage: ${orrery} <command>
       ${openApp} [--web] [--port N] [--data DIR] [--no-open]   opens the app

  list [--json]                 labs, variants, checks, knobs, scenarios
  run <lab>                     one run: what happened, checks, latencies, fingerprint
      [--json | --watch]        one JSON object; or the whole trace as text, as it happens
      [--csv FOLDER]            besides, metrics and tables as CSV files in there
      [--save FILE.orrery]      besides, the run as a file that anybody can replay
      [--exercise id]           asks the check of this exercise too
      [--comparisons]           judges what the lab claims of several runs too
  exercise <lab> [<id>]         the lab's exercises; or one, with its task
      --code DIR                judges your service files on all runs they have to pass
      [--hint | --solution]     what helps; how it is done, and the answer to its question
      [--json]
  replay FILE.orrery            that run again, here: identical, or where it is another, and how
      [--json]
  sweep <lab>                   many runs, in search of one that breaks a check
      [--mode seeds]            vary the seed alone; the default, with 200 seeds
      [--mode crash-points]     crash every instance, every database and the broker
      [--mode messages]         lose, double and delay every message
      [--mode orders]           have messages overtake each other
      [--mode mix]              a few of all these at random
      [--mode comparisons]      instead, what the lab claims of several runs side by side
      [--seeds n]               this many seeds, from --seed on; default 1
      [--bound k]               most faults at once; default 1, in mix 3
      [--crashes all|calls]     calls: crash instances only at their SDK calls; default all
      [--services a,b]          only what concerns these services
      [--max n]                 most schedules tried; default 1,000 from messages on
      [--delay ms]              how long a message is late or waits for others; default 250
      [-o FILE.orrery]          keeps the smallest failing schedule, to be replayed
      [--json]
  trace <lab>                   one run, its trace as a file
      --format FORMAT -o FILE   otlp, otlp-metrics, otlp-logs, chrome, json or csv
  compare <lab>                 two runs of one schedule: where they part, and what each cost
      [--with-variant v] [--with-code DIR] [--with-set knob=value]…
                                what the other run has instead; without any it is the pattern
  compare A.orrery B.orrery     the same of two runs that were kept
      [--json]
  sql <lab> "select …"          one run, and a question to its tables: events, messages, calls, …
      [--service s]             instead, to the tables of this service
      [--at event|ms]           as they were after this event (1204) or time (300ms)
      [--json | --csv]
  note <lab>                    what the lab's note says of its runs, compared with them
      [--write]                 puts each run's number into the note
      [--seeds n]               and which of its instants are missing on seeds 1 to n
      [--json]

  Which run:  [--variant v] [--scenario s] [--seed n] [--set knob=value]… [--fault JSON]…
              [--no-scenario-faults]  only the faults given
              [--code DIR]      your own service files in place of the lab's
              [--host simulation|threads]  threads: for real, on this machine's cores
  Exit codes: 0 the run completed, also when a check failed; 1 it did not, or the code does
              not compile; 2 this usage was not followed.
`
