import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { ConsensusError, resolveOptions, type CertificateCredentials, type OptionTable } from '@quorate/interface';
import { parseTcpUrl } from '@quorate/links';

/** The files of one end of CURVE connections. Each new connection uses their current content. */
export interface CurveOptions {
  /** This end's private X25519 key in PEM format, as `openssl genpkey -algorithm x25519` writes it. */
  readonly keyFile: string;
  /**
   * The peers that may connect and be dialled, with one line `NAME PUBLIC-KEY URL…` for each key. The key is the middle line of
   * its PEM form. A client has no URL. Lines that begin with `#` are comments.
   */
  readonly trustedKeysFile: string;
}

/** One line of the trusted keys. */
export interface TrustedKey {
  readonly publicKey: Buffer;
  readonly credentials: CertificateCredentials;
}

/** The content of the files at one moment. */
interface Loaded {
  readonly own: { readonly curveSecretKey: string; readonly curvePublicKey: string };
  readonly trusted: readonly TrustedKey[];
}

/**
 * Loads the key files and reloads them when they change. While the own key is unusable, the previous one stays in effect.
 * While the trusted keys are, nobody is trusted, because the edit may have been meant to revoke a key.
 */
export class CurveKeys {
  readonly files: CurveOptions;
  /** Receives warnings, as `E_NAME: text`. */
  warn: (text: string) => void = (text) => process.emitWarning(text, 'QuorateWarning');
  private readonly ownFile: () => Loaded['own'];
  private readonly trustedFile: () => Loaded['trusted'];
  private readonly dials = new Map<string, number>();

  /** Throws `E_USAGE` for invalid options, and an error whose code is `E_CURVE` for files that cannot be used. */
  constructor(given: CurveOptions) {
    this.files = resolveOptions(table, given);
    const { keyFile, trustedKeysFile } = this.files;
    this.ownFile = this.follow(keyFile, parseOwn, 'Create it with: openssl genpkey -algorithm x25519 -out FILE.');
    this.trustedFile = this.follow(
      trustedKeysFile,
      parseTrusted,
      'It must have one line "NAME PUBLIC-KEY URL" for each member.',
      [],
    );
  }

  /** This end's keys, as options of a socket. */
  own(): Loaded['own'] {
    return this.ownFile();
  }

  /** Returns the identity listed for a public key, or undefined if the key is not trusted. */
  ownerOf(key: Buffer): CertificateCredentials | undefined {
    return this.trustedFile().find(({ publicKey }) => publicKey.equals(key))?.credentials;
  }

  /**
   * Returns the key to expect when dialling a URL. CURVE must know the server's key in advance, so during a key rotation
   * successive attempts alternate between the listed keys.
   */
  nextAt(url: string): TrustedKey | undefined {
    const listed = this.trustedFile().filter(({ credentials }) => credentials.covers(url));
    if (listed.length < 2) return listed[0];
    const turn = this.dials.get(url) ?? 0;
    this.dials.set(url, turn + 1);
    return listed[turn % listed.length];
  }

  /**
   * Returns a function that rereads and parses `file` on every call. For an unusable file it returns `nobody`, or else
   * the last usable content. The files are small, and rereading also notices replaced symlinks and mounts, which a file watcher would miss.
   */
  private follow<T>(file: string, parse: (text: string) => T, advice: string, nobody?: T): () => T {
    let usable: { readonly text: string; readonly value: T } | undefined;
    let reported = '';
    const current = (): T => {
      try {
        const text = readFileSync(file, 'utf8');
        if (text !== usable?.text) usable = { text, value: parse(text) };
        reported = '';
      } catch (error) {
        const problem = `E_CURVE: ${file} cannot be used (${(error as Error).message}). ${advice}`;
        if (usable === undefined) throw Object.assign(new Error(problem), { code: 'E_CURVE' });
        if (problem !== reported)
          this.warn(`${problem} Until then, ${nobody ? 'no key is trusted' : 'the previously loaded keys stay in use'}.`);
        reported = problem;
        return nobody ?? usable.value;
      }
      return usable.value;
    };
    current();
    return current;
  }
}

