import com.google.gson.Gson;
import java.net.URI;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.*;
import org.apache.kafka.common.serialization.*;

/** Prints what the Java client observes. Only the address and the credentials come from the URL. */
public class Observe {
  static URI url;
  static Admin admin;

  public static void main(String[] args) throws Exception {
    url = URI.create(args[0]);
    admin = Admin.create(configure(Map.of()));
    Object observed =
        args.length > 1
            ? useMissingFeatures()
            : Map.of(
                "group", useGroup(),
                "codecs", useCodecs(),
                "admin", useAdmin(),
                "wrongPassword", useWrongPassword());
    System.out.println(new Gson().toJson(observed));
    System.exit(0);
  }

  static String formatLogin(String password) {
    return "org.apache.kafka.common.security.plain.PlainLoginModule required"
        + " username=\"orrery\" password=\"%s\";".formatted(password);
  }

  static Map<String, Object> configure(Map<String, Object> settings) {
    var all = new HashMap<String, Object>();
    all.put("bootstrap.servers", url.getHost() + ":" + url.getPort());
    all.put("security.protocol", "SASL_PLAINTEXT");
    all.put("sasl.mechanism", "PLAIN");
    all.put("sasl.jaas.config", formatLogin(url.getUserInfo().split(":")[1]));
    all.putAll(settings);
    return all;
  }

  static Producer<String, String> createProducer(Map<String, Object> settings) {
    return new KafkaProducer<>(configure(settings), new StringSerializer(), new StringSerializer());
  }

  static Consumer<String, String> createConsumer(String groupId) {
    var settings = configure(Map.of("group.id", groupId));
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  static String getOutcome(Callable<?> action) {
    try {
      action.call();
      return "ok";
    } catch (Exception error) {
      return (error instanceof ExecutionException ? error.getCause() : error)
          .getClass()
          .getSimpleName();
    }
  }

  static String create(NewTopic topic) {
    return getOutcome(() -> admin.createTopics(List.of(topic)).all().get());
  }

  static NewTopic describeTopic(String name, int partitions) {
    return new NewTopic(name, Optional.of(partitions), Optional.empty());
  }

  static String produce(ProducerRecord<String, String> record, Map<String, Object> settings)
      throws Exception {
    try (var producer = createProducer(settings)) {
      var stored = producer.send(record).get();
      return stored.partition() + "@" + stored.offset();
    }
  }

  static void sendRound(String topic, String round, List<String> offsets) throws Exception {
    for (int n = 0; n < 2; n++)
      offsets.add(produce(new ProducerRecord<>(topic, n, null, round + n), Map.of()));
  }

  static void pollUntil(
      List<Consumer<String, String>> consumers, BooleanSupplier isDone, List<String> values) {
    while (!isDone.getAsBoolean())
      for (var consumer : consumers)
        for (var record : consumer.poll(Duration.ofMillis(50))) values.add(record.value());
  }

  static Object useGroup() throws Exception {
    var topic = "java-group";
    create(describeTopic(topic, 2));
    var partitions = List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1));
    var first = createConsumer(topic);
    var second = createConsumer(topic);
    var offsets = new ArrayList<String>();
    var values = new ArrayList<String>();

    first.subscribe(List.of(topic));
    pollUntil(List.of(first), () -> first.assignment().size() == 2, values);
    // A new group starts at the end of a partition, which it must look up before the first record.
    partitions.forEach(first::position);
    sendRound(topic, "a", offsets);
    pollUntil(List.of(first), () -> values.size() == 2, values);
    second.subscribe(List.of(topic));
    BooleanSupplier isShared =
        () -> first.assignment().size() == 1 && second.assignment().size() == 1;
    pollUntil(List.of(first, second), isShared, values);
    sendRound(topic, "b", offsets);
    pollUntil(List.of(first, second), () -> values.size() == 4, values);
    second.close();
    sendRound(topic, "c", offsets);
    pollUntil(List.of(first), () -> values.size() == 6, values);
    first.close();

