// Which services run on which nodes. A service with instances runs on several.
import { type Service, type Status } from '../types';

/** A service on one node. Its role is `primary` or `replica`, and empty in a service without a primary. */
export interface Seat {
  service: Service;
  node: string;
  role: string;
}

/** The owner first. */
export function seatsOf({ instances }: Status, service: Service): Seat[] {
  const running = instances.filter(
    (one) => one.service === service.name && /^(primary|replica|started)$/.test(one.state),
  );
  const others = running.filter((one) => one.node !== service.owner).map(({ node, role }) => ({ service, node, role }));
  const role = running.find((one) => one.node === service.owner)?.role ?? '';
  return service.owner ? [{ service, node: service.owner, role }, ...others] : others;
}

export const allSeats = (status: Status) => status.services.flatMap((one) => seatsOf(status, one));
