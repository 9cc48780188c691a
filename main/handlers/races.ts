/** Implements the methods of the page that runs transactions in every order. */

import type { ApiCallerWindow, ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { raceMethods } from '../../app/contract/races.ts'
import { searchOrders, viewOrderSteps } from '../../app/judge/plan-orders.ts'
import type { OrderReport } from '../../app/model/protocol/order-types.ts'
import type { StartedJob } from '../../app/model/protocol/task-types.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import type { RaceFiles } from '../storage/race-files.ts'

/** The user's text can come from an import, so it runs only on request and never as a warm-up. */
const warmUpText = `
create table accounts (id integer primary key, balance integer not null);
insert into accounts values (1, 50), (2, 50);
-- session first
select sum(balance) as total from accounts \\gset
update accounts set balance = :total where id = 1;
update accounts set balance = 0 where id = 2;
-- session second
update accounts set balance = balance - 5 where id = 2;
update accounts set balance = balance + 5 where id = 1;`

export function createRaceHandlers(
  files: RaceFiles,
  supervisor: Supervisor,
): Pick<ApiHandlers, keyof typeof raceMethods> {
  /** The latest search of each window. */
  const searches = new WeakMap<ApiCallerWindow, StartedJob<OrderReport>>()
  const stopSearch = (caller: ApiCallerWindow): void => searches.get(caller)?.stop()
  return {
    readRaceFiles: async () => ({ files: await files.list() }),
    saveRaceFile: ({ name, text, baseHash }) => files.save(name, text, baseHash).then(() => ({})),
    prepareOrderSearch: async () => {
      if (!process.env.ORRERY_COLD)
        await searchOrders(supervisor, { text: warmUpText, isPreparation: true }).done
      return {}
    },
    searchOrders: ({ search, text }, caller) => {
      if (!searches.has(caller)) caller.onDisconnect(() => stopSearch(caller))
      stopSearch(caller)
      const job = searchOrders(supervisor, { text }, (progress) =>
        caller.emit('orderProgress', { search, ...progress }),
      )
      searches.set(caller, job)
      return job.done
    },
    stopOrderSearch: (_, caller) => {
      stopSearch(caller)
      return {}
    },
    viewOrderSteps: async (order) => ({ views: await viewOrderSteps(supervisor, order) }),
  }
}
