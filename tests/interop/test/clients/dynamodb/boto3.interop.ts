import { describePython } from './python-on-tables.ts';

describePython('boto3', {
  tables: 'creates, changes, lists and deletes tables, with waiters',
  values: 'stores values of every type, and items of up to 400 KiB',
  conditions: 'updates and deletes under conditions from the builder',
  transactions: 'runs a transaction over two tables, and gets the reasons of a cancellation',
  pages: 'gets pages of 1 MiB',
  expiry: 'sees an item expire, also in an index',
  failover: 'writes batches into a table that splits, and pages through it after a leader is killed',
});
