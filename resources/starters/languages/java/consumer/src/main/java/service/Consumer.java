package service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares a durable queue, and passes the JSON of each message to a handler. An exception or a
 * crash causes a redelivery. A message that always fails blocks the queue, unless the queue's
 * arguments set a delivery limit.
 */
record Consumer<T>(
    String queue,
    Map<String, Object> arguments,
    Duration retryDelay,
    Class<T> type,
    Handler<T> handler) {
  private static final Logger logger = LoggerFactory.getLogger(Consumer.class);
  private static final Gson gson = new Gson();
  private static final int RECONNECT_DELAY_MS = 500;
  private static final int CLOSE_TIMEOUT_MS = 1_000;

  interface Handler<T> {
    void handle(T payload) throws Exception;
  }

  /** Consumes until the thread is interrupted, and reconnects when necessary. */
  void run() throws URISyntaxException, GeneralSecurityException, InterruptedException {
    var factory = new ConnectionFactory();
    factory.setUri(System.getenv("AMQP_URL"));
    factory.setConnectionTimeout(2_000);
    factory.setChannelRpcTimeout(5_000);
    factory.setRequestedHeartbeat(10);
    // Unlike automatic recovery, this loop also covers a closed channel and a canceled consumer.
    factory.setAutomaticRecoveryEnabled(false);
    while (true) {
      try {
        subscribe(factory);
        logger.warn("The subscription to {} ended", queue);
      } catch (IOException | TimeoutException | ShutdownSignalException e) {
        // No retry can fix a queue that exists with other arguments.
        if (e.getCause() instanceof ShutdownSignalException signal
            && signal.getReason() instanceof AMQP.Channel.Close close
            && close.getReplyCode() == AMQP.PRECONDITION_FAILED) {
          throw new IllegalStateException("The queue " + queue + " has other arguments", e);
        }
        logger.warn("The subscription to {} failed", queue, e);
      }
      Thread.sleep(RECONNECT_DELAY_MS);
    }
  }

  private void subscribe(ConnectionFactory factory)
      throws IOException, TimeoutException, InterruptedException {
    Connection connection = factory.newConnection();
    try {
      Channel channel = connection.createChannel();
      channel.queueDeclare(queue, /* durable= */ true, false, false, arguments);
      channel.basicQos(1);
      var ended = new CountDownLatch(1);
      channel.basicConsume(
          queue,
          /* autoAck= */ false,
          (_, delivery) -> settle(channel, delivery),
          _ -> ended.countDown(),
          (_, _) -> ended.countDown());
      ended.await();
    } finally {
      connection.abort(CLOSE_TIMEOUT_MS);
    }
  }

  /** Acknowledges a message only after its handler has succeeded. */
  private void settle(Channel channel, Delivery delivery) throws IOException {
    long deliveryTag = delivery.getEnvelope().getDeliveryTag();
    try {
      handler.handle(gson.fromJson(new String(delivery.getBody(), UTF_8), type));
    } catch (Exception e) {
      logger.warn(
          "The message {} failed: {}", delivery.getProperties().getMessageId(), e.toString());
      waitBeforeRetry();
      channel.basicReject(deliveryTag, /* requeue= */ true);
      return;
    }
    channel.basicAck(deliveryTag, /* multiple= */ false);
  }

  /** RabbitMQ redelivers immediately, so the consumer waits first. */
  private void waitBeforeRetry() {
    try {
      Thread.sleep(retryDelay);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
