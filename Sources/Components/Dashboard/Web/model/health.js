/** @file Judges objects by their status. A health has a `label` and a `level`: good, busy, bad or idle. */

import { forRouteKinds, gatewayGroup } from '../api/kinds.js';

const [good, busy, bad, idle] = ['good', 'busy', 'bad', 'idle'].map((level) => (label) => ({ level, label }));

const textsOf = (object) =>
  Object.fromEntries(Object.entries(object ?? {}).filter(([, value]) => typeof value === 'string'));

/** Returns the conditions of an object. A custom resource may have anything in that field, so only texts count. */
export const conditionsOf = ({ status }) =>
  (Array.isArray(status?.conditions) ? status.conditions.map(textsOf).filter(({ type }) => type) : []);

const condition = (object, type) => conditionsOf(object).find((candidate) => candidate.type === type);
const holds = (object, type) => condition(object, type)?.status === 'True';

/** Judges a container by its entry in the status of its pod. */
export function containerHealth({ state: { waiting, terminated, running } = {}, ready } = {}) {
  if (running) return ready ? good('Running') : busy('Not ready');
  if (terminated) return terminated.exitCode ? bad(terminated.reason ?? 'Error') : idle('Completed');
  const reason = waiting?.reason ?? 'Waiting';
  return ['ContainerCreating', 'PodInitializing', 'Waiting'].includes(reason) ? busy(reason) : bad(reason);
}

