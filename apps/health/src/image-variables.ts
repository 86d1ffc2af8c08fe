import { readVariables, refuseProtection } from '@quorate/server/internal';
import type { SettingsImporter } from '@quorate/server/service';

const ofImages = /^(?:CONSUL_|REDIS_|VALKEY_|SENTINEL_|ALLOW_EMPTY_PASSWORD$)/u;
/** These configure Consul's clients, or the login at a monitored server. Nothing is left open without them. */
const ofClients = /^CONSUL_(?:HTTP_|GRPC_|CLIENT_|CACERT|CAPATH|TLS_SERVER_NAME|TOKEN)|_(?:MASTER|PRIMARY)_PASSWORD|_URL$/u;
const howToProtect =
  'For logins, give --token-file, and put requirepass into the file of --sentinel-config. The flags for TLS are in --help';

/** Reads no setting from the variables of Consul's and Sentinel's images, but refuses those that ask for protection. */
export const imageVariables: SettingsImporter = {
  read({ env }) {
    const variables = readVariables(env, '').filter(({ name }) => ofImages.test(name) && !ofClients.test(name));
    return { values: new Map(), problems: refuseProtection(variables, howToProtect) };
  },
};