const path = { words: 'a path', accepts: (value: unknown) => typeof value === 'string' && value !== '' };

const table: OptionTable<CurveOptions> = {
  of: 'CURVE',
  defaults: {},
  rules: { keyFile: path, trustedKeysFile: path },
  // Catch PEM content passed in place of a path here, because the later "file not found" error would print the private key.
  contradictions: ({ keyFile, trustedKeysFile }) =>
    `${keyFile}${trustedKeysFile}`.includes('-----BEGIN')
      ? ['an option contains the contents of a file, but must be the path of the file']
      : [],
  error: (text) => new ConsensusError('E_USAGE', text, 'not-applied'),
};

function parseOwn(pem: string): Loaded['own'] {
  const key = x25519(() => createPrivateKey(pem), 'it is not a private X25519 key in PEM format without a passphrase');
  return { curveSecretKey: z85(bytesOf(key, 'd')), curvePublicKey: z85(bytesOf(key, 'x')) };
}

/** Parses the trusted keys file. Errors never quote a line, because it may contain a private key by mistake. */
function parseTrusted(text: string): readonly TrustedKey[] {
  const trusted: TrustedKey[] = [];
  for (const [i, line] of text.split('\n').entries()) {
    const [commonName = '', base64 = '', ...written] = line.trim().split(/[\s,]+/u);
    if (commonName === '' || commonName.startsWith('#')) continue;
    const where = `line ${i + 1}`;
    const read = (): KeyObject => createPublicKey({ key: Buffer.from(base64, 'base64'), format: 'der', type: 'spki' });
    const publicKey = bytesOf(x25519(read, `${where} has no public X25519 key after the name`), 'x');
    if (trusted.some((other) => other.publicKey.equals(publicKey))) throw new Error(`${where} repeats a key`);
    const urls = new Set(written.map(normalUrl));
    if (urls.has(undefined)) throw new Error(`${where} has a URL that is not tcp://host:port`);
    trusted.push({ publicKey, credentials: { commonName, covers: (url) => urls.has(normalUrl(url)) } });
  }
  if (trusted.length === 0) throw new Error('it lists no key');
  return trusted;
}

/** Normalises a URL, so that different spellings of the same host and port compare equal. */
function normalUrl(url: string): string | undefined {
  const address = parseTcpUrl(url);
  if (address === undefined) return undefined;
  const http = url.replace('tcp', 'http');
  return `${URL.canParse(http) ? new URL(http).hostname : address.host}:${address.port}`;
}

function x25519(read: () => KeyObject, problem: string): KeyObject {
  let key: KeyObject;
  try {
    key = read();
  } catch (error) {
    throw new Error(problem, { cause: error });
  }
  if (key.asymmetricKeyType !== 'x25519') throw new Error(problem);
  return key;
}

/** Returns the raw bytes of a key: the private part for `d`, the public part for `x`. */
function bytesOf(key: KeyObject, part: 'd' | 'x'): Buffer {
  return Buffer.from(key.export({ format: 'jwk' })[part] ?? '', 'base64url');
}

/** Formats a public key as it is written in the trusted keys file. */
export function listedForm(publicKey: Buffer): string {
  const key = createPublicKey({ key: { kty: 'OKP', crv: 'X25519', x: publicKey.toString('base64url') }, format: 'jwk' });
  return key.export({ format: 'der', type: 'spki' }).toString('base64');
}

const z85Digits = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#';

/** Encodes a key in base 85 (ZeroMQ RFC 32), the form that socket options require. */
export function z85(key: Buffer): string {
  let text = '';
  for (let at = 0; at < key.length; at += 4)
    for (let power = 4; power >= 0; power--) text += z85Digits.charAt(Math.floor(key.readUInt32BE(at) / 85 ** power) % 85);
  return text;
}