function podHealth(pod) {
  const { phase = 'Pending', reason, initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  if (phase === 'Succeeded') return idle('Completed');
  const containers = [...initContainerStatuses, ...containerStatuses].map(containerHealth);
  const failure = containers.find(({ level }) => level === 'bad');
  if (phase === 'Failed') return bad(reason ?? failure?.label ?? phase);
  if (failure) return failure;
  if (condition(pod, 'PodScheduled')?.reason === 'Unschedulable') return bad('Unschedulable');
  if (holds(pod, 'Ready')) return good('Running');
  return phase === 'Running' ? busy('Not ready') : containers.find(({ level }) => level === 'busy') ?? busy(phase);
}

/** Returns how many pods a workload wants, and how many are ready and up to date. */
export function replicasOf({ spec, status = {} }) {
  const wanted = status.desiredNumberScheduled ?? spec.replicas ?? 0;
  const ready = status.numberReady ?? status.readyReplicas ?? 0;
  return { wanted, ready, updated: status.updatedNumberScheduled ?? status.updatedReplicas };
}

function workloadHealth(workload) {
  const { wanted, ready, updated = wanted } = replicasOf(workload);
  if (condition(workload, 'Progressing')?.status === 'False') return bad('Stalled');
  if (holds(workload, 'ReplicaFailure')) return bad('Pods refused');
  if (!wanted) return idle('No pods wanted');
  if (!ready) return bad('Unavailable');
  if (workload.spec.paused) return idle('Paused');
  const strategy = workload.spec.updateStrategy;
  const isHeld = strategy?.type === 'OnDelete' || strategy?.rollingUpdate?.partition > 0;
  if ((updated < wanted && !isHeld) || workload.status.replicas > wanted) return busy('Updating');
  return ready < wanted ? busy('Partly ready') : good('Ready');
}

function phaseHealth({ status: { phase = 'Pending' } = {} }) {
  return ({ Bound: good, Active: good, Available: good, Released: idle, Pending: busy }[phase] ?? bad)(phase);
}

/** Judges a Gateway or a route by the first of its conditions that should hold and does not. */
function acceptance(conditions, types, label) {
  const relevant = conditions.filter(({ type }) => types.includes(type));
  const failure = relevant.find(({ status }) => status !== 'True');
  if (failure) return (failure.status === 'False' ? bad : busy)(failure.reason ?? `Not ${failure.type.toLowerCase()}`);
  return relevant.length ? good(label) : busy('Pending');
}

const routeHealth = ({ status }) => acceptance(
  (status?.parents ?? []).flatMap((parent) => conditionsOf({ status: parent })), ['Accepted', 'ResolvedRefs'],
  'Accepted');

function autoscalerHealth(autoscaler) {
  const [able, active] = ['AbleToScale', 'ScalingActive'].map((type) => condition(autoscaler, type));
  if (able?.status === 'False') return bad('Cannot scale');
  if (active?.status === 'False') return active.reason === 'ScalingDisabled' ? idle('Off') : bad('No metrics');
  return active ? good('Active') : busy('Pending');
}

const judges = {
  ...forRouteKinds(routeHealth),
  [`gateways.${gatewayGroup}`]: (it) => acceptance(conditionsOf(it), ['Accepted', 'Programmed'], 'Programmed'),
  [`gatewayclasses.${gatewayGroup}`]: (it) => acceptance(conditionsOf(it), ['Accepted'], 'Accepted'),
  'horizontalpodautoscalers.autoscaling': autoscalerHealth,
  pods: podHealth,
  'deployments.apps': workloadHealth,
  'statefulsets.apps': workloadHealth,
  'daemonsets.apps': workloadHealth,
  'replicasets.apps': workloadHealth,
  'jobs.batch'(job) {
    if (holds(job, 'Failed')) return bad('Failed');
    if (holds(job, 'Complete')) return idle('Completed');
    return job.spec.suspend ? idle('Suspended') : good('Running');
  },
  'cronjobs.batch': ({ spec }) => (spec.suspend ? idle('Suspended') : good('Scheduled')),
  nodes(node) {
    if (!holds(node, 'Ready')) return bad('Not ready');
    const pressure = ['MemoryPressure', 'DiskPressure', 'PIDPressure'].find((type) => holds(node, type));
    if (pressure) return bad(pressure);
    return node.spec?.unschedulable ? idle('Cordoned') : good('Ready');
  },
  services: ({ spec, status }) =>
    (spec.type === 'LoadBalancer' && !status?.loadBalancer?.ingress ? busy('No address') : good('Active')),
  'ingresses.networking.k8s.io': () => good('Active'),
  persistentvolumeclaims: phaseHealth,
  persistentvolumes: phaseHealth,
  namespaces: phaseHealth,
};

function conditionHealth(object) {
  const found = condition(object, 'Ready') ?? condition(object, 'Available');
  if (!found) return null;
  return found.status === 'True' ? good(found.type) : bad(`Not ${found.type.toLowerCase()}`);
}

const verdicts = new WeakMap();

/** Returns the health of an object, or null if its kind has none. */
export function healthOf(kind, object) {
  if (object.metadata.deletionTimestamp) return busy('Terminating');
  if (!verdicts.has(object)) verdicts.set(object, (judges[kind.id] ?? conditionHealth)(object));
  return verdicts.get(object);
}

export const isUnwell = (health) => health?.level === 'bad' || health?.level === 'busy';

/** Tells whether objects of a kind can be broken without their status showing it, so that only `why` can tell. */
export const hidesProblems = (kind) => ['services', 'ingresses.networking.k8s.io'].includes(kind.id);

/** Returns the health of an object together with the `cause` that a diagnosis has found for it. */
export function diagnosedHealth(kind, object, diagnosis) {
  const health = healthOf(kind, object);
  const cause = (isUnwell(health) || hidesProblems(kind)) && diagnosis?.about(kind, object);
  return cause ? { ...(isUnwell(health) ? health : bad('Failing')), cause } : health;
}

/** Returns a text that changes whenever a diagnosis of the objects may change, and is empty if none is needed. */
export function symptomsOf(kind, objects) {
  const suspects = objects.filter((object) => hidesProblems(kind) || isUnwell(healthOf(kind, object)));
  return suspects.slice(0, 200).map(({ metadata }) => `${metadata.uid}@${metadata.resourceVersion}`).join();
}
