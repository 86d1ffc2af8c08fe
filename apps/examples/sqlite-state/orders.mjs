/** @import { Definition } from 'quorate-state-sqlite' */

/** @satisfies {Definition} */
export const orders = {
  name: 'orders',
  migrations: [
    (sql) => sql.run('CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY, item TEXT NOT NULL, placed INTEGER)'),
  ],
  commands: {
    /** @param {{ item: string }} order @returns {{ id: number } | undefined} */
    place: (sql, order, stamp) =>
      sql.get('INSERT INTO orders (item, placed) VALUES (?, ?) RETURNING id', order.item, stamp.wallMs),
  },
  queries: {
    /** @param {{ limit: number }} page @returns {{ id: number, item: string }[]} */
    newest: (sql, page) => sql.all('SELECT id, item FROM orders ORDER BY id DESC LIMIT ?', page.limit),
  },
};