    var stored = admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get();
    var committed = partitions.stream().map(it -> stored.get(it).offset()).toList();
    Collections.sort(values);
    return Map.of("offsets", offsets, "values", values, "committed", committed);
  }

  static Object useCodecs() throws Exception {
    var topic = "java-codecs";
    create(describeTopic(topic, 1));
    var codecs = List.of("gzip", "snappy", "lz4", "zstd");
    for (var codec : codecs) {
      var record = new ProducerRecord<>(topic, codec, codec.repeat(50_000));
      produce(record, Map.of("compression.type", codec));
    }
    var results = new ArrayList<Object>();
    try (var consumer = createConsumer(topic)) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      consumer.seekToBeginning(consumer.assignment());
      while (results.size() < codecs.size())
        for (var record : consumer.poll(Duration.ofMillis(50)))
          results.add(List.of(record.key(), record.value().equals(record.key().repeat(50_000))));
    }
    return results;
  }

  static Object useAdmin() throws Exception {
    var topic = "java-admin";
    var created =
        List.of(
            create(describeTopic(topic, 1)),
            create(describeTopic(topic, 1)),
            create(new NewTopic("java-replicas", 1, (short) 3)));
    create(describeTopic("java-compacted", 1).configs(Map.of("cleanup.policy", "compact")));
    for (var value : List.of("a", "b")) produce(new ProducerRecord<>(topic, value), Map.of());
    var partition = new TopicPartition(topic, 0);
    var deleted = admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)));
    var keyless = new ProducerRecord<String, String>("java-compacted", "a");
    var large = new ProducerRecord<String, String>(topic, "x".repeat(1_100_000));
    return Map.of(
        "created", created,
        "lowWatermark", deleted.lowWatermarks().get(partition).get().lowWatermark(),
        "withoutKey", getOutcome(() -> produce(keyless, Map.of())),
        "tooLarge", getOutcome(() -> produce(large, Map.of("max.request.size", 2_000_000))));
  }

  static Object useWrongPassword() {
    var record = new ProducerRecord<String, String>("java-admin", "a");
    return getOutcome(() -> produce(record, Map.of("sasl.jaas.config", formatLogin("wrong"))));
  }

  static int findBroker() throws Exception {
    return admin.describeCluster().controller().get().id();
  }

  static Object pollWithConsumerProtocol(String topic) {
    var settings = configure(Map.of("group.id", "java-new", "group.protocol", "consumer"));
    var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(topic));
    return consumer.poll(Duration.ofSeconds(20));
  }

  static Object useMissingFeatures() {
    var topic = "java-admin";
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var change = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
    var partition = new TopicPartition(topic, 0);
    var acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
            new AccessControlEntry("User:a", "*", AclOperation.READ, AclPermissionType.ALLOW));
    var upgrade = Map.of("a", new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE));
    List<Callable<?>> actions =
        List.of(
            Executors.callable(createProducer(Map.of("transactional.id", "java"))::initTransactions),
            () -> admin.deleteTopics(List.of(topic)).all().get(),
            () -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all().get(),
            () -> admin.describeConfigs(List.of(resource)).all().get(),
            () -> admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get(),
            () -> admin.deleteConsumerGroups(List.of("java-group")).all().get(),
            () -> admin.describeAcls(AclBindingFilter.ANY).values().get(),
            () -> admin.createAcls(List.of(acl)).all().get(),
            () -> admin.deleteAcls(List.of(acl.toFilter())).all().get(),
            () -> admin.describeLogDirs(List.of(findBroker())).allDescriptions().get(),
            () -> admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).all().get(),
            () ->
                admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all().get(),
            () -> admin.listPartitionReassignments().reassignments().get(),
            () -> admin.deleteConsumerGroupOffsets("java-group", Set.of(partition)).all().get(),
            () -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get(),
            () -> admin.describeUserScramCredentials().all().get(),
            () -> admin.updateFeatures(upgrade, new UpdateFeaturesOptions()).all().get(),
            () -> admin.listTransactions().all().get(),
            () -> pollWithConsumerProtocol(topic));
    return actions.stream().map(Observe::getOutcome).toList();
  }
}
