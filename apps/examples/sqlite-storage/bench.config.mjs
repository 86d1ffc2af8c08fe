import { sqliteStorage } from 'quorate-storage-sqlite';

export default {
  systems: {
    files: { storage: 'file' },
    sqlite: { storage: ({ directory }) => sqliteStorage({ directory }) },
  },
  workloads: { put: 'put' },
};
