const Tag = { integer: 0x02, utcTime: 0x17, generalizedTime: 0x18, bmpString: 0x1e, sequence: 0x30 } as const;
const commonNameOid = Buffer.of(0x55, 0x04, 0x03);

/** One DER value. */
interface Element {
  readonly tag: number;
  readonly content: Buffer;
}

/**
 * The certificates named by certificate revocation lists (RFC 5280 §5). As in etcd, the operator's file is trusted without
 * checking its signature or dates. OpenSSL's own check is unsuitable: it refuses everyone once a list has expired, or if any
 * authority in a chain has no list.
 */
export class Revocations {
  /** For each serial number, the common names of the authorities that revoked it. */
  private readonly issuers = new Map<bigint, string[]>();
  readonly revokesAll: boolean;

  /** Takes one list in DER format, or any number in PEM format. Throws if the file is neither. `all` stands in for an unusable file. */
  constructor(file: Buffer | 'all') {
    this.revokesAll = file === 'all';
    if (file === 'all') return;
    const blocks = [...file.toString('latin1').matchAll(/-----BEGIN X509 CRL-----([^-]*)(-----END X509 CRL-----)?/gu)];
    if (blocks.some(([, , end]) => end === undefined)) throw malformed();
    if (blocks.length === 0) this.add(file);
    for (const [, base64 = ''] of blocks) this.add(Buffer.from(base64, 'base64'));
  }

  /**
   * Returns true if the certificate with this hexadecimal serial number is revoked. Two authorities may use the same serial
   * numbers, so the issuer must match too. Only its common name is compared, because some tools encode the rest of the name
   * differently in lists and in certificates.
   */
  has(serial: string, issuerCommonName: string): boolean {
    const number = serial.startsWith('-') ? -BigInt(`0x${serial.slice(1)}`) : BigInt(`0x${serial}`);
    return this.revokesAll || this.issuers.get(number)?.includes(folded(issuerCommonName)) === true;
  }

  private add(der: Buffer): void {
    const [list, ...more] = elementsOf(der);
    const fields = childrenOf(childrenOf(list)[0]);
    const [, issuer, thisUpdate, ...rest] = fields[0]?.tag === Tag.integer ? fields.slice(1) : fields;
    if (more.length > 0 || (thisUpdate?.tag !== Tag.utcTime && thisUpdate?.tag !== Tag.generalizedTime)) throw malformed();
    const name = folded(commonNameIn(issuer));
    const entries = rest.find(({ tag }) => tag === Tag.sequence);
    for (const entry of entries === undefined ? [] : childrenOf(entries)) {
      const [serial] = childrenOf(entry);
      if (serial?.tag !== Tag.integer || serial.content.length === 0) throw malformed();
      const number = BigInt.asIntN(8 * serial.content.length, BigInt(`0x${serial.content.toString('hex')}`));
      this.issuers.set(number, [...new Set(this.issuers.get(number)).add(name)]);
    }
  }
}

/** Names are compared without case and spaces (RFC 5280 §7.1), and without the characters whose encodings differ between string types. */
function folded(name: string): string {
  return name.replaceAll(/[^!-~]/gu, '').toLowerCase();
}

function commonNameIn(name: Element | undefined): string {
  const attributes = childrenOf(name).flatMap(({ content }) => elementsOf(content).map(childrenOf));
  const [, value] = attributes.findLast(([type]) => type?.content.equals(commonNameOid)) ?? [];
  if (value?.tag === Tag.bmpString) return Buffer.from(value.content).swap16().toString('utf16le');
  return value?.content.toString('latin1') ?? '';
}

function childrenOf(element: Element | undefined): readonly Element[] {
  if (element?.tag !== Tag.sequence) throw malformed();
  return elementsOf(element.content);
}

function elementsOf(der: Buffer): readonly Element[] {
  const elements: Element[] = [];
  for (let at = 0; at < der.length;) {
    const first = der[at + 1] ?? 0x80;
    const lengthBytes = first < 0x80 ? 0 : first - 0x80;
    const start = at + 2 + lengthBytes;
    if (first === 0x80 || lengthBytes > 4 || start > der.length) throw malformed();
    const end = start + (lengthBytes === 0 ? first : der.readUIntBE(at + 2, lengthBytes));
    if (end > der.length) throw malformed();
    elements.push({ tag: der[at] ?? 0, content: der.subarray(start, end) });
    at = end;
  }
  return elements;
}

function malformed(): Error {
  return new Error('it is not a complete revocation list');
}
