// The pages that are loaded when one of them is opened, so that the first page stays small.
export { NodeOrder } from '../forms/order';
export { Account, Audit, Users } from './access';
export { Activity, ServiceHistory } from './activity';
export { Certificate } from './certificate';
export { Quorum, Resources, Settings } from './configuration';
export { Drills } from './drills';
export { HealthChecks } from './health-checks';
export { Versions } from './history';
export { LatestFault } from './incident';
export { Logs } from './logs';
export { Management } from './management';
export { Margins } from './margins';
export { AwayFromPreferred } from './preferred';
export { Review } from './review';
export { Source } from './source';
export { Start } from './start';
export { Topology } from './topology';
export { OpenWalkProgress } from './walk';
