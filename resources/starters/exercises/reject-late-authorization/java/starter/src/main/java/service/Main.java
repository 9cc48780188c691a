package service;

import java.sql.SQLException;
import java.util.List;
import service.Database.Session;
import service.Server.HttpError;
import service.Server.Request;
import service.Server.Response;

/** The billing service, which holds, captures, and releases funds for a saga. */
public final class Main {
  record Purchase(String id, String customer, int price) {}

  record Hold(String customer, int amount) {}

  private final Database database = new Database();

  static void main() throws Exception {
    var service = new Main();
    new Server()
        .route("POST /authorize", service::authorize)
        .route("POST /capture", service::capture)
        .route("POST /release", service::release)
        .start();
  }

  private static Purchase readPurchase(Request request) {
    Purchase purchase = request.json(Purchase.class);
    if (purchase.id() == null || purchase.customer() == null || purchase.price() < 1) {
      throw new HttpError(400, "The purchase is invalid.");
    }
    return purchase;
  }

  private Response authorize(Request request) throws SQLException {
    Purchase purchase = readPurchase(request);
    String status = database.transaction(db -> holdFunds(db, purchase));
    if (!status.equals("authorized") && !status.equals("captured")) {
      throw new HttpError(422, "The payment is " + status + ".");
    }
    return Response.NO_CONTENT;
  }

  /**
   * Returns the status of the payment. The purchase ID is the idempotency key. Only the command
   * that inserts the row holds funds, and a repetition reads its result.
   */
  private static String holdFunds(Session db, Purchase purchase) throws SQLException {
    int claimed =
        db.update(
            """
            insert into payments (id, customer, amount, status)
            values (?, ?, ?, 'authorized') on conflict do nothing
            """,
            purchase.id(),
            purchase.customer(),
            purchase.price());
    if (claimed == 1) {
      int held =
          db.update(
              "update cards set available = available - ? where customer = ? and available >= ?",
              purchase.price(),
              purchase.customer(),
              purchase.price());
      if (held == 0) {
        db.update("update payments set status = 'declined' where id = ?", purchase.id());
      }
    }
    String sql = "select status from payments where id = ?";
    return db.query(sql, row -> row.getString("status"), purchase.id()).getFirst();
  }

  private Response capture(Request request) throws SQLException {
    Purchase purchase = readPurchase(request);
    String sql =
        """
        update payments set status = 'captured'
        where id = ? and status in ('authorized', 'captured')
        """;
    if (database.autocommit(db -> db.update(sql, purchase.id())) == 0) {
      throw new HttpError(422, "The payment is not authorized.");
    }
    return Response.NO_CONTENT;
  }

  // This is the compensation. It keeps the row, so that a delayed copy of authorize cannot hold the
  // funds again.
  private Response release(Request request) throws SQLException {
    Purchase purchase = readPurchase(request);
    database.transaction(db -> {
      List<Hold> holds =
          db.query(
              """
              update payments set status = 'released'
              where id = ? and status = 'authorized' returning customer, amount
              """,
              row -> new Hold(row.getString("customer"), row.getInt("amount")),
              purchase.id());
      for (Hold hold : holds) {
        db.update(
            "update cards set available = available + ? where customer = ?",
            hold.amount(),
            hold.customer());
      }
      return null;
    });
    return Response.NO_CONTENT;
  }
}
