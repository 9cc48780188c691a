package service;

import com.google.gson.Gson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** The fulfilment service, which buys a shipping label for each order in a queue. */
public final class Main {
  private static final Gson gson = new Gson();
  private static final URI LABELS_URI = URI.create(System.getenv("CARRIER_URL") + "/labels");
  private static final Duration CARRIER_TIMEOUT = Duration.ofSeconds(1);
  // In production, the retries must outlast an outage of the carrier.
  private static final int MAX_ATTEMPTS = Integer.parseInt(System.getenv("APP_MAX_ATTEMPTS"));
  private static final Duration RETRY_DELAY =
      Duration.ofMillis(Long.parseLong(System.getenv("APP_RETRY_DELAY_MS")));

  private static final Map<String, Object> QUEUE_ARGUMENTS =
      Map.ofEntries(
          // Only a quorum queue counts deliveries. The limit does not include the first one.
          Map.entry("x-queue-type", "quorum"),
          Map.entry("x-delivery-limit", MAX_ATTEMPTS - 1),
          Map.entry("x-dead-letter-exchange", ""),
          Map.entry("x-dead-letter-routing-key", "orders.dead"),
          // Without these two, a broker failure can lose a dead letter.
          Map.entry("x-dead-letter-strategy", "at-least-once"),
          Map.entry("x-overflow", "reject-publish"));

  record Order(String id, String street, String postalCode) {}

  record LabelRequest(String orderId, String street, String postalCode) {}

  record Label(String trackingNumber) {}

  private final Database database = new Database();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  static void main() throws Exception {
    var service = new Main();
    new Consumer<>("orders", QUEUE_ARGUMENTS, RETRY_DELAY, Order.class, service::ship).run();
  }

  private void ship(Order order) throws IOException, InterruptedException, SQLException {
    // A duplicate of a shipped order never reaches the carrier.
    if (database.autocommit(db -> hasParcel(db, order))) {
      return;
    }
    Label label = buyLabel(order);
    database.autocommit(db ->
        db.update(
            """
            insert into parcels (order_id, tracking_number) values (?, ?)
            on conflict (order_id) do nothing
            """,
            order.id(),
            label.trackingNumber()));
  }

  private static boolean hasParcel(Database.Session db, Order order) throws SQLException {
    String sql = "select exists (select from parcels where order_id = ?)";
    return db.query(sql, row -> row.getBoolean(1), order.id()).getFirst();
  }

  private Label buyLabel(Order order) throws IOException, InterruptedException {
    var body = new LabelRequest(order.id(), order.street(), order.postalCode());
    HttpRequest request =
        HttpRequest.newBuilder(LABELS_URI)
            .timeout(CARRIER_TIMEOUT)
            .header("Content-Type", "application/json")
            // After a timeout or a crash, a label can exist without a parcel. The key makes the
            // carrier return that label. A corrected order reuses the key, which some providers
            // refuse.
            .header("Idempotency-Key", "label-" + order.id())
            .POST(BodyPublishers.ofString(gson.toJson(body)))
            .build();
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
    if (response.statusCode() != 201) {
      throw new IOException(
          "The carrier returned " + response.statusCode() + " " + response.body());
    }
    return gson.fromJson(response.body(), Label.class);
  }
}
