import { constants, X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import type { CertificateValidity } from '@quorate/interface';
import { opensslCiphers } from './cipher-suites.ts';
import { namesHost } from './peer-certificate.ts';
import { Revocations } from './revocations.ts';
import { checkUnderNames, pathsOf, resolveTlsOptions, type TlsOptions } from './tls-options.ts';
import { withTrustAnchors } from './trust-anchors.ts';
import { validitiesIn } from './validity.ts';

/** The content of the files at one moment. */
interface Loaded {
  /** The TLS options for accepting connections. */
  readonly options: SecureContextOptions;
  /** The TLS context for dialling. */
  readonly context: SecureContext;
  readonly revocations: Revocations | undefined;
  /** True if this end dials with a certificate of its own that names no host. */
  readonly dialsWithoutHost: boolean;
  /** The certificates in all of the files. */
  readonly validities: readonly CertificateValidity[];
}

/**
 * Loads the key files and reloads them when they change. If the new content is unusable, the last usable content stays in effect.
 * Only the revocation list never falls back, because the new one may revoke more.
 */
export class Certificates {
  readonly files: TlsOptions;
  /** Receives warnings, as `E_NAME: text`. */
  trouble: (text: string) => void = (text) => process.emitWarning(text, 'QuorateWarning');
  private loaded: Loaded;
  private version: string;
  private reportedVersion = '';

  /**
   * Throws `E_USAGE` for invalid options, and an error whose code is `E_TLS` for files that cannot be used. A program that takes the options
   * from flags passes `nameOf`, so that the error names those.
   */
  constructor(given: TlsOptions, nameOf?: (option: keyof TlsOptions) => string) {
    if (nameOf !== undefined) checkUnderNames(given, nameOf);
    this.files = resolveTlsOptions(given);
    this.version = versionOf(this.files);
    const loaded = load(this.files);
    if (typeof loaded === 'string') throw Object.assign(new Error(`E_TLS: ${loaded}`), { code: 'E_TLS' });
    this.loaded = loaded;
  }

  /**
   * Returns the current content, reloading the files if they have changed. Called for each new connection: `stat` also notices
   * replaced symlinks and mounts, which a file watcher would miss.
   */
  current(): Loaded {
    const version = versionOf(this.files);
    if (version === this.version) return this.loaded;
    const loaded = load(this.files);
    if (typeof loaded !== 'string') {
      this.loaded = loaded;
      this.version = version;
    } else if (version !== this.reportedVersion) {
      // A renewal writes the certificate and the key one after the other. Connections must keep working in between, so only warn,
      // once.
      this.reportedVersion = version;
      const revocations = revocationsOrAll(this.files.crlFile);
      this.loaded = { ...this.loaded, revocations };
      const meanwhile = revocations?.revokesAll
        ? 'every certificate counts as revoked'
        : 'the previously loaded files stay in use';
      this.trouble(`E_TLS: ${loaded} Until then, ${meanwhile}.`);
    }
    return this.loaded;
  }
}

function revocationsOrAll(crlFile: string | undefined): Revocations | undefined {
  try {
    return crlFile === undefined ? undefined : new Revocations(readFileSync(crlFile));
  } catch {
    return new Revocations('all');
  }
}

function versionOf(files: TlsOptions): string {
  return pathsOf(files).map(versionOfFile).join(' ');
}

function versionOfFile(file: string): string {
  try {
    const { ino, size, ctimeMs } = statSync(file);
    return `${ino} ${size} ${ctimeMs}`;
  } catch (error) {
    return String(error); // Reading the file fails too, and reports the reason.
  }
}

/** Loads the files. Returns an error text if they cannot be used. */
function load(files: TlsOptions): Loaded | string {
  const { certFile, keyFile, trustedCaFile, clientCertFile, clientKeyFile, crlFile } = files;
  try {
    const ca = read(trustedCaFile, 'PEM file there with a certificate', (bytes) => withTrustAnchors(checked(bytes)));
    const shared = { ...protocolOptions(files), ca };
    const own = withKeyPair(shared, certFile, keyFile);
    const dialing = clientCertFile === undefined ? own : withKeyPair(shared, clientCertFile, clientKeyFile);
    return {
      options: own.options,
      context: dialing.context,
      revocations: read(crlFile, 'revocation list there, in PEM or DER format', (bytes) => new Revocations(bytes)),
      dialsWithoutHost: dialing !== own && !namesHost(new X509Certificate(String(dialing.options.cert))),
      validities: [
        ...validitiesIn(certFile, String(own.options.cert), 'own'),
        ...validitiesIn(clientCertFile, String(dialing.options.cert), 'own'),
        ...validitiesIn(trustedCaFile, String(ca), 'authority'),
      ],
    };
  } catch (error) {
    return (error as Error).message;
  }
}

function protocolOptions({ cipherSuites = [], minVersion = 'TLSv1.2', maxVersion, crlFile }: TlsOptions): SecureContextOptions {
  // Renegotiation is off, because a certificate is checked only once per connection. With a revocation list, session tickets are
  // off too, because a resumed session has no chain to check.
  const secureOptions = constants.SSL_OP_NO_RENEGOTIATION | (crlFile === undefined ? 0 : constants.SSL_OP_NO_TICKET);
  return { minVersion, maxVersion, secureOptions, ...(cipherSuites.length > 0 && { ciphers: opensslCiphers(cipherSuites) }) };
}

function withKeyPair(
  shared: SecureContextOptions,
  certFile: string | undefined,
  keyFile: string | undefined,
): Pick<Loaded, 'options' | 'context'> {
  const cert = read(certFile, 'PEM file there with a certificate', checked);
  const loaded = read(keyFile, `PEM file there with the key of ${certFile}, without a passphrase`, (bytes) => {
    if (bytes.length === 0) throw new Error('the file is empty');
    const options = { ...shared, cert, key: String(bytes) };
    return { options, context: createSecureContext(options) };
  });
  return loaded ?? { options: shared, context: createSecureContext(shared) };
}

const weakAdvice =
  'Its certificate, or one of its chain, is too weak for OpenSSL. Issue it anew with SHA-256, and with a key of ECDSA or of RSA with at least 2,048 bits.';

/** Reads and parses a file. An error names the file, and usually ends with "Put a readable `wanted`". */
function read<T>(file: string | undefined, wanted: string, parse: (bytes: Buffer) => T): T | undefined {
  try {
    return file === undefined ? undefined : parse(readFileSync(file));
  } catch (error) {
    const { reason, message } = error as Error & { readonly reason?: string };
    const advice = /key too small|md too weak/u.test(reason ?? message) ? weakAdvice : `Put a readable ${wanted}.`;
    throw new Error(`${file} cannot be used (${reason ?? message}). ${advice}`, { cause: error });
  }
}

/**
 * Returns the PEM text, or throws if it contains no certificate. Given an empty CA list, Node would trust all public authorities.
 */
function checked(bytes: Buffer): string {
  const pem = String(bytes);
  void new X509Certificate(pem);
  return pem;
}
