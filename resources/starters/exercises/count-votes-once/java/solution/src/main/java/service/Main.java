package service;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** The ledger, which counts the votes in a queue. */
public final class Main {
  private static final String SCHEMA =
      """
      create table if not exists processed (
        vote_id text primary key,
        processed_at timestamptz not null default now()
      )
      """;

  record Vote(String id, String choice) {}

  private final Database database = new Database();

  static void main() throws Exception {
    var service = new Main();
    service.database.migrate(SCHEMA);
    new Consumer<>("votes", Map.of(), Duration.ofMillis(300), Vote.class, service::count).run();
  }

  // The ID commits together with the vote. Its primary key also stops a copy that another instance
  // handles concurrently. Delete old IDs once a copy can no longer arrive.
  private void count(Vote vote) throws SQLException {
    database.transaction(db -> {
      int claimed =
          db.update("insert into processed (vote_id) values (?) on conflict do nothing", vote.id());
      if (claimed == 0) {
        return null;
      }
      db.update("insert into ballots (id, choice) values (?, ?)", vote.id(), vote.choice());
      db.update(
          """
          insert into tally (choice, votes) values (?, 1)
          on conflict (choice) do update set votes = tally.votes + 1
          """,
          vote.choice());
      return null;
    });
  }
}
