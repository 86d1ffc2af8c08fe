const sharing = {
  openMember: 'open the member in one of them, with a clientUrl, and call connect in the others',
  openNode: 'open the node in one of them, and send it the requests of the others',
};

/**
 * Rethrows the error of a start. If the directory or an address is taken, it first adds advice for a program that runs its own code
 * twice. Storages and transports suggest another directory or address, which would give such a program two members with one name.
 */
export async function explainSecondOpen(error: unknown, call: keyof typeof sharing): Promise<never> {
  const { code, message, stack } = error as Partial<NodeJS.ErrnoException>;
  if ((code !== 'E_DATA_LOCKED' && code !== 'E_ADDRESS_IN_USE') || message === undefined) throw error;
  // The last sentence is the part's own advice.
  const [, fact = message, partAdvice] = /^(.*\.) ([A-Z].*)$/su.exec(message) ?? [];
  const isThisProcess = fact.includes('in use by this process');
  const mayBeThisProcess = isThisProcess || !/in use by process \d/u.test(fact);
  const { isWorker } = (await import('node:cluster')).default;
  const isRepeated = isThisProcess || isWorker || partAdvice === undefined;
  const explained = [
    fact,
    mayBeThisProcess &&
      `If a reload or a second bundle calls ${call} again, keep the promise of the first call on globalThis, and reuse it.`,
    `With several workers or threads, ${sharing[call]}.`,
    isRepeated ? 'A different member needs another name, address and directory.' : `Otherwise: ${partAdvice}`,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
  throw Object.assign(error as Error, { message: explained, stack: stack?.replace(message, () => explained) });
}
