package service;

import com.google.gson.Gson;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import service.Server.HttpError;
import service.Server.Request;
import service.Server.Response;

/** The order service, which announces each order through a transactional outbox. */
public final class Main {
  private static final Logger logger = LoggerFactory.getLogger(Main.class);
  private static final Gson gson = new Gson();
  private static final String UNIQUE_VIOLATION = "23505";
  private static final int BATCH_SIZE = 50;
  private static final int POLL_INTERVAL_MS = 100;
  private static final String SCHEMA =
      """
      create table if not exists outbox (
        sequence bigint generated always as identity primary key,
        message_id uuid not null default gen_random_uuid(),
        topic text not null,
        payload jsonb not null
      )
      """;

  record Event(long sequence, String messageId, String topic, String payload) {}

  record Order(String id, String item, int quantity) {
    boolean isValid() {
      return id != null && !id.isEmpty() && item != null && !item.isEmpty() && quantity > 0;
    }
  }

  private final Database database;
  private final Publisher publisher;

  private Main(Database database, Publisher publisher) {
    this.database = database;
    this.publisher = publisher;
  }

  static void main() throws Exception {
    var service = new Main(new Database(), new Publisher("orders"));
    service.database.migrate(SCHEMA);
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(service::relay, 0, POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
    new Server().route("POST /orders", service::createOrder).start();
  }

  // One transaction stores the order and its event, so both rows commit or neither does. The
  // handler does not use the broker, so it accepts orders while the broker is down.
  private Response createOrder(Request request) throws SQLException {
    Order order = request.json(Order.class);
    if (!order.isValid()) {
      throw new HttpError(400, "The order is invalid.");
    }
    try {
      database.transaction(db -> {
        db.update(
            "insert into orders (id, item, quantity) values (?, ?, ?)",
            order.id(),
            order.item(),
            order.quantity());
        db.update(
            "insert into outbox (topic, payload) values (?, ?::jsonb)",
            "order.created",
            gson.toJson(order));
        return null;
      });
    } catch (SQLException e) {
      if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
        throw new HttpError(409, "This order already exists.");
      }
      throw e;
    }
    return new Response(201, Map.of("id", order.id()));
  }

  private void relay() {
    try {
      int count;
      do {
        count = relayBatch();
      } while (count == BATCH_SIZE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      // An uncaught exception would cancel all later polls.
      logger.warn("The relay failed and will retry: {}", e.toString());
    }
  }

  /**
   * Publishes the oldest events one at a time, and returns their number.
   *
   * <p>An error ends the batch, so a later event cannot overtake the one that failed, and an event
   * that always fails blocks the others. Concurrent transactions can still commit out of sequence.
   * Run only one relay, because each would publish every event.
   */
  private int relayBatch() throws Exception {
    List<Event> events = database.autocommit(Main::listOldestEvents);
    for (Event event : events) {
      publisher.publish(event.topic(), event.messageId(), event.payload());
      // After a crash at this point, the row still exists, so the event is published again with
      // the same message ID.
      database.autocommit(
          db -> db.update("delete from outbox where sequence = ?", event.sequence()));
    }
    return events.size();
  }

  private static List<Event> listOldestEvents(Database.Session db) throws SQLException {
    return db.query(
        "select sequence, message_id, topic, payload from outbox order by sequence limit ?",
        row -> new Event(row.getLong(1), row.getString(2), row.getString(3), row.getString(4)),
        BATCH_SIZE);
  }
}
