import { isIP, SocketAddress } from 'node:net';
import { encode, type Answer } from 'dns-packet';
import type { ServiceRecord } from '../machine/catalog/records.ts';

/**
 * Returns the address that an instance has for a type of query, or an empty text if that is its node's. As in Consul, a tagged LAN
 * address comes before the main one, and IPv6 before IPv4.
 */
export function addressFor({ address, taggedAddresses = [] }: ServiceRecord, type: string): string {
  const tagged = taggedAddresses.filter(([tag]) => tag === 'lan_ipv4' || tag === 'lan_ipv6').map(([, one]) => one);
  const all = [...tagged, address].map((one) => one.replace(/^::ffff:(?=\d+\.)|\.$/iu, ''));
  const first = (family: string): string | undefined => all.find((one) => familyOf(one) === family);
  return (type === 'A' || type === 'AAAA' ? first(type) : (first('AAAA') ?? first('A'))) ?? all.at(-1) ?? '';
}

/** Returns the record of an IP address, and none for a host name. */
export function addressRecords(name: string, address: string): Answer[] {
  const type = familyOf(address);
  return type ? [{ type, name, ttl: 0, data: address }] : [];
}

/** Returns the type of record that can hold an address. */
export function familyOf(address: string): 'A' | 'AAAA' | undefined {
  // A record has no room for the zone of a link-local address.
  const version = address.includes('%') ? 0 : isIP(address);
  if (version === 0) return undefined;
  return version === 4 ? 'A' : 'AAAA';
}

/** Returns the bytes of an IP address in hexadecimal. They are the end of a message that has only its record. */
export function hexOf(address: string): string {
  const message = encode({ answers: addressRecords('.', address) });
  return message.toString('hex', message.length - (familyOf(address) === 'A' ? 4 : 16));
}

/** Returns the canonical form of the IP address that has these bytes. */
export function fromHex(hex: string): string | undefined {
  if (/^[\da-f]{8}$/u.test(hex)) return Buffer.from(hex, 'hex').join('.');
  if (!/^[\da-f]{32}$/u.test(hex)) return undefined;
  return new SocketAddress({ family: 'ipv6', address: hex.replaceAll(/(.{4})(?!$)/gu, '$1:') }).address;
}

/** Returns the address that a name below `arpa` stands for. */
export function fromReverseName(name: string): string | undefined {
  const [top, kind, ...parts] = name.toLowerCase().split('.').toReversed();
  if (top !== 'arpa') return undefined;
  if (kind === 'ip6' && parts.length === 32) return fromHex(parts.join(''));
  return kind === 'in-addr' && familyOf(parts.join('.')) === 'A' ? parts.join('.') : undefined;
}

/** True if a record can hold the text as a name. */
export function isDomainName(text: string): boolean {
  return text.length <= 253 && /^[\w-]{1,63}(?:\.[\w-]{1,63})*\.?$/u.test(text);
}
