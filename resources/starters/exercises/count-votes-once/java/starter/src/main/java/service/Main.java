package service;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** The ledger, which counts the votes in a queue. */
public final class Main {
  record Vote(String id, String choice) {}

  private final Database database = new Database();

  static void main() throws Exception {
    var service = new Main();
    new Consumer<>("votes", Map.of(), Duration.ofMillis(300), Vote.class, service::count).run();
  }

  // The broker can deliver a vote more than once, and this method counts every copy.
  private void count(Vote vote) throws SQLException {
    database.transaction(db -> {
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
