import { maintenanceId, maintenanceSource } from '../../machine/catalog/records.ts';
import type { Call } from '../call.ts';
import { restOf } from '../request/rest-of.ts';
import { HttpError } from '../http-error.ts';
import type { Route } from '../route.ts';
import { answerRegistration } from './agent-routes.ts';

const maxReasonLength = 4096;

/** The routes that take an instance, or this member's whole node, out of service by adding a critical check. */
export const maintenanceRoutes: readonly Route[] = [
  { method: 'PUT', path: '/v1/agent/maintenance', serve: (call) => setMaintenance(call, '') },
  { method: 'PUT', path: '/v1/agent/service/maintenance/', serve: (call) => setMaintenance(call, restOf(call, 'service ID')) },
];

function setMaintenance(call: Call, serviceId: string): void {
  const { machine, self } = call.member;
  const enable = call.query.get('enable') ?? '';
  const isEnabled = /^[t1]/iu.test(enable);
  const reason = isEnabled ? (call.query.get('reason') ?? '') : '';
  if (!/^(?:true|false|[tf10])$/iu.test(enable))
    throw new HttpError(400, 'Missing or invalid value for enable: use true or false.');
  if (reason.length > maxReasonLength) throw new HttpError(400, `reason must have at most ${maxReasonLength} characters.`);
  const check = {
    id: maintenanceId(serviceId),
    name: `${serviceId === '' ? 'Node' : 'Service'} Maintenance Mode`,
    notes: reason || 'In maintenance; no reason was given.',
    serviceId,
    status: 'critical',
    source: maintenanceSource,
    deregisterAfterMs: 0,
  } as const;
  const unknownService = new HttpError(404, `Unknown service ID "${serviceId}": use the member at which it was registered.`);
  if (isEnabled)
    return call.submit({ op: 'registerCheck', node: self.name, check }, (reply) => {
      if (reply === 'unknown-service') throw unknownService;
      answerRegistration(call, reply, serviceId);
    });
  call.submit({ op: 'deregisterCheck', node: self.name, id: check.id }, () => {
    if (serviceId !== '' && !machine.state.catalog.service(self.name, serviceId)) throw unknownService;
    call.send();
  });
}
