import { X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { ConsensusError, resolveOptions, type OptionTable } from '@quorate/interface';

/** The files of one end of TLS connections, in PEM format. They are read again when they change. */
export interface TlsOptions {
  /** This end's certificate, followed by its intermediate ones. An end that only dials may have none. */
  readonly certFile?: string | undefined;
  /** The private key of `certFile`, without a passphrase. */
  readonly keyFile?: string | undefined;
  /**
   * The authorities whose certificates this end accepts. A listener with this file demands a certificate of every client. An end that dials
   * without it trusts the authorities that Node does.
   */
  readonly trustedCaFile?: string | undefined;
}

/** The content of the files at one moment. */
interface Loaded {
  readonly options: SecureContextOptions;
  readonly context: SecureContext;
}

/** Keeps the newest usable content of the files. */
export class Certificates {
  readonly files: TlsOptions;
  /** Receives warnings, as `E_NAME: text`. */
  trouble: (text: string) => void = (text) => process.emitWarning(text, 'QuorateWarning');
  private loaded: Loaded;
  private version: string;
  private reportedVersion = '';

  /** Throws `E_USAGE` for invalid options, and an error whose code is `E_TLS` for files that cannot be used. */
  constructor(given: TlsOptions) {
    this.files = resolveOptions(table, given);
    this.version = versionOf(this.files);
    const loaded = load(this.files);
    if (typeof loaded === 'string') throw Object.assign(new Error(`E_TLS: ${loaded}`), { code: 'E_TLS' });
    this.loaded = loaded;
  }

  /** Called for each new connection. Asking the file system also sees replaced links and mounts, which watching a file would miss. */
  current(): Loaded {
    const version = versionOf(this.files);
    if (version === this.version) return this.loaded;
    const loaded = load(this.files);
    if (typeof loaded !== 'string') {
      this.loaded = loaded;
      this.version = version;
    } else if (version !== this.reportedVersion) {
      // A renewal writes certificate and key one after the other, and connections go on in between.
      this.reportedVersion = version;
      this.trouble(`E_TLS: ${loaded} Until then the earlier content of the files is used.`);
    }
    return this.loaded;
  }
}

const path = { words: 'the path of a PEM file', accepts: (value: unknown) => typeof value === 'string' && value !== '' };

const table: OptionTable<TlsOptions> = {
  of: 'TLS',
  defaults: { certFile: undefined, keyFile: undefined, trustedCaFile: undefined },
  rules: { certFile: path, keyFile: path, trustedCaFile: path },
  contradictions({ certFile, keyFile, trustedCaFile }) {
    // An error about a missing file would print the private key.
    if ([certFile, keyFile, trustedCaFile].some((file) => file?.includes('-----BEGIN') === true))
      return ['the content of a file is given (allowed: its path)'];
    return (certFile === undefined) === (keyFile === undefined)
      ? []
      : ['only one of certFile and keyFile is given (allowed: both, or none)'];
  },
  error: (text) => new ConsensusError('E_USAGE', text, 'not-applied'),
};

function versionOf({ certFile, keyFile, trustedCaFile }: TlsOptions): string {
  try {
    const found = [certFile, keyFile, trustedCaFile].filter((file) => file !== undefined).map((file) => statSync(file));
    return found.map(({ ino, size, ctimeMs }) => `${ino} ${size} ${ctimeMs}`).join(' ');
  } catch (error) {
    return String(error); // Reading the file fails too, and reports the reason.
  }
}

/** A text: the reason why the files cannot be used. */
function load({ certFile, keyFile, trustedCaFile }: TlsOptions): Loaded | string {
  let reading = '';
  const read = (file: string | undefined): string | undefined => {
    if (file === undefined) return undefined;
    reading = file;
    return readFileSync(file, 'utf8');
  };
  try {
    const ca = checked(read(trustedCaFile));
    const cert = checked(read(certFile));
    const key = read(keyFile);
    if (key === '') throw new Error('the file is empty');
    const options: SecureContextOptions = { ca, cert, key, minVersion: 'TLSv1.2' };
    return { options, context: createSecureContext(options) };
  } catch (error) {
    const { reason, message } = error as Error & { readonly reason?: string };
    const wanted = reading === keyFile ? `the key of ${certFile}, without a passphrase` : 'a certificate';
    return `${reading} cannot be used (${reason ?? message}). Put a readable PEM file there with ${wanted}.`;
  }
}

/** Throws where the text holds no certificate. For an empty list of authorities Node would trust all public ones. */
function checked(pem: string | undefined): string | undefined {
  if (pem !== undefined) void new X509Certificate(pem);
  return pem;
}
