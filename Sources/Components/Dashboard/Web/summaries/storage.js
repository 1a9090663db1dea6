/** @file The summaries of volumes and devices. `object/summary.js` describes the format. */

import { kinds } from '../api/kinds.js';
import { nodeTerms, pairs, phrase, selection } from '../model/phrases.js';
import { refersTo, storageClassOf } from '../model/relations.js';
import { code, lines } from '../widgets/fields.js';
import { objectLink } from '../widgets/parts.js';

const nodeLink = ({ spec }) => objectLink(kinds.nodes, { name: spec.nodeName });
const expressions = (selectors) => selectors?.map(({ cel }) => code(cel?.expression));

function volumeSource({ spec: { csi, nfs, local, hostPath, iscsi } }) {
  if (csi) return `${csi.volumeHandle} of ${csi.driver}`;
  return nfs ? `NFS ${nfs.server}:${nfs.path}` : (local ?? hostPath)?.path ?? (iscsi && `iSCSI ${iscsi.iqn}`);
}

const deviceRequests = (rows) => ({
  title: 'Requests',
  rows: (object) => rows(object)?.requests?.flatMap(({ name, exactly, firstAvailable, ...rest }) =>
    firstAvailable?.map((choice) => ({ ...choice, name: `${name}/${choice.name}` })) ?? { name, ...rest, ...exactly }),
  columns: {
    Name: 'name', Class: 'deviceClassName', Number: ({ count }) => count ?? 'all',
    'Only if': ({ selectors }) => expressions(selectors),
  },
});

export const storage = {
  persistentvolumeclaims: {
    facts: {
      Requested: 'spec.resources.requests.storage', Access: 'spec.accessModes', Mode: 'spec.volumeMode',
      'Filled from': ({ spec: { dataSource } }) => phrase(dataSource?.kind, dataSource?.name),
    },
    members: ({ metadata }) => ({
      kind: kinds.pods, query: { namespace: metadata.namespace },
      test: (pod) => refersTo(kinds.pods, pod, kinds.persistentvolumeclaims, metadata),
    }),
  },
  persistentvolumes: {
    facts: {
      Source: volumeSource, Nodes: ({ spec }) => nodeTerms(spec.nodeAffinity?.required), Access: 'spec.accessModes',
      Mode: 'spec.volumeMode', 'Mount options': 'spec.mountOptions',
    },
  },
  'storageclasses.storage.k8s.io': {
    facts: {
      Provisioner: 'provisioner',
      Default: ({ metadata }) => metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true',
      Binding: 'volumeBindingMode', Reclaim: 'reclaimPolicy',
      'Volumes can grow': ({ allowVolumeExpansion = false }) => allowVolumeExpansion,
      Parameters: 'parameters', 'Mount options': 'mountOptions',
    },
    members: ({ metadata }) => ({
      kind: kinds.persistentvolumeclaims, query: {}, test: (claim) => storageClassOf(claim) === metadata.name,
    }),
  },
  'volumeattributesclasses.storage.k8s.io': { facts: { Driver: 'driverName', Parameters: 'parameters' } },
  'volumeattachments.storage.k8s.io': {
    facts: {
      Volume: ({ spec }) => objectLink(kinds.persistentvolumes, { name: spec.source.persistentVolumeName }),
      Node: nodeLink, Driver: 'spec.attacher', Attached: 'status.attached',
      Error: ({ status }) => (status?.attachError ?? status?.detachError)?.message,
    },
  },
  'csidrivers.storage.k8s.io': {
    facts: {
      Modes: 'spec.volumeLifecycleModes', Attaches: 'spec.attachRequired', 'Learns of pods': 'spec.podInfoOnMount',
      'Reports capacity': 'spec.storageCapacity', 'fsGroup policy': 'spec.fsGroupPolicy',
    },
  },
  'csinodes.storage.k8s.io': {
    tables: [{
      title: 'Drivers', rows: 'spec.drivers', otherwise: () => 'No driver has registered on this node.',
      columns: { Name: 'name', 'Node ID': 'nodeID', 'Most volumes': 'allocatable.count', Topology: 'topologyKeys' },
    }],
  },
  'csistoragecapacities.storage.k8s.io': {
    facts: {
      Class: ({ storageClassName: name }) => objectLink(kinds.storageclasses, { name }), Capacity: 'capacity',
      'Largest volume': 'maximumVolumeSize', For: ({ nodeTopology }) => selection('nodes', nodeTopology),
    },
  },
  'deviceclasses.resource.k8s.io': {
    facts: {
      Devices: ({ spec }) => expressions(spec.selectors) ?? 'all', 'Extended resource': 'spec.extendedResourceName',
    },
  },
  'resourceclaims.resource.k8s.io': {
    facts: { 'Reserved for': ({ status }) => status?.reservedFor?.map(({ resource, name }) => `${resource}/${name}`) },
    tables: [deviceRequests(({ spec }) => spec.devices), {
      title: 'Devices', rows: 'status.allocation.devices.results', otherwise: () => 'None are allocated.',
      columns: { Request: 'request', Driver: 'driver', Pool: 'pool', Device: 'device' },
    }],
  },
  'resourceclaimtemplates.resource.k8s.io': { tables: [deviceRequests(({ spec }) => spec.spec.devices)] },
  'resourceslices.resource.k8s.io': {
    facts: { Driver: 'spec.driver', Pool: 'spec.pool.name', Node: nodeLink },
    tables: [{
      title: 'Devices', rows: 'spec.devices',
      columns: {
        Name: 'name',
        Attributes: ({ attributes }) => lines(pairs(attributes).map(([key, it]) => `${key}=${Object.values(it)}`)),
        Capacity: ({ capacity }) => lines(pairs(capacity).map(([key, { value }]) => `${key} ${value}`)),
      },
    }],
  },
  'devicetaintrules.resource.k8s.io': { facts: { Devices: 'spec.deviceSelector', Taint: 'spec.taint' } },
  'storageversionmigrations.storagemigration.k8s.io': { facts: { Resource: 'spec.resource' } },
};
