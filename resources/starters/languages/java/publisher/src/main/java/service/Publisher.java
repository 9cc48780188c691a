package service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeoutException;

/** Publishes to one topic exchange, and connects when necessary. Several threads can share it. */
final class Publisher {
  private static final int CONFIRM_TIMEOUT_MS = 5_000;
  private static final int CLOSE_TIMEOUT_MS = 1_000;
  private static final int PERSISTENT = 2;

  private final ConnectionFactory factory = new ConnectionFactory();
  private final String exchange;
  private Connection connection;
  private Channel channel;
  private volatile boolean returned;

  Publisher(String exchange) throws URISyntaxException, GeneralSecurityException {
    this.exchange = exchange;
    factory.setUri(System.getenv("AMQP_URL"));
    factory.setConnectionTimeout(2_000);
    factory.setChannelRpcTimeout(5_000);
    factory.setRequestedHeartbeat(10);
    // The next publication reconnects instead.
    factory.setAutomaticRecoveryEnabled(false);
  }

  /**
   * Returns when the broker has stored the message in a queue. After an exception, the broker may
   * or may not have the message.
   */
  synchronized void publish(String routingKey, String messageId, String json)
      throws IOException, InterruptedException, TimeoutException {
    var properties =
        new AMQP.BasicProperties.Builder()
            .messageId(messageId)
            .contentType("application/json")
            .deliveryMode(PERSISTENT)
            .build();
    try {
      if (channel == null || !channel.isOpen()) {
        connect();
      }
      returned = false;
      // Without this flag, the broker confirms and discards a message that no queue receives.
      channel.basicPublish(
          exchange, routingKey, /* mandatory= */ true, properties, json.getBytes(UTF_8));
      if (!channel.waitForConfirms(CONFIRM_TIMEOUT_MS)) {
        throw new IOException("The broker refused the message " + messageId);
      }
      // The broker returns a message before it confirms that message.
      if (returned) {
        throw new IOException("No queue received the message " + messageId);
      }
    } catch (Exception e) {
      // A late reply on this connection must not count for the next message.
      disconnect();
      throw e;
    }
  }

  private void connect() throws IOException, TimeoutException {
    disconnect();
    connection = factory.newConnection();
    channel = connection.createChannel();
    channel.addReturnListener(_ -> returned = true);
    channel.exchangeDeclare(exchange, BuiltinExchangeType.TOPIC, /* durable= */ true);
    channel.confirmSelect();
  }

  private void disconnect() {
    if (connection != null) {
      connection.abort(CLOSE_TIMEOUT_MS);
    }
    connection = null;
    channel = null;
  }
}
