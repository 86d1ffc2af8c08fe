const parameters = /(?<before>[-+*][\s(]*)?(?:\?(?!\d)|(?<![\w$])[?:@$](?<name>\w+))(?=(?<after>[\s)]*(?:\+|\*|-(?!>)))?)/gu;

/**
 * Returns a function that makes a statement's parameters exact. The driver binds each number as REAL, which would round the sum in
 * `big + ?`, so a whole operand becomes an INTEGER. Other numbers stay REAL, because INTEGER changes quotients, and how a number becomes text.
 * @param {string} words @returns {(values: unknown[]) => unknown[]}
 */
export function exactParameters(words) {
  /** The positions of anonymous operands, and the names of the others. @type {Set<number | string>} */
  const operands = new Set();
  let count = 0;
  for (const { groups = {} } of words.includes('/') ? [] : words.matchAll(parameters)) {
    const key = groups.name ?? count++;
    if ((groups.before ?? groups.after) !== undefined) operands.add(key);
  }
  const exact = (/** @type {unknown} */ value, /** @type {number | string} */ key) => {
    if (typeof value !== 'number' || !Number.isInteger(value) || Math.abs(value) > 2 ** 63) return value;
    if (!Number.isSafeInteger(value))
      throw new RangeError(`The parameter ${value} may have been rounded. Pass a BigInt or text.`);
    return operands.has(key) ? BigInt(value) : value;
  };
  return (values) => {
    let position = 0;
    return values.flat().map((value) => {
      if (!isNamed(value)) return exact(value, position++);
      return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, exact(one, name)]));
    });
  };
}

/** Turns the BigInts of rows into numbers, unless that would round them. @param {Record<string, unknown>[]} rows */
export function narrow(rows, isExact = true) {
  for (const row of rows)
    for (const name in row) {
      const value = row[name];
      if (typeof value === 'bigint' && (!isExact || Number.isSafeInteger(Number(value)))) row[name] = Number(value);
    }
  return rows;
}

/** @param {unknown} value @returns {value is object} */
function isNamed(value) {
  return typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));
}
