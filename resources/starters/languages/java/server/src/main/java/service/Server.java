package service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An HTTP server for JSON requests. */
final class Server {
  private static final Logger logger = LoggerFactory.getLogger(Server.class);
  private static final Gson gson = new Gson();
  private static final int MAX_BODY_BYTES = 64 * 1024;

  interface Handler {
    Response handle(Request request) throws Exception;
  }

  record Request(Headers headers, String body) {
    /** Parses the body, or responds with the status 400. */
    <T> T json(Class<T> type) {
      try {
        T value = gson.fromJson(body, type);
        if (value == null) {
          throw new HttpError(400, "The body is empty.");
        }
        return value;
      } catch (JsonParseException _) {
        throw new HttpError(400, "The body is invalid.");
      }
    }
  }

  /** The body is sent as JSON, unless it is null. */
  record Response(int status, Object body) {
    static final Response NO_CONTENT = new Response(204, null);
  }

  /** This exception is sent to the client. Any other is logged and becomes the status 500. */
  static final class HttpError extends RuntimeException {
    private final int status;

    HttpError(int status, String message) {
      super(message);
      this.status = status;
    }
  }

  private final Map<String, Handler> routes = new HashMap<>();

  /** Adds a route such as {@code POST /orders}. */
  Server route(String route, Handler handler) {
    routes.put(route, handler);
    return this;
  }

  void start() throws IOException {
    // By default, a slow client can occupy a thread forever. The unit is seconds.
    System.setProperty("sun.net.httpserver.maxReqTime", "10");
    System.setProperty("sun.net.httpserver.nodelay", "true");
    // In a container, listen on all interfaces instead.
    var address = new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT")));
    HttpServer server = HttpServer.create(address, 128);
    server.setExecutor(Executors.newFixedThreadPool(16));
    server.createContext("/", exchange -> send(exchange, handle(exchange)));
    server.start();
  }

  private Response handle(HttpExchange exchange) {
    String route = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    try {
      Handler handler = routes.get(route);
      if (handler == null) {
        throw new HttpError(404, "The route does not exist.");
      }
      byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
      if (body.length > MAX_BODY_BYTES) {
        throw new HttpError(413, "The body is too large.");
      }
      return handler.handle(new Request(exchange.getRequestHeaders(), new String(body, UTF_8)));
    } catch (HttpError e) {
      return new Response(e.status, Map.of("error", e.getMessage()));
    } catch (Exception e) {
      logger.error("{} failed", route, e);
      return new Response(500, Map.of("error", "The request failed."));
    }
  }

  private static void send(HttpExchange exchange, Response response) throws IOException {
    try (exchange) {
      if (response.body() == null) {
        exchange.sendResponseHeaders(response.status(), -1);
        return;
      }
      byte[] body = gson.toJson(response.body()).getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(response.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
