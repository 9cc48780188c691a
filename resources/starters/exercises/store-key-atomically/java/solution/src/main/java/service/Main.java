package service;

import com.google.gson.Gson;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import service.Database.Session;
import service.Server.HttpError;
import service.Server.Request;
import service.Server.Response;

/** The account service, which credits top-ups. */
public final class Main {
  private static final Gson gson = new Gson();

  record Body(String account, int amount) {}

  record TopUp(String key, String account, int amount) {}

  record Result(long balance) {}

  record StoredKey(int amount, String response) {}

  private final Database database = new Database();

  static void main() throws Exception {
    var service = new Main();
    new Server().route("POST /top-ups", service::createTopUp).start();
  }

  // The key, the credit, and the response commit together. A rollback cannot undo an external call,
  // such as a card charge, so that call would need a key of its own. In production, delete keys
  // long after clients have stopped retrying.
  private Response createTopUp(Request request) throws SQLException {
    TopUp topUp = readTopUp(request);
    return new Response(200, database.transaction(db -> creditOnce(db, topUp)));
  }

  private static Result creditOnce(Session db, TopUp topUp) throws SQLException {
    // If another transaction has inserted this key, the statement waits for its end.
    int claimed =
        db.update(
            """
            insert into idempotency_keys (account, key, amount)
            values (?, ?, ?) on conflict do nothing
            """,
            topUp.account(),
            topUp.key(),
            topUp.amount());
    if (claimed == 0) {
      return findResult(db, topUp)
          .orElseThrow(() -> new HttpError(409, "The key has just expired."));
    }
    Result result = credit(db, topUp);
    db.update(
        "update idempotency_keys set response = ?::jsonb where account = ? and key = ?",
        gson.toJson(result),
        topUp.account(),
        topUp.key());
    return result;
  }

  private static TopUp readTopUp(Request request) {
    // In production, authenticate the caller too. A key is not a credential.
    String key = request.headers().getFirst("Idempotency-Key");
    if (key == null || key.isEmpty() || key.length() > 255) {
      throw new HttpError(400, "Send a key of 1 to 255 characters.");
    }
    Body body = request.json(Body.class);
    if (body.account() == null) {
      throw new HttpError(400, "The account is missing.");
    }
    if (body.amount() < 1 || body.amount() > 1_000_000) {
      throw new HttpError(400, "The amount must be an integer from 1 to 1,000,000.");
    }
    return new TopUp(key, body.account(), body.amount());
  }

  /** Returns the response that is stored for the key, or nothing if the key is new. */
  private static Optional<Result> findResult(Session db, TopUp topUp) throws SQLException {
    List<StoredKey> keys =
        db.query(
            "select amount, response from idempotency_keys where account = ? and key = ?",
            row -> new StoredKey(row.getInt("amount"), row.getString("response")),
            topUp.account(),
            topUp.key());
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    if (keys.getFirst().amount() != topUp.amount()) {
      throw new HttpError(422, "The key was used with another amount.");
    }
    return Optional.of(gson.fromJson(keys.getFirst().response(), Result.class));
  }

  /** Adds the amount to the balance on every call. */
  private static Result credit(Session db, TopUp topUp) throws SQLException {
    List<Result> results =
        db.query(
            "update accounts set balance = balance + ? where id = ? returning balance",
            row -> new Result(row.getLong("balance")),
            topUp.amount(),
            topUp.account());
    if (results.isEmpty()) {
      throw new HttpError(404, "The account does not exist.");
    }
    return results.getFirst();
  }
}
