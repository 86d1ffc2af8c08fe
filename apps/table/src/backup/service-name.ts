/** The name of the service, which its backups record. */
export const serviceName = 'quorate-table';
