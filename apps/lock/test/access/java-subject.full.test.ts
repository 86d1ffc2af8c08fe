import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { describePeer } from '../../src/access/peer.ts';

const cwd = mkdtempSync(join(tmpdir(), 'quorate-subjects-'));
afterAll(() => rmSync(cwd, { recursive: true }));

function subjectOf(subject: string, stringMask = 'utf8only'): string | undefined {
  writeFileSync(join(cwd, 'req.cnf'), `[req]\ndistinguished_name=name\nstring_mask=${stringMask}\n[name]\n`);
  const words = [...'req -config req.cnf -utf8 -x509 -newkey ed25519 -nodes -keyout key -subj'.split(' '), subject];
  return describePeer('', new X509Certificate(execFileSync('openssl', words, { cwd, stdio: 'pipe' }))).subject;
}

// The right sides are what X500Principal.getName() of OpenJDK 17 returns.
test.each([
  ['/O=Acme/CN=app/emailAddress=ops@acme.example', '1.2.840.113549.1.9.1=#16106f70734061636d652e6578616d706c65,CN=app,O=Acme'],
  ['/DC=org/DC=ex/C=DE/ST=B/L=K/street=Main 1/OU=x/UID=u1/CN=a', 'CN=a,UID=u1,OU=x,STREET=Main 1,L=K,ST=B,C=DE,DC=ex,DC=org'],
  ['/CN=a+UID=b+OU=zz/O=c', 'O=c,CN=a+OU=zz+UID=b'],
  ['/CN=Zoë 東京 😀/O=Müller', 'O=Müller,CN=Zoë 東京 😀'],
  [String.raw`/CN=a,b=c\+d<e>f#g;h"i\\j`, String.raw`CN=a\,b\=c\+d\<e\>f\#g\;h\"i\\j`],
  ['/CN=  lead and trail  /O=#hash', String.raw`O=\#hash,CN=\ \ lead and trail\ \ `],
  [
    '/serialNumber=12/businessCategory=é/jurisdictionC=US',
    '1.3.6.1.4.1.311.60.2.1.3=#13025553,2.5.4.15=#0c02c3a9,2.5.4.5=#13023132',
  ],
  ['/CN=a\nb\tc\r', 'CN=a\nb\tc\\\r'],
])('%j is spelt as in Java', (subject, spelling) => expect(subjectOf(subject)).toBe(spelling));

test('Teletex and BMP strings are decoded, because the UTF-8 that Java 17 takes them for gives different names one id', () => {
  expect(subjectOf('/CN=Müller/O=東京', 'default')).toBe('O=東京,CN=Müller');
});
