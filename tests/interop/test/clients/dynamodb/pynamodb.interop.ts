import { describePython } from './python-on-tables.ts';

describePython('pynamodb', {
  models: 'creates the table of a model, and saves, updates and deletes items',
  versions: 'refuses a save from an old version',
  indexes: 'queries and counts a global and a local index',
  transactions: 'runs transactions, and gets the reasons of a cancellation',
  failover: 'writes batches into a table that splits, and pages through it after a leader is killed',
});
