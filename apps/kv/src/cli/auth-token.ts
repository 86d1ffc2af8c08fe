import { createPrivateKey, createPublicKey, createSecretKey } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { JwtKeys } from '../api/etcd-settings.ts';
import { durationMs } from './duration.ts';

const optionNames = ['sign-method', 'priv-key', 'pub-key', 'ttl'];

/** The signature algorithms that each key type allows (RFC 7518 §3.1, RFC 8037). */
const methods: Readonly<Record<string, readonly string[]>> = {
  secret: ['HS256', 'HS384', 'HS512'],
  rsa: ['RS256', 'RS384', 'RS512', 'PS256', 'PS384', 'PS512'],
  prime256v1: ['ES256'],
  secp384r1: ['ES384'],
  secp521r1: ['ES512'],
  ed25519: ['EdDSA'],
};
const minRsaBits = 2048;

/**
 * Parses `--auth-token`: `simple`, or `jwt` with etcd's options. Throws for unusable keys, so that the mistake shows at startup.
 */
export function readAuthToken(text: string): JwtKeys | undefined {
  if (text === 'simple') return undefined;
  const [kind, ...parts] = text.split(',');
  const options = new Map(
    parts.map((part) => [part.slice(0, Math.max(part.indexOf('='), 0)), part.slice(part.indexOf('=') + 1)]),
  );
  if (kind !== 'jwt' || [...options.keys()].some((name) => !optionNames.includes(name)))
    throw new RangeError(`must be "simple" or "jwt,NAME=VALUE,...", where NAME is one of ${optionNames.join(', ')}`);
  const algorithm = options.get('sign-method') ?? '';
  const signingKey = readKey(options.get('priv-key'), algorithm.startsWith('HS') ? createSecretKey : createPrivateKey);
  const derived = signingKey?.type === 'private' ? createPublicKey(signingKey) : signingKey;
  const verifyingKey = readKey(options.get('pub-key'), createPublicKey) ?? derived;
  if (verifyingKey === undefined) throw new RangeError('needs a priv-key or pub-key option for JWT');
  if (derived?.equals(verifyingKey) === false) throw new RangeError('has a pub-key that does not match its priv-key');
  const { namedCurve, modulusLength = minRsaBits } = verifyingKey.asymmetricKeyDetails ?? {};
  // A secret is the whole file with its line breaks, as in etcd, so that both accept the same tokens.
  const isBlank = verifyingKey.type === 'secret' && verifyingKey.export().toString().trim() === '';
  if (modulusLength < minRsaBits || isBlank)
    throw new RangeError('has a key that is too short. Use an RSA key of at least 2048 bits, or a non-empty secret');
  const allowed = methods[namedCurve ?? verifyingKey.asymmetricKeyType ?? 'secret'] ?? [];
  if (!allowed.includes(algorithm))
    throw new RangeError(
      `has sign-method "${algorithm}", which does not match the key. Methods for this key: ${allowed.join(', ') || 'none'}`,
    );
  return { algorithm, signingKey, verifyingKey, ttlMs: durationMs(options.get('ttl') ?? '5m', 1000) };
}

function readKey(path: string | undefined, parse: (bytes: Buffer) => KeyObject): KeyObject | undefined {
  try {
    return path === undefined ? undefined : parse(readFileSync(path));
  } catch (cause) {
    throw new RangeError(`names ${path}, which cannot be read as a key (${(cause as Error).message})`, { cause });
  }
}
