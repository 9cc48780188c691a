#!/bin/sh
# Starts a standalone worker of Kafka Connect with the source and the sink.
case $KAFKA_URL in
  kafka://*:*@*:*) ;;
  *) echo 'Set KAFKA_URL to the kafka:// address that `orrery serve` shows.' >&2; exit 1 ;;
esac

login=${KAFKA_URL#kafka://}
login=${login%@*}
export KAFKA_BROKERS="${KAFKA_URL##*@}"
export KAFKA_JAAS_CONFIG="org.apache.kafka.common.security.plain.PlainLoginModule required \
username=\"${login%%:*}\" password=\"${login#*:}\";"

exec java -cp 'target/dependency/*' -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
  org.apache.kafka.connect.cli.ConnectStandalone worker.properties source.properties sink.properties
