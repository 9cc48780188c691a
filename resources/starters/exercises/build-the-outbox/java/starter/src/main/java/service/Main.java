package service;

import com.google.gson.Gson;
import java.sql.SQLException;
import java.util.Map;
import service.Server.HttpError;
import service.Server.Request;
import service.Server.Response;

/** The order service, which stores each order and announces it. */
public final class Main {
  private static final Gson gson = new Gson();
  private static final String UNIQUE_VIOLATION = "23505";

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
    new Server().route("POST /orders", service::createOrder).start();
  }

  private Response createOrder(Request request) throws Exception {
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
        return null;
      });
    } catch (SQLException e) {
      if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
        throw new HttpError(409, "This order already exists.");
      }
      throw e;
    }
    // The order is committed. If the process crashes here, the event is never published.
    publisher.publish("order.created", "order-" + order.id(), gson.toJson(order));
    return new Response(201, Map.of("id", order.id()));
  }
}
