/** The variables that configure a service or one of its clients. A user may have set them for a cluster of their own. */
const settings =
  /^(?:QUORATE_(?!TEST_|SEED$|PROPERTY_RUNS$|PARTITION_SEEDS$)|ETCD|AWS_(?!CA_BUNDLE$)|CONSUL_|REDIS_|VALKEY_|SENTINEL_|ALLOW_|ZOO|KAFKA_|(?:SERVER_)?JVMFLAGS$|NOTIFY_SOCKET$|FORCE_COLOR$)/u;

/** Removes the variables that would change what the tested programs do. */
export function removeUserSettings(env: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(env)) if (settings.test(name)) delete env[name];
}
