import com.google.gson.Gson;
import java.net.URI;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.WindowStore;

/** Counts the vibration spikes of each machine in tumbling windows of event time. */
public class SpikeCounts {
  private static final Duration WINDOW_SIZE = Duration.ofSeconds(10);
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);
  private static final long MAX_CLOCK_SKEW_MS = 100;
  private static final Gson JSON = new Gson();

  /** The sensor sets atMs, and the gateway sets receivedAtMs. */
  record SensorEvent(String type, String machine, long atMs, long receivedAtMs) {}

  record WindowCount(String machine, long fromMs, long toMs, long count) {}

  static void main() {
    String url = System.getenv("KAFKA_URL");
    if (url == null || !url.matches("kafka://.+:.+@.+:\\d+")) {
      System.err.println("Set KAFKA_URL to the kafka:// address that `orrery serve` shows.");
      System.exit(1);
    }
    var streams = new KafkaStreams(buildTopology(), configure(URI.create(url)));
    streams.setStateListener((state, _) -> {
      System.out.println("State: " + state);
      // Streams has already stopped, so the shutdown hook is not needed.
      if (state == KafkaStreams.State.ERROR) Runtime.getRuntime().halt(1);
    });
    Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
    streams.start();
  }

  private static Topology buildTopology() {
    // After a crash, Streams restores this store from its changelog topic. The store keeps closed
    // windows, so that a record that is read again cannot start their counts from zero.
    var store =
        Materialized.<String, Long, WindowStore<Bytes, byte[]>>as("counts")
            .withStoreType(BuiltInDslStoreSuppliers.IN_MEMORY)
            .withRetention(Duration.ofHours(1));

    var builder = new StreamsBuilder();
    builder.stream("events", Consumed.<String, String>with(SpikeCounts::extractEventTime))
        .filter((_, json) -> isCountable(parse(json)))
        // The new key makes Streams pass the records through a repartition topic.
        .groupBy((_, json) -> parse(json).machine())
        .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW_SIZE, GRACE_PERIOD))
        .count(store)
        .toStream()
        .map((window, count) -> KeyValue.pair(window.key(), format(window, count)))
        .peek((_, json) -> System.out.println(json))
        .to("spike-counts");
    return builder.build();
  }

  private static SensorEvent parse(String json) {
    return JSON.fromJson(json, SensorEvent.class);
  }

  private static long extractEventTime(ConsumerRecord<Object, Object> record, long partitionTime) {
    return parse((String) record.value()).atMs();
  }

  /** One timestamp from a fast clock would close every window and make all other spikes late. */
  private static boolean isCountable(SensorEvent event) {
    return "spike".equals(event.type()) && event.atMs() <= event.receivedAtMs() + MAX_CLOCK_SKEW_MS;
  }

  private static String format(Windowed<String> key, long count) {
    return JSON.toJson(new WindowCount(key.key(), key.window().start(), key.window().end(), count));
  }

  private static Properties configure(URI url) {
    String[] login = url.getUserInfo().split(":", 2);
    var settings = new Properties();
    settings.put("application.id", "spike-counter");
    settings.put("bootstrap.servers", url.getHost() + ":" + url.getPort());
    // Outside your own computer, use SASL_SSL, because PLAIN does not encrypt the password.
    settings.put("security.protocol", "SASL_PLAINTEXT");
    settings.put("sasl.mechanism", "PLAIN");
    settings.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"%s\" password=\"%s\";".formatted(login[0], login[1]));
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    settings.put("state.dir", "target/state");
    // Without the cache, each new count is published immediately, not at the next commit.
    settings.put("statestore.cache.max.bytes", 0);
    // A restarted program waits until the session of the old one expires, by default for 45 s.
    settings.put("session.timeout.ms", 10_000);
    return settings;
  }
}
