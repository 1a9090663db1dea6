// Made by protoc-gen-martlet from Protos/. Do not edit.
#include "CMessages.h"
#include "cloud/v1.pb-c.h"
#include "google/types.pb-c.h"
#include "containerd/bootstrap.pb-c.h"
#include "containerd/cgroups_v1.pb-c.h"
#include "containerd/cgroups_v2.pb-c.h"
#include "containerd/types.pb-c.h"
#include "containerd/events.pb-c.h"
#include "containerd/events_service.pb-c.h"
#include "containerd/events_ttrpc.pb-c.h"
#include "containerd/runc.pb-c.h"
#include "containerd/runtimeoptions.pb-c.h"
#include "containerd/sandbox.pb-c.h"
#include "containerd/types/task.pb-c.h"
#include "containerd/task/v2.pb-c.h"
#include "containerd/task/v3.pb-c.h"
#include "cri/runtime/v1.pb-c.h"
#include "csi/v1.pb-c.h"
#include "etcd/auth.pb-c.h"
#include "etcd/mvcc.pb-c.h"
#include "etcd/server.pb-c.h"
#include "etcd/election.pb-c.h"
#include "etcd/lock.pb-c.h"
#include "google/status.pb-c.h"
#include "grpc/health.pb-c.h"
#include "kms/v2.pb-c.h"
#include "kubelet/deviceplugin.pb-c.h"
#include "kubelet/dra.pb-c.h"
#include "kubelet/drahealth.pb-c.h"
#include "kubelet/pluginregistration.pb-c.h"
#include "kubelet/podresources.pb-c.h"
#include "kubelet/pods.pb-c.h"
#include "store/peer.pb-c.h"
#include "ttrpc/ttrpc.pb-c.h"

static const martlet_message messages[597];

static const martlet_field f1[] = {  // martlet.cloud.v1.GetProviderInfoResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "instances"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "routes"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "load_balancers"},
};
static const uint16_t o1[] = {0, 1, 2, 3};

static const martlet_field f2[] = {  // martlet.cloud.v1.NodeAddress
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "address"},
};
static const uint16_t o2[] = {0, 1};

static const martlet_field f3[] = {  // martlet.cloud.v1.Node
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "provider_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "addresses", .flags = MARTLET_REPEATED, .message = &messages[2]},
};
static const uint16_t o3[] = {0, 1, 2};

static const martlet_field f4[] = {  // martlet.cloud.v1.GetInstanceRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "node", .message = &messages[3]},
};
static const uint16_t o4[] = {0};

static const martlet_field f5[] = {  // martlet.cloud.v1.GetInstanceResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "state"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "provider_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "addresses", .flags = MARTLET_REPEATED, .message = &messages[2]},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "instance_type"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "zone"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "region"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
};
static const uint16_t o5[] = {0, 1, 2, 3, 4, 5, 6};

static const martlet_field f6[] = {  // martlet.cloud.v1.Route
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "destination_cidr"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "target", .message = &messages[3]},
};
static const uint16_t o6[] = {0, 1};

static const martlet_field f7[] = {  // martlet.cloud.v1.ListRoutesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "cluster_name"},
};
static const uint16_t o7[] = {0};

static const martlet_field f8[] = {  // martlet.cloud.v1.ListRoutesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "routes", .flags = MARTLET_REPEATED, .message = &messages[6]},
};
static const uint16_t o8[] = {0};

static const martlet_field f9[] = {  // martlet.cloud.v1.CreateRouteRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "cluster_name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "route", .message = &messages[6]},
};
static const uint16_t o9[] = {0, 1};

static const martlet_field f11[] = {  // martlet.cloud.v1.DeleteRouteRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "cluster_name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "route", .message = &messages[6]},
};
static const uint16_t o11[] = {0, 1};

static const martlet_field f13[] = {  // martlet.cloud.v1.Port
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "protocol"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT32, .name = "port"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT32, .name = "node_port"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "app_protocol"},
};
static const uint16_t o13[] = {0, 1, 2, 3, 4};

static const martlet_field f14[] = {  // martlet.cloud.v1.LoadBalancer
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "service_namespace"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "service_name"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "ports", .flags = MARTLET_REPEATED, .message = &messages[13]},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "load_balancer_ip"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "source_ranges", .flags = MARTLET_REPEATED},
    {.number = 8, .type = PROTOBUF_C_TYPE_STRING, .name = "ip_families", .flags = MARTLET_REPEATED},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "session_affinity"},
    {.number = 10, .type = PROTOBUF_C_TYPE_STRING, .name = "external_traffic_policy"},
    {.number = 11, .type = PROTOBUF_C_TYPE_INT32, .name = "health_check_node_port"},
    {.number = 12, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "ingress", .flags = MARTLET_REPEATED, .message = &messages[15]},
};
static const uint16_t o14[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11};

static const martlet_field f15[] = {  // martlet.cloud.v1.Ingress
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "ip"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "hostname"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "ip_mode"},
};
static const uint16_t o15[] = {0, 1, 2};

static const martlet_field f16[] = {  // martlet.cloud.v1.EnsureLoadBalancerRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "cluster_name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "load_balancer", .message = &messages[14]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "nodes", .flags = MARTLET_REPEATED, .message = &messages[3]},
};
static const uint16_t o16[] = {0, 1, 2};

static const martlet_field f17[] = {  // martlet.cloud.v1.EnsureLoadBalancerResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "ingress", .flags = MARTLET_REPEATED, .message = &messages[15]},
};
static const uint16_t o17[] = {0};

static const martlet_field f18[] = {  // martlet.cloud.v1.DeleteLoadBalancerRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "cluster_name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o18[] = {0, 1};

static const martlet_field f20[] = {  // google.protobuf.Any
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "type_url"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "value"},
};
static const uint16_t o20[] = {0, 1};

static const martlet_field f21[] = {  // google.protobuf.Timestamp
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "seconds"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT32, .name = "nanos"},
};
static const uint16_t o21[] = {0, 1};

static const martlet_field f23[] = {  // google.protobuf.BoolValue
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "value"},
};
static const uint16_t o23[] = {0};

static const martlet_field f24[] = {  // containerd.runtime.bootstrap.v1.BootstrapParams
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "instance_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "namespace"},
    {.number = 3, .type = PROTOBUF_C_TYPE_ENUM, .name = "log_level"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "containerd_version"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "containerd_ttrpc_address"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "containerd_grpc_address"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "containerd_binary"},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "extensions", .flags = MARTLET_REPEATED, .message = &messages[26]},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "socket_dir", .flags = MARTLET_POINTER},
};
static const uint16_t o24[] = {0, 1, 2, 3, 4, 5, 6, 7, 8};

static const martlet_field f25[] = {  // containerd.runtime.bootstrap.v1.BootstrapResult
    {.number = 1, .type = PROTOBUF_C_TYPE_INT32, .name = "version"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "address"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "protocol"},
    {.number = 4, .type = PROTOBUF_C_TYPE_ENUM, .name = "capabilities", .flags = MARTLET_REPEATED},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "metadata", .flags = MARTLET_MAP},
};
static const uint16_t o25[] = {0, 1, 2, 3, 4};

static const martlet_field f26[] = {  // containerd.runtime.bootstrap.v1.Extension
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "value", .message = &messages[20]},
};
static const uint16_t o26[] = {0};

static const martlet_field f27[] = {  // io.containerd.cgroups.v1.CPUStat
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage", .message = &messages[28]},
};
static const uint16_t o27[] = {0};

static const martlet_field f28[] = {  // io.containerd.cgroups.v1.CPUUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "total"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "kernel"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "user"},
};
static const uint16_t o28[] = {0, 1, 2};

static const martlet_field f29[] = {  // io.containerd.cgroups.v1.MemoryEntry
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "limit"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "usage"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "max"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "failcnt"},
};
static const uint16_t o29[] = {0, 1, 2, 3};

static const martlet_field f30[] = {  // io.containerd.cgroups.v1.MemoryStat
    {.number = 16, .type = PROTOBUF_C_TYPE_UINT64, .name = "hierarchical_memory_limit"},
    {.number = 19, .type = PROTOBUF_C_TYPE_UINT64, .name = "total_rss"},
    {.number = 26, .type = PROTOBUF_C_TYPE_UINT64, .name = "total_pg_fault"},
    {.number = 27, .type = PROTOBUF_C_TYPE_UINT64, .name = "total_pg_maj_fault"},
    {.number = 30, .type = PROTOBUF_C_TYPE_UINT64, .name = "total_inactive_file"},
    {.number = 33, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage", .message = &messages[29]},
};
static const uint16_t o30[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f31[] = {  // io.containerd.cgroups.v1.Metrics
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pids", .message = &messages[32]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cpu", .message = &messages[27]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "memory", .message = &messages[30]},
};
static const uint16_t o31[] = {0, 1, 2};

static const martlet_field f32[] = {  // io.containerd.cgroups.v1.PidsStat
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "current"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "limit"},
};
static const uint16_t o32[] = {0, 1};

static const martlet_field f33[] = {  // io.containerd.cgroups.v2.CPUStat
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "usage_usec"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "user_usec"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "system_usec"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "nr_periods"},
    {.number = 5, .type = PROTOBUF_C_TYPE_UINT64, .name = "nr_throttled"},
    {.number = 6, .type = PROTOBUF_C_TYPE_UINT64, .name = "throttled_usec"},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "psi", .message = &messages[42]},
    {.number = 8, .type = PROTOBUF_C_TYPE_UINT64, .name = "nr_bursts"},
    {.number = 9, .type = PROTOBUF_C_TYPE_UINT64, .name = "burst_usec"},
};
static const uint16_t o33[] = {0, 1, 2, 3, 4, 5, 6, 7, 8};

static const martlet_field f34[] = {  // io.containerd.cgroups.v2.HugeTlbStat
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "current"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "max"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "pagesize"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "failcnt"},
};
static const uint16_t o34[] = {0, 1, 2, 3};

static const martlet_field f35[] = {  // io.containerd.cgroups.v2.IOEntry
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "major"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "minor"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "rbytes"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "wbytes"},
    {.number = 5, .type = PROTOBUF_C_TYPE_UINT64, .name = "rios"},
    {.number = 6, .type = PROTOBUF_C_TYPE_UINT64, .name = "wios"},
};
static const uint16_t o35[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f36[] = {  // io.containerd.cgroups.v2.IOStat
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage", .flags = MARTLET_REPEATED, .message = &messages[35]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "psi", .message = &messages[42]},
};
static const uint16_t o36[] = {0, 1};

static const martlet_field f37[] = {  // io.containerd.cgroups.v2.MemoryEvents
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "low"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "high"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "max"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "oom"},
    {.number = 5, .type = PROTOBUF_C_TYPE_UINT64, .name = "oom_kill"},
    {.number = 6, .type = PROTOBUF_C_TYPE_UINT64, .name = "oom_group_kill"},
};
static const uint16_t o37[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f38[] = {  // io.containerd.cgroups.v2.MemoryStat
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "anon"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "file"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "kernel_stack"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "slab"},
    {.number = 5, .type = PROTOBUF_C_TYPE_UINT64, .name = "sock"},
    {.number = 6, .type = PROTOBUF_C_TYPE_UINT64, .name = "shmem"},
    {.number = 7, .type = PROTOBUF_C_TYPE_UINT64, .name = "file_mapped"},
    {.number = 8, .type = PROTOBUF_C_TYPE_UINT64, .name = "file_dirty"},
    {.number = 9, .type = PROTOBUF_C_TYPE_UINT64, .name = "file_writeback"},
    {.number = 10, .type = PROTOBUF_C_TYPE_UINT64, .name = "anon_thp"},
    {.number = 11, .type = PROTOBUF_C_TYPE_UINT64, .name = "inactive_anon"},
    {.number = 12, .type = PROTOBUF_C_TYPE_UINT64, .name = "active_anon"},
    {.number = 13, .type = PROTOBUF_C_TYPE_UINT64, .name = "inactive_file"},
    {.number = 14, .type = PROTOBUF_C_TYPE_UINT64, .name = "active_file"},
    {.number = 15, .type = PROTOBUF_C_TYPE_UINT64, .name = "unevictable"},
    {.number = 16, .type = PROTOBUF_C_TYPE_UINT64, .name = "slab_reclaimable"},
    {.number = 17, .type = PROTOBUF_C_TYPE_UINT64, .name = "slab_unreclaimable"},
    {.number = 18, .type = PROTOBUF_C_TYPE_UINT64, .name = "pgfault"},
    {.number = 19, .type = PROTOBUF_C_TYPE_UINT64, .name = "pgmajfault"},
    {.number = 20, .type = PROTOBUF_C_TYPE_UINT64, .name = "workingset_refault"},
    {.number = 21, .type = PROTOBUF_C_TYPE_UINT64, .name = "workingset_activate"},
    {.number = 22, .type = PROTOBUF_C_TYPE_UINT64, .name = "workingset_nodereclaim"},
    {.number = 23, .type = PROTOBUF_C_TYPE_UINT64, .name = "pgrefill"},
    {.number = 24, .type = PROTOBUF_C_TYPE_UINT64, .name = "pgscan"},
    {.number = 25, .type = PROTOBUF_C_TYPE_UINT64, .name = "pgsteal"},
    {.number = 26, .type = PROTOBUF_C_TYPE_UINT64, .name = "pgactivate"},
    {.number = 27, .type = PROTOBUF_C_TYPE_UINT64, .name = "pgdeactivate"},
    {.number = 28, .type = PROTOBUF_C_TYPE_UINT64, .name = "pglazyfree"},
    {.number = 29, .type = PROTOBUF_C_TYPE_UINT64, .name = "pglazyfreed"},
    {.number = 30, .type = PROTOBUF_C_TYPE_UINT64, .name = "thp_fault_alloc"},
    {.number = 31, .type = PROTOBUF_C_TYPE_UINT64, .name = "thp_collapse_alloc"},
    {.number = 32, .type = PROTOBUF_C_TYPE_UINT64, .name = "usage"},
    {.number = 33, .type = PROTOBUF_C_TYPE_UINT64, .name = "usage_limit"},
    {.number = 34, .type = PROTOBUF_C_TYPE_UINT64, .name = "swap_usage"},
    {.number = 35, .type = PROTOBUF_C_TYPE_UINT64, .name = "swap_limit"},
    {.number = 36, .type = PROTOBUF_C_TYPE_UINT64, .name = "max_usage"},
    {.number = 37, .type = PROTOBUF_C_TYPE_UINT64, .name = "swap_max_usage"},
    {.number = 38, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "psi", .message = &messages[42]},
};
static const uint16_t o38[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 37};

static const martlet_field f39[] = {  // io.containerd.cgroups.v2.Metrics
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pids", .message = &messages[43]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cpu", .message = &messages[33]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "memory", .message = &messages[38]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rdma", .message = &messages[45]},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "io", .message = &messages[36]},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "hugetlb", .flags = MARTLET_REPEATED, .message = &messages[34]},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "memory_events", .message = &messages[37]},
    {.number = 9, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "network", .flags = MARTLET_REPEATED, .message = &messages[40]},
};
static const uint16_t o39[] = {0, 1, 2, 3, 4, 5, 6, 7};

static const martlet_field f40[] = {  // io.containerd.cgroups.v2.NetworkStat
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "rx_bytes"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "rx_packets"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "rx_errors"},
    {.number = 5, .type = PROTOBUF_C_TYPE_UINT64, .name = "rx_dropped"},
    {.number = 6, .type = PROTOBUF_C_TYPE_UINT64, .name = "tx_bytes"},
    {.number = 7, .type = PROTOBUF_C_TYPE_UINT64, .name = "tx_packets"},
    {.number = 8, .type = PROTOBUF_C_TYPE_UINT64, .name = "tx_errors"},
    {.number = 9, .type = PROTOBUF_C_TYPE_UINT64, .name = "tx_dropped"},
};
static const uint16_t o40[] = {0, 1, 2, 3, 4, 5, 6, 7, 8};

static const martlet_field f41[] = {  // io.containerd.cgroups.v2.PSIData
    {.number = 1, .type = PROTOBUF_C_TYPE_DOUBLE, .name = "avg10"},
    {.number = 2, .type = PROTOBUF_C_TYPE_DOUBLE, .name = "avg60"},
    {.number = 3, .type = PROTOBUF_C_TYPE_DOUBLE, .name = "avg300"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "total"},
};
static const uint16_t o41[] = {0, 1, 2, 3};

static const martlet_field f42[] = {  // io.containerd.cgroups.v2.PSIStats
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "some", .message = &messages[41]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "full", .message = &messages[41]},
};
static const uint16_t o42[] = {0, 1};

static const martlet_field f43[] = {  // io.containerd.cgroups.v2.PidsStat
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "current"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "limit"},
};
static const uint16_t o43[] = {0, 1};

static const martlet_field f44[] = {  // io.containerd.cgroups.v2.RdmaEntry
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "device"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "hca_handles"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "hca_objects"},
};
static const uint16_t o44[] = {0, 1, 2};

static const martlet_field f45[] = {  // io.containerd.cgroups.v2.RdmaStat
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "current", .flags = MARTLET_REPEATED, .message = &messages[44]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "limit", .flags = MARTLET_REPEATED, .message = &messages[44]},
};
static const uint16_t o45[] = {0, 1};

static const martlet_field f46[] = {  // containerd.types.ActivationInfo
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "active", .flags = MARTLET_REPEATED, .message = &messages[47]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "system", .flags = MARTLET_REPEATED, .message = &messages[51]},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
};
static const uint16_t o46[] = {0, 1, 2, 3};

static const martlet_field f47[] = {  // containerd.types.ActiveMount
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "mount", .message = &messages[51]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "mounted_at", .message = &messages[21]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "mount_point"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "data", .flags = MARTLET_MAP},
};
static const uint16_t o47[] = {0, 1, 2, 3};

static const martlet_field f48[] = {  // containerd.types.Descriptor
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "media_type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "digest"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "size"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o48[] = {0, 1, 2, 3};

static const martlet_field f49[] = {  // containerd.types.Envelope
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "timestamp", .message = &messages[21]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "namespace"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "topic"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "event", .message = &messages[20]},
};
static const uint16_t o49[] = {0, 1, 2, 3};

static const martlet_field f50[] = {  // containerd.types.Metric
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "timestamp", .message = &messages[21]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "data", .message = &messages[20]},
};
static const uint16_t o50[] = {0, 1, 2};

static const martlet_field f51[] = {  // containerd.types.Mount
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "source"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "target"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "options", .flags = MARTLET_REPEATED},
};
static const uint16_t o51[] = {0, 1, 2, 3};

static const martlet_field f52[] = {  // containerd.types.Platform
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "os"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "architecture"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "variant"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "os_version"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "os_features", .flags = MARTLET_REPEATED},
};
static const uint16_t o52[] = {0, 1, 2, 3, 4};

static const martlet_field f53[] = {  // containerd.types.RuntimeInfo
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "version", .message = &messages[55]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "features", .message = &messages[20]},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o53[] = {0, 1, 2, 3, 4};

static const martlet_field f54[] = {  // containerd.types.RuntimeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "runtime_path"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
};
static const uint16_t o54[] = {0, 1};

static const martlet_field f55[] = {  // containerd.types.RuntimeVersion
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "revision"},
};
static const uint16_t o55[] = {0, 1};

static const martlet_field f56[] = {  // containerd.types.Sandbox
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "runtime", .message = &messages[57]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "spec", .message = &messages[20]},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "created_at", .message = &messages[21]},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "updated_at", .message = &messages[21]},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "extensions", .flags = MARTLET_MAP, .message = &messages[20]},
    {.number = 10, .type = PROTOBUF_C_TYPE_STRING, .name = "sandboxer"},
};
static const uint16_t o56[] = {0, 1, 2, 3, 4, 5, 6, 7};

static const martlet_field f57[] = {  // containerd.types.Sandbox.Runtime
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
};
static const uint16_t o57[] = {0, 1};

static const martlet_field f58[] = {  // containerd.events.ContainerCreate
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "image"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "runtime", .message = &messages[59]},
};
static const uint16_t o58[] = {0, 1, 2};

static const martlet_field f59[] = {  // containerd.events.ContainerCreate.Runtime
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
};
static const uint16_t o59[] = {0, 1};

static const martlet_field f60[] = {  // containerd.events.ContainerDelete
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o60[] = {0};

static const martlet_field f61[] = {  // containerd.events.ContainerUpdate
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "image"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "snapshot_key"},
};
static const uint16_t o61[] = {0, 1, 2, 3};

static const martlet_field f62[] = {  // containerd.events.ContentCreate
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "digest"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "size"},
};
static const uint16_t o62[] = {0, 1};

static const martlet_field f63[] = {  // containerd.events.ContentDelete
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "digest"},
};
static const uint16_t o63[] = {0};

static const martlet_field f64[] = {  // containerd.events.NamespaceCreate
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
};
static const uint16_t o64[] = {0, 1};

static const martlet_field f65[] = {  // containerd.events.NamespaceDelete
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o65[] = {0};

static const martlet_field f66[] = {  // containerd.events.NamespaceUpdate
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
};
static const uint16_t o66[] = {0, 1};

static const martlet_field f67[] = {  // containerd.events.SandboxCreate
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
};
static const uint16_t o67[] = {0};

static const martlet_field f68[] = {  // containerd.events.SandboxExit
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
};
static const uint16_t o68[] = {0, 1, 2};

static const martlet_field f69[] = {  // containerd.events.SandboxStart
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
};
static const uint16_t o69[] = {0};

static const martlet_field f70[] = {  // containerd.events.SnapshotCommit
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "snapshotter"},
};
static const uint16_t o70[] = {0, 1, 2};

static const martlet_field f71[] = {  // containerd.events.SnapshotPrepare
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "parent"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "snapshotter"},
};
static const uint16_t o71[] = {0, 1, 2};

static const martlet_field f72[] = {  // containerd.events.SnapshotRemove
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "key"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "snapshotter"},
};
static const uint16_t o72[] = {0, 1};

static const martlet_field f73[] = {  // containerd.events.TaskCheckpointed
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "checkpoint"},
};
static const uint16_t o73[] = {0, 1};

static const martlet_field f74[] = {  // containerd.events.TaskCreate
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "bundle"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rootfs", .flags = MARTLET_REPEATED, .message = &messages[51]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "io", .message = &messages[79]},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "checkpoint"},
    {.number = 6, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
};
static const uint16_t o74[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f75[] = {  // containerd.events.TaskDelete
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o75[] = {0, 1, 2, 3, 4};

static const martlet_field f76[] = {  // containerd.events.TaskExecAdded
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o76[] = {0, 1};

static const martlet_field f77[] = {  // containerd.events.TaskExecStarted
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
};
static const uint16_t o77[] = {0, 1, 2};

static const martlet_field f78[] = {  // containerd.events.TaskExit
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
};
static const uint16_t o78[] = {0, 1, 2, 3, 4};

static const martlet_field f79[] = {  // containerd.events.TaskIO
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "stdin"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "stdout"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "stderr"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
};
static const uint16_t o79[] = {0, 1, 2, 3};

static const martlet_field f80[] = {  // containerd.events.TaskOOM
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
};
static const uint16_t o80[] = {0};

static const martlet_field f81[] = {  // containerd.events.TaskPaused
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
};
static const uint16_t o81[] = {0};

static const martlet_field f82[] = {  // containerd.events.TaskResumed
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
};
static const uint16_t o82[] = {0};

static const martlet_field f83[] = {  // containerd.events.TaskStart
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
};
static const uint16_t o83[] = {0, 1};

static const martlet_field f84[] = {  // containerd.services.events.v1.ForwardRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "envelope", .message = &messages[49]},
};
static const uint16_t o84[] = {0};

static const martlet_field f85[] = {  // containerd.services.events.v1.PublishRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "topic"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "event", .message = &messages[20]},
};
static const uint16_t o85[] = {0, 1};

static const martlet_field f86[] = {  // containerd.services.events.v1.SubscribeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "filters", .flags = MARTLET_REPEATED},
};
static const uint16_t o86[] = {0};

static const martlet_field f87[] = {  // containerd.services.events.ttrpc.v1.ForwardRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "envelope", .message = &messages[49]},
};
static const uint16_t o87[] = {0};

static const martlet_field f88[] = {  // containerd.runc.v1.CheckpointOptions
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "exit"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "open_tcp"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "external_unix_sockets"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
    {.number = 5, .type = PROTOBUF_C_TYPE_BOOL, .name = "file_locks"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "empty_namespaces", .flags = MARTLET_REPEATED},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "cgroups_mode"},
    {.number = 8, .type = PROTOBUF_C_TYPE_STRING, .name = "image_path"},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "work_path"},
};
static const uint16_t o88[] = {0, 1, 2, 3, 4, 5, 6, 7, 8};

static const martlet_field f89[] = {  // containerd.runc.v1.Options
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "no_pivot_root"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "no_new_keyring"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "shim_cgroup"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT32, .name = "io_uid"},
    {.number = 5, .type = PROTOBUF_C_TYPE_UINT32, .name = "io_gid"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "binary_name"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "root"},
    {.number = 9, .type = PROTOBUF_C_TYPE_BOOL, .name = "systemd_cgroup"},
    {.number = 10, .type = PROTOBUF_C_TYPE_STRING, .name = "criu_image_path"},
    {.number = 11, .type = PROTOBUF_C_TYPE_STRING, .name = "criu_work_path"},
    {.number = 12, .type = PROTOBUF_C_TYPE_STRING, .name = "task_api_address"},
    {.number = 13, .type = PROTOBUF_C_TYPE_UINT32, .name = "task_api_version"},
};
static const uint16_t o89[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11};

static const martlet_field f90[] = {  // containerd.runc.v1.ProcessDetails
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o90[] = {0};

static const martlet_field f91[] = {  // runtimeoptions.v1.Options
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "type_url"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "config_path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "config_body"},
};
static const uint16_t o91[] = {0, 1, 2};

static const martlet_field f92[] = {  // containerd.runtime.sandbox.v1.CreateSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "bundle_path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rootfs", .flags = MARTLET_REPEATED, .message = &messages[51]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "netns_path"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o92[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f94[] = {  // containerd.runtime.sandbox.v1.PingRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
};
static const uint16_t o94[] = {0};

static const martlet_field f96[] = {  // containerd.runtime.sandbox.v1.PlatformRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
};
static const uint16_t o96[] = {0};

static const martlet_field f97[] = {  // containerd.runtime.sandbox.v1.PlatformResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "platform", .message = &messages[52]},
};
static const uint16_t o97[] = {0};

static const martlet_field f98[] = {  // containerd.runtime.sandbox.v1.SandboxMetricsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
};
static const uint16_t o98[] = {0};

static const martlet_field f99[] = {  // containerd.runtime.sandbox.v1.SandboxMetricsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metrics", .message = &messages[50]},
};
static const uint16_t o99[] = {0};

static const martlet_field f100[] = {  // containerd.runtime.sandbox.v1.SandboxStatusRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "verbose"},
};
static const uint16_t o100[] = {0, 1};

static const martlet_field f101[] = {  // containerd.runtime.sandbox.v1.SandboxStatusResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "state"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "info", .flags = MARTLET_MAP},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "created_at", .message = &messages[21]},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "extra", .message = &messages[20]},
};
static const uint16_t o101[] = {0, 1, 2, 3, 4, 5, 6};

static const martlet_field f102[] = {  // containerd.runtime.sandbox.v1.ShutdownSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
};
static const uint16_t o102[] = {0};

static const martlet_field f104[] = {  // containerd.runtime.sandbox.v1.StartSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
};
static const uint16_t o104[] = {0};

static const martlet_field f105[] = {  // containerd.runtime.sandbox.v1.StartSandboxResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "created_at", .message = &messages[21]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "spec", .message = &messages[20]},
};
static const uint16_t o105[] = {0, 1, 2};

static const martlet_field f106[] = {  // containerd.runtime.sandbox.v1.StopSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "timeout_secs"},
};
static const uint16_t o106[] = {0, 1};

static const martlet_field f108[] = {  // containerd.runtime.sandbox.v1.UpdateSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "resources", .message = &messages[20]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o108[] = {0, 1, 2};

static const martlet_field f110[] = {  // containerd.runtime.sandbox.v1.WaitSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "sandbox_id"},
};
static const uint16_t o110[] = {0};

static const martlet_field f111[] = {  // containerd.runtime.sandbox.v1.WaitSandboxResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
};
static const uint16_t o111[] = {0, 1};

static const martlet_field f112[] = {  // containerd.v1.types.Process
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 4, .type = PROTOBUF_C_TYPE_ENUM, .name = "status"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "stdin"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "stdout"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "stderr"},
    {.number = 8, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
    {.number = 9, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 10, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
};
static const uint16_t o112[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};

static const martlet_field f113[] = {  // containerd.v1.types.ProcessInfo
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "info", .message = &messages[20]},
};
static const uint16_t o113[] = {0, 1};

static const martlet_field f114[] = {  // containerd.task.v2.CheckpointTaskRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
};
static const uint16_t o114[] = {0, 1, 2};

static const martlet_field f115[] = {  // containerd.task.v2.CloseIORequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "stdin"},
};
static const uint16_t o115[] = {0, 1, 2};

static const martlet_field f116[] = {  // containerd.task.v2.ConnectRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o116[] = {0};

static const martlet_field f117[] = {  // containerd.task.v2.ConnectResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "shim_pid"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "task_pid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
};
static const uint16_t o117[] = {0, 1, 2};

static const martlet_field f118[] = {  // containerd.task.v2.CreateTaskRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "bundle"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rootfs", .flags = MARTLET_REPEATED, .message = &messages[51]},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "stdin"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "stdout"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "stderr"},
    {.number = 8, .type = PROTOBUF_C_TYPE_STRING, .name = "checkpoint"},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "parent_checkpoint"},
    {.number = 10, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
};
static const uint16_t o118[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};

static const martlet_field f119[] = {  // containerd.task.v2.CreateTaskResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
};
static const uint16_t o119[] = {0};

static const martlet_field f120[] = {  // containerd.task.v2.DeleteRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o120[] = {0, 1};

static const martlet_field f121[] = {  // containerd.task.v2.DeleteResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
};
static const uint16_t o121[] = {0, 1, 2};

static const martlet_field f122[] = {  // containerd.task.v2.ExecProcessRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "stdin"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "stdout"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "stderr"},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "spec", .message = &messages[20]},
};
static const uint16_t o122[] = {0, 1, 2, 3, 4, 5, 6};

static const martlet_field f124[] = {  // containerd.task.v2.KillRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "signal"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "all"},
};
static const uint16_t o124[] = {0, 1, 2, 3};

static const martlet_field f125[] = {  // containerd.task.v2.PauseRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o125[] = {0};

static const martlet_field f126[] = {  // containerd.task.v2.PidsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o126[] = {0};

static const martlet_field f127[] = {  // containerd.task.v2.PidsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "processes", .flags = MARTLET_REPEATED, .message = &messages[113]},
};
static const uint16_t o127[] = {0};

static const martlet_field f128[] = {  // containerd.task.v2.ResizePtyRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "width"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT32, .name = "height"},
};
static const uint16_t o128[] = {0, 1, 2, 3};

static const martlet_field f129[] = {  // containerd.task.v2.ResumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o129[] = {0};

static const martlet_field f130[] = {  // containerd.task.v2.ShutdownRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "now"},
};
static const uint16_t o130[] = {0, 1};

static const martlet_field f131[] = {  // containerd.task.v2.StartRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o131[] = {0, 1};

static const martlet_field f132[] = {  // containerd.task.v2.StartResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
};
static const uint16_t o132[] = {0};

static const martlet_field f133[] = {  // containerd.task.v2.StateRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o133[] = {0, 1};

static const martlet_field f134[] = {  // containerd.task.v2.StateResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "bundle"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 4, .type = PROTOBUF_C_TYPE_ENUM, .name = "status"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "stdin"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "stdout"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "stderr"},
    {.number = 8, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
    {.number = 9, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 10, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
    {.number = 11, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o134[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10};

static const martlet_field f135[] = {  // containerd.task.v2.StatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o135[] = {0};

static const martlet_field f136[] = {  // containerd.task.v2.StatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "stats", .message = &messages[20]},
};
static const uint16_t o136[] = {0};

static const martlet_field f137[] = {  // containerd.task.v2.UpdateTaskRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "resources", .message = &messages[20]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o137[] = {0, 1, 2};

static const martlet_field f138[] = {  // containerd.task.v2.WaitRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o138[] = {0, 1};

static const martlet_field f139[] = {  // containerd.task.v2.WaitResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
};
static const uint16_t o139[] = {0, 1};

static const martlet_field f140[] = {  // containerd.task.v3.CheckpointTaskRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
};
static const uint16_t o140[] = {0, 1, 2};

static const martlet_field f141[] = {  // containerd.task.v3.CloseIORequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "stdin"},
};
static const uint16_t o141[] = {0, 1, 2};

static const martlet_field f142[] = {  // containerd.task.v3.ConnectRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o142[] = {0};

static const martlet_field f143[] = {  // containerd.task.v3.ConnectResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "shim_pid"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "task_pid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
};
static const uint16_t o143[] = {0, 1, 2};

static const martlet_field f144[] = {  // containerd.task.v3.CreateTaskRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "bundle"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rootfs", .flags = MARTLET_REPEATED, .message = &messages[51]},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "stdin"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "stdout"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "stderr"},
    {.number = 8, .type = PROTOBUF_C_TYPE_STRING, .name = "checkpoint"},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "parent_checkpoint"},
    {.number = 10, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[20]},
};
static const uint16_t o144[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};

static const martlet_field f145[] = {  // containerd.task.v3.CreateTaskResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
};
static const uint16_t o145[] = {0};

static const martlet_field f146[] = {  // containerd.task.v3.DeleteRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o146[] = {0, 1};

static const martlet_field f147[] = {  // containerd.task.v3.DeleteResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
};
static const uint16_t o147[] = {0, 1, 2};

static const martlet_field f148[] = {  // containerd.task.v3.ExecProcessRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "stdin"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "stdout"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "stderr"},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "spec", .message = &messages[20]},
};
static const uint16_t o148[] = {0, 1, 2, 3, 4, 5, 6};

static const martlet_field f150[] = {  // containerd.task.v3.KillRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "signal"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "all"},
};
static const uint16_t o150[] = {0, 1, 2, 3};

static const martlet_field f151[] = {  // containerd.task.v3.PauseRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o151[] = {0};

static const martlet_field f152[] = {  // containerd.task.v3.PidsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o152[] = {0};

static const martlet_field f153[] = {  // containerd.task.v3.PidsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "processes", .flags = MARTLET_REPEATED, .message = &messages[113]},
};
static const uint16_t o153[] = {0};

static const martlet_field f154[] = {  // containerd.task.v3.ResizePtyRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "width"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT32, .name = "height"},
};
static const uint16_t o154[] = {0, 1, 2, 3};

static const martlet_field f155[] = {  // containerd.task.v3.ResumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o155[] = {0};

static const martlet_field f156[] = {  // containerd.task.v3.ShutdownRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "now"},
};
static const uint16_t o156[] = {0, 1};

static const martlet_field f157[] = {  // containerd.task.v3.StartRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o157[] = {0, 1};

static const martlet_field f158[] = {  // containerd.task.v3.StartResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
};
static const uint16_t o158[] = {0};

static const martlet_field f159[] = {  // containerd.task.v3.StateRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o159[] = {0, 1};

static const martlet_field f160[] = {  // containerd.task.v3.StateResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "bundle"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "pid"},
    {.number = 4, .type = PROTOBUF_C_TYPE_ENUM, .name = "status"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "stdin"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "stdout"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "stderr"},
    {.number = 8, .type = PROTOBUF_C_TYPE_BOOL, .name = "terminal"},
    {.number = 9, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 10, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
    {.number = 11, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o160[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10};

static const martlet_field f161[] = {  // containerd.task.v3.StatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
};
static const uint16_t o161[] = {0};

static const martlet_field f162[] = {  // containerd.task.v3.StatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "stats", .message = &messages[20]},
};
static const uint16_t o162[] = {0};

static const martlet_field f163[] = {  // containerd.task.v3.UpdateTaskRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "resources", .message = &messages[20]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o163[] = {0, 1, 2};

static const martlet_field f164[] = {  // containerd.task.v3.WaitRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "exec_id"},
};
static const uint16_t o164[] = {0, 1};

static const martlet_field f165[] = {  // containerd.task.v3.WaitResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "exit_status"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "exited_at", .message = &messages[21]},
};
static const uint16_t o165[] = {0, 1};

static const martlet_field f166[] = {  // runtime.v1.AttachRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "stdin"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "tty"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "stdout"},
    {.number = 5, .type = PROTOBUF_C_TYPE_BOOL, .name = "stderr"},
};
static const uint16_t o166[] = {0, 1, 2, 3, 4};

static const martlet_field f167[] = {  // runtime.v1.AttachResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "url"},
};
static const uint16_t o167[] = {0};

static const martlet_field f168[] = {  // runtime.v1.AuthConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "username"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "password"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "auth"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "server_address"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "identity_token"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "registry_token"},
};
static const uint16_t o168[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f169[] = {  // runtime.v1.CDIDevice
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o169[] = {0};

static const martlet_field f170[] = {  // runtime.v1.Capability
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "add_capabilities", .flags = MARTLET_REPEATED},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "drop_capabilities", .flags = MARTLET_REPEATED},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "add_ambient_capabilities", .flags = MARTLET_REPEATED},
};
static const uint16_t o170[] = {0, 1, 2};

static const martlet_field f171[] = {  // runtime.v1.CheckpointContainerRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "location"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "timeout"},
};
static const uint16_t o171[] = {0, 1, 2};

static const martlet_field f173[] = {  // runtime.v1.Container
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .message = &messages[178]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[208]},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "image_ref"},
    {.number = 6, .type = PROTOBUF_C_TYPE_ENUM, .name = "state"},
    {.number = 7, .type = PROTOBUF_C_TYPE_INT64, .name = "created_at"},
    {.number = 8, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 10, .type = PROTOBUF_C_TYPE_STRING, .name = "image_id"},
};
static const uint16_t o173[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};

static const martlet_field f174[] = {  // runtime.v1.ContainerAttributes
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .message = &messages[178]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o174[] = {0, 1, 2, 3};

static const martlet_field f175[] = {  // runtime.v1.ContainerConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .message = &messages[178]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[208]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "command", .flags = MARTLET_REPEATED},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "args", .flags = MARTLET_REPEATED},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "working_dir"},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "envs", .flags = MARTLET_REPEATED, .message = &messages[213]},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "mounts", .flags = MARTLET_REPEATED, .message = &messages[240]},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "devices", .flags = MARTLET_REPEATED, .message = &messages[194]},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 10, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 11, .type = PROTOBUF_C_TYPE_STRING, .name = "log_path"},
    {.number = 12, .type = PROTOBUF_C_TYPE_BOOL, .name = "stdin"},
    {.number = 13, .type = PROTOBUF_C_TYPE_BOOL, .name = "stdin_once"},
    {.number = 14, .type = PROTOBUF_C_TYPE_BOOL, .name = "tty"},
    {.number = 15, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "linux", .message = &messages[214]},
    {.number = 16, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "windows", .message = &messages[321]},
    {.number = 17, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "CDI_devices", .flags = MARTLET_REPEATED, .message = &messages[169]},
    {.number = 18, .type = PROTOBUF_C_TYPE_ENUM, .name = "stop_signal"},
};
static const uint16_t o175[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17};

static const martlet_field f176[] = {  // runtime.v1.ContainerEventResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_ENUM, .name = "container_event_type"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "created_at"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pod_sandbox_status", .message = &messages[259]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "containers_statuses", .flags = MARTLET_REPEATED, .message = &messages[186]},
};
static const uint16_t o176[] = {0, 1, 2, 3, 4};

static const martlet_field f177[] = {  // runtime.v1.ContainerFilter
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "state", .message = &messages[181]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "label_selector", .flags = MARTLET_MAP},
};
static const uint16_t o177[] = {0, 1, 2, 3};

static const martlet_field f178[] = {  // runtime.v1.ContainerMetadata
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "attempt"},
};
static const uint16_t o178[] = {0, 1};

static const martlet_field f179[] = {  // runtime.v1.ContainerMetrics
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metrics", .flags = MARTLET_REPEATED, .message = &messages[238]},
};
static const uint16_t o179[] = {0, 1};

static const martlet_field f180[] = {  // runtime.v1.ContainerResources
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "linux", .message = &messages[215]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "windows", .message = &messages[322]},
};
static const uint16_t o180[] = {0, 1};

static const martlet_field f181[] = {  // runtime.v1.ContainerStateValue
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "state"},
};
static const uint16_t o181[] = {0};

static const martlet_field f182[] = {  // runtime.v1.ContainerStats
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "attributes", .message = &messages[174]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cpu", .message = &messages[190]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "memory", .message = &messages[237]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "writable_layer", .message = &messages[200]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "swap", .message = &messages[310]},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "io", .message = &messages[212]},
};
static const uint16_t o182[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f183[] = {  // runtime.v1.ContainerStatsFilter
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "label_selector", .flags = MARTLET_MAP},
};
static const uint16_t o183[] = {0, 1, 2};

static const martlet_field f184[] = {  // runtime.v1.ContainerStatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
};
static const uint16_t o184[] = {0};

static const martlet_field f185[] = {  // runtime.v1.ContainerStatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "stats", .message = &messages[182]},
};
static const uint16_t o185[] = {0};

static const martlet_field f186[] = {  // runtime.v1.ContainerStatus
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .message = &messages[178]},
    {.number = 3, .type = PROTOBUF_C_TYPE_ENUM, .name = "state"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "created_at"},
    {.number = 5, .type = PROTOBUF_C_TYPE_INT64, .name = "started_at"},
    {.number = 6, .type = PROTOBUF_C_TYPE_INT64, .name = "finished_at"},
    {.number = 7, .type = PROTOBUF_C_TYPE_INT32, .name = "exit_code"},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[208]},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "image_ref"},
    {.number = 10, .type = PROTOBUF_C_TYPE_STRING, .name = "reason"},
    {.number = 11, .type = PROTOBUF_C_TYPE_STRING, .name = "message"},
    {.number = 12, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 13, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 14, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "mounts", .flags = MARTLET_REPEATED, .message = &messages[240]},
    {.number = 15, .type = PROTOBUF_C_TYPE_STRING, .name = "log_path"},
    {.number = 16, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "resources", .message = &messages[180]},
    {.number = 17, .type = PROTOBUF_C_TYPE_STRING, .name = "image_id"},
    {.number = 18, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "user", .message = &messages[189]},
    {.number = 19, .type = PROTOBUF_C_TYPE_ENUM, .name = "stop_signal"},
};
static const uint16_t o186[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18};

static const martlet_field f187[] = {  // runtime.v1.ContainerStatusRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "verbose"},
};
static const uint16_t o187[] = {0, 1};

static const martlet_field f188[] = {  // runtime.v1.ContainerStatusResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "status", .message = &messages[186]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "info", .flags = MARTLET_MAP},
};
static const uint16_t o188[] = {0, 1};

static const martlet_field f189[] = {  // runtime.v1.ContainerUser
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "linux", .message = &messages[217]},
};
static const uint16_t o189[] = {0};

static const martlet_field f190[] = {  // runtime.v1.CpuUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage_core_nano_seconds", .message = &messages[311]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage_nano_cores", .message = &messages[311]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "psi", .message = &messages[267]},
};
static const uint16_t o190[] = {0, 1, 2, 3};

static const martlet_field f191[] = {  // runtime.v1.CreateContainerRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "config", .message = &messages[175]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "sandbox_config", .message = &messages[249]},
};
static const uint16_t o191[] = {0, 1, 2};

static const martlet_field f192[] = {  // runtime.v1.CreateContainerResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
};
static const uint16_t o192[] = {0};

static const martlet_field f193[] = {  // runtime.v1.DNSConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "servers", .flags = MARTLET_REPEATED},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "searches", .flags = MARTLET_REPEATED},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "options", .flags = MARTLET_REPEATED},
};
static const uint16_t o193[] = {0, 1, 2};

static const martlet_field f194[] = {  // runtime.v1.Device
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_path"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "host_path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "permissions"},
};
static const uint16_t o194[] = {0, 1, 2};

static const martlet_field f195[] = {  // runtime.v1.ExecRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "cmd", .flags = MARTLET_REPEATED},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "tty"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "stdin"},
    {.number = 5, .type = PROTOBUF_C_TYPE_BOOL, .name = "stdout"},
    {.number = 6, .type = PROTOBUF_C_TYPE_BOOL, .name = "stderr"},
};
static const uint16_t o195[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f196[] = {  // runtime.v1.ExecResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "url"},
};
static const uint16_t o196[] = {0};

static const martlet_field f197[] = {  // runtime.v1.ExecSyncRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "cmd", .flags = MARTLET_REPEATED},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "timeout"},
};
static const uint16_t o197[] = {0, 1, 2};

static const martlet_field f198[] = {  // runtime.v1.ExecSyncResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "stdout"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "stderr"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT32, .name = "exit_code"},
};
static const uint16_t o198[] = {0, 1, 2};

static const martlet_field f199[] = {  // runtime.v1.FilesystemIdentifier
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "mountpoint"},
};
static const uint16_t o199[] = {0};

static const martlet_field f200[] = {  // runtime.v1.FilesystemUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "fs_id", .message = &messages[199]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "used_bytes", .message = &messages[311]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "inodes_used", .message = &messages[311]},
};
static const uint16_t o200[] = {0, 1, 2, 3};

static const martlet_field f202[] = {  // runtime.v1.HugepageLimit
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "page_size"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "limit"},
};
static const uint16_t o202[] = {0, 1};

static const martlet_field f203[] = {  // runtime.v1.IDMapping
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT32, .name = "host_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "container_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "length"},
};
static const uint16_t o203[] = {0, 1, 2};

static const martlet_field f204[] = {  // runtime.v1.Image
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "repo_tags", .flags = MARTLET_REPEATED},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "repo_digests", .flags = MARTLET_REPEATED},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "size"},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "uid", .message = &messages[211]},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "username"},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "spec", .message = &messages[208]},
    {.number = 8, .type = PROTOBUF_C_TYPE_BOOL, .name = "pinned"},
};
static const uint16_t o204[] = {0, 1, 2, 3, 4, 5, 6, 7};

static const martlet_field f205[] = {  // runtime.v1.ImageFilter
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[208]},
};
static const uint16_t o205[] = {0};

static const martlet_field f207[] = {  // runtime.v1.ImageFsInfoResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image_filesystems", .flags = MARTLET_REPEATED, .message = &messages[200]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "container_filesystems", .flags = MARTLET_REPEATED, .message = &messages[200]},
};
static const uint16_t o207[] = {0, 1};

static const martlet_field f208[] = {  // runtime.v1.ImageSpec
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "image"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 18, .type = PROTOBUF_C_TYPE_STRING, .name = "user_specified_image"},
    {.number = 19, .type = PROTOBUF_C_TYPE_STRING, .name = "runtime_handler"},
    {.number = 20, .type = PROTOBUF_C_TYPE_STRING, .name = "image_ref"},
};
static const uint16_t o208[] = {0, 1, 2, 3, 4};

static const martlet_field f209[] = {  // runtime.v1.ImageStatusRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[208]},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "verbose"},
};
static const uint16_t o209[] = {0, 1};

static const martlet_field f210[] = {  // runtime.v1.ImageStatusResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[204]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "info", .flags = MARTLET_MAP},
};
static const uint16_t o210[] = {0, 1};

static const martlet_field f211[] = {  // runtime.v1.Int64Value
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "value"},
};
static const uint16_t o211[] = {0};

static const martlet_field f212[] = {  // runtime.v1.IoUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "psi", .message = &messages[267]},
};
static const uint16_t o212[] = {0, 1};

static const martlet_field f213[] = {  // runtime.v1.KeyValue
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "value"},
};
static const uint16_t o213[] = {0, 1};

static const martlet_field f214[] = {  // runtime.v1.LinuxContainerConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "resources", .message = &messages[215]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "security_context", .message = &messages[216]},
};
static const uint16_t o214[] = {0, 1};

static const martlet_field f215[] = {  // runtime.v1.LinuxContainerResources
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "cpu_period"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "cpu_quota"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "cpu_shares"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "memory_limit_in_bytes"},
    {.number = 5, .type = PROTOBUF_C_TYPE_INT64, .name = "oom_score_adj"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "cpuset_cpus"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "cpuset_mems"},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "hugepage_limits", .flags = MARTLET_REPEATED, .message = &messages[202]},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "unified", .flags = MARTLET_MAP},
    {.number = 10, .type = PROTOBUF_C_TYPE_INT64, .name = "memory_swap_limit_in_bytes"},
};
static const uint16_t o215[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};

static const martlet_field f216[] = {  // runtime.v1.LinuxContainerSecurityContext
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "capabilities", .message = &messages[170]},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "privileged"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "namespace_options", .message = &messages[242]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "selinux_options", .message = &messages[288]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "run_as_user", .message = &messages[211]},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "run_as_username"},
    {.number = 7, .type = PROTOBUF_C_TYPE_BOOL, .name = "readonly_rootfs"},
    {.number = 8, .type = PROTOBUF_C_TYPE_INT64, .name = "supplemental_groups", .flags = MARTLET_REPEATED},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "apparmor_profile"},
    {.number = 10, .type = PROTOBUF_C_TYPE_STRING, .name = "seccomp_profile_path"},
    {.number = 11, .type = PROTOBUF_C_TYPE_BOOL, .name = "no_new_privs"},
    {.number = 12, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "run_as_group", .message = &messages[211]},
    {.number = 13, .type = PROTOBUF_C_TYPE_STRING, .name = "masked_paths", .flags = MARTLET_REPEATED},
    {.number = 14, .type = PROTOBUF_C_TYPE_STRING, .name = "readonly_paths", .flags = MARTLET_REPEATED},
    {.number = 15, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "seccomp", .message = &messages[289]},
    {.number = 16, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "apparmor", .message = &messages[289]},
    {.number = 17, .type = PROTOBUF_C_TYPE_ENUM, .name = "supplemental_groups_policy"},
};
static const uint16_t o216[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16};

static const martlet_field f217[] = {  // runtime.v1.LinuxContainerUser
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "uid"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "gid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "supplemental_groups", .flags = MARTLET_REPEATED},
};
static const uint16_t o217[] = {0, 1, 2};

static const martlet_field f218[] = {  // runtime.v1.LinuxPodSandboxConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "cgroup_parent"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "security_context", .message = &messages[222]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "sysctls", .flags = MARTLET_MAP},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "overhead", .message = &messages[215]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "resources", .message = &messages[215]},
};
static const uint16_t o218[] = {0, 1, 2, 3, 4};

static const martlet_field f219[] = {  // runtime.v1.LinuxPodSandboxStats
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cpu", .message = &messages[190]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "memory", .message = &messages[237]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "network", .message = &messages[245]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "process", .message = &messages[265]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "containers", .flags = MARTLET_REPEATED, .message = &messages[182]},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "io", .message = &messages[212]},
};
static const uint16_t o219[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f220[] = {  // runtime.v1.LinuxPodSandboxStatus
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "namespaces", .message = &messages[241]},
};
static const uint16_t o220[] = {0};

static const martlet_field f221[] = {  // runtime.v1.LinuxRuntimeConfiguration
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "cgroup_driver"},
};
static const uint16_t o221[] = {0};

static const martlet_field f222[] = {  // runtime.v1.LinuxSandboxSecurityContext
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "namespace_options", .message = &messages[242]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "selinux_options", .message = &messages[288]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "run_as_user", .message = &messages[211]},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "readonly_rootfs"},
    {.number = 5, .type = PROTOBUF_C_TYPE_INT64, .name = "supplemental_groups", .flags = MARTLET_REPEATED},
    {.number = 6, .type = PROTOBUF_C_TYPE_BOOL, .name = "privileged"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "seccomp_profile_path"},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "run_as_group", .message = &messages[211]},
    {.number = 9, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "seccomp", .message = &messages[289]},
    {.number = 10, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "apparmor", .message = &messages[289]},
    {.number = 11, .type = PROTOBUF_C_TYPE_ENUM, .name = "supplemental_groups_policy"},
};
static const uint16_t o222[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10};

static const martlet_field f223[] = {  // runtime.v1.ListContainerStatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[183]},
};
static const uint16_t o223[] = {0};

static const martlet_field f224[] = {  // runtime.v1.ListContainerStatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "stats", .flags = MARTLET_REPEATED, .message = &messages[182]},
};
static const uint16_t o224[] = {0};

static const martlet_field f225[] = {  // runtime.v1.ListContainersRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[177]},
};
static const uint16_t o225[] = {0};

static const martlet_field f226[] = {  // runtime.v1.ListContainersResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "containers", .flags = MARTLET_REPEATED, .message = &messages[173]},
};
static const uint16_t o226[] = {0};

static const martlet_field f227[] = {  // runtime.v1.ListImagesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[205]},
};
static const uint16_t o227[] = {0};

static const martlet_field f228[] = {  // runtime.v1.ListImagesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "images", .flags = MARTLET_REPEATED, .message = &messages[204]},
};
static const uint16_t o228[] = {0};

static const martlet_field f230[] = {  // runtime.v1.ListMetricDescriptorsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "descriptors", .flags = MARTLET_REPEATED, .message = &messages[239]},
};
static const uint16_t o230[] = {0};

static const martlet_field f232[] = {  // runtime.v1.ListPodSandboxMetricsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pod_metrics", .flags = MARTLET_REPEATED, .message = &messages[252]},
};
static const uint16_t o232[] = {0};

static const martlet_field f233[] = {  // runtime.v1.ListPodSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[250]},
};
static const uint16_t o233[] = {0};

static const martlet_field f234[] = {  // runtime.v1.ListPodSandboxResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "items", .flags = MARTLET_REPEATED, .message = &messages[247]},
};
static const uint16_t o234[] = {0};

static const martlet_field f235[] = {  // runtime.v1.ListPodSandboxStatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[256]},
};
static const uint16_t o235[] = {0};

static const martlet_field f236[] = {  // runtime.v1.ListPodSandboxStatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "stats", .flags = MARTLET_REPEATED, .message = &messages[255]},
};
static const uint16_t o236[] = {0};

static const martlet_field f237[] = {  // runtime.v1.MemoryUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "working_set_bytes", .message = &messages[311]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "available_bytes", .message = &messages[311]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage_bytes", .message = &messages[311]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rss_bytes", .message = &messages[311]},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "page_faults", .message = &messages[311]},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "major_page_faults", .message = &messages[311]},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "psi", .message = &messages[267]},
};
static const uint16_t o237[] = {0, 1, 2, 3, 4, 5, 6, 7};

static const martlet_field f238[] = {  // runtime.v1.Metric
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 3, .type = PROTOBUF_C_TYPE_ENUM, .name = "metric_type"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "label_values", .flags = MARTLET_REPEATED},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "value", .message = &messages[311]},
};
static const uint16_t o238[] = {0, 1, 2, 3, 4};

static const martlet_field f239[] = {  // runtime.v1.MetricDescriptor
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "help"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "label_keys", .flags = MARTLET_REPEATED},
};
static const uint16_t o239[] = {0, 1, 2};

static const martlet_field f240[] = {  // runtime.v1.Mount
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_path"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "host_path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "readonly"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "selinux_relabel"},
    {.number = 5, .type = PROTOBUF_C_TYPE_ENUM, .name = "propagation"},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "uidMappings", .flags = MARTLET_REPEATED, .message = &messages[203]},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "gidMappings", .flags = MARTLET_REPEATED, .message = &messages[203]},
    {.number = 8, .type = PROTOBUF_C_TYPE_BOOL, .name = "recursive_read_only"},
    {.number = 9, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[208]},
    {.number = 10, .type = PROTOBUF_C_TYPE_STRING, .name = "image_sub_path"},
};
static const uint16_t o240[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};

static const martlet_field f241[] = {  // runtime.v1.Namespace
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[242]},
};
static const uint16_t o241[] = {0};

static const martlet_field f242[] = {  // runtime.v1.NamespaceOption
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "network"},
    {.number = 2, .type = PROTOBUF_C_TYPE_ENUM, .name = "pid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_ENUM, .name = "ipc"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "target_id"},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "userns_options", .message = &messages[318]},
};
static const uint16_t o242[] = {0, 1, 2, 3, 4};

static const martlet_field f243[] = {  // runtime.v1.NetworkConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_cidr"},
};
static const uint16_t o243[] = {0};

static const martlet_field f244[] = {  // runtime.v1.NetworkInterfaceUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rx_bytes", .message = &messages[311]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rx_errors", .message = &messages[311]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "tx_bytes", .message = &messages[311]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "tx_errors", .message = &messages[311]},
};
static const uint16_t o244[] = {0, 1, 2, 3, 4};

static const martlet_field f245[] = {  // runtime.v1.NetworkUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "default_interface", .message = &messages[244]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "interfaces", .flags = MARTLET_REPEATED, .message = &messages[244]},
};
static const uint16_t o245[] = {0, 1, 2};

static const martlet_field f246[] = {  // runtime.v1.PodIP
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "ip"},
};
static const uint16_t o246[] = {0};

static const martlet_field f247[] = {  // runtime.v1.PodSandbox
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .message = &messages[251]},
    {.number = 3, .type = PROTOBUF_C_TYPE_ENUM, .name = "state"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "created_at"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "runtime_handler"},
};
static const uint16_t o247[] = {0, 1, 2, 3, 4, 5, 6};

static const martlet_field f248[] = {  // runtime.v1.PodSandboxAttributes
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .message = &messages[251]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o248[] = {0, 1, 2, 3};

static const martlet_field f249[] = {  // runtime.v1.PodSandboxConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .message = &messages[251]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "hostname"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "log_directory"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "dns_config", .message = &messages[193]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "port_mappings", .flags = MARTLET_REPEATED, .message = &messages[264]},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "linux", .message = &messages[218]},
    {.number = 9, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "windows", .message = &messages[332]},
};
static const uint16_t o249[] = {0, 1, 2, 3, 4, 5, 6, 7, 8};

static const martlet_field f250[] = {  // runtime.v1.PodSandboxFilter
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "state", .message = &messages[254]},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "label_selector", .flags = MARTLET_MAP},
};
static const uint16_t o250[] = {0, 1, 2};

static const martlet_field f251[] = {  // runtime.v1.PodSandboxMetadata
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "uid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "namespace"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT32, .name = "attempt"},
};
static const uint16_t o251[] = {0, 1, 2, 3};

static const martlet_field f252[] = {  // runtime.v1.PodSandboxMetrics
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metrics", .flags = MARTLET_REPEATED, .message = &messages[238]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "container_metrics", .flags = MARTLET_REPEATED, .message = &messages[179]},
};
static const uint16_t o252[] = {0, 1, 2};

static const martlet_field f253[] = {  // runtime.v1.PodSandboxNetworkStatus
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "ip"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "additional_ips", .flags = MARTLET_REPEATED, .message = &messages[246]},
};
static const uint16_t o253[] = {0, 1};

static const martlet_field f254[] = {  // runtime.v1.PodSandboxStateValue
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "state"},
};
static const uint16_t o254[] = {0};

static const martlet_field f255[] = {  // runtime.v1.PodSandboxStats
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "attributes", .message = &messages[248]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "linux", .message = &messages[219]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "windows", .message = &messages[333]},
};
static const uint16_t o255[] = {0, 1, 2};

static const martlet_field f256[] = {  // runtime.v1.PodSandboxStatsFilter
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "label_selector", .flags = MARTLET_MAP},
};
static const uint16_t o256[] = {0, 1};

static const martlet_field f257[] = {  // runtime.v1.PodSandboxStatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
};
static const uint16_t o257[] = {0};

static const martlet_field f258[] = {  // runtime.v1.PodSandboxStatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "stats", .message = &messages[255]},
};
static const uint16_t o258[] = {0};

static const martlet_field f259[] = {  // runtime.v1.PodSandboxStatus
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .message = &messages[251]},
    {.number = 3, .type = PROTOBUF_C_TYPE_ENUM, .name = "state"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "created_at"},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "network", .message = &messages[253]},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "linux", .message = &messages[220]},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "labels", .flags = MARTLET_MAP},
    {.number = 8, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 9, .type = PROTOBUF_C_TYPE_STRING, .name = "runtime_handler"},
};
static const uint16_t o259[] = {0, 1, 2, 3, 4, 5, 6, 7, 8};

static const martlet_field f260[] = {  // runtime.v1.PodSandboxStatusRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "verbose"},
};
static const uint16_t o260[] = {0, 1};

static const martlet_field f261[] = {  // runtime.v1.PodSandboxStatusResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "status", .message = &messages[259]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "info", .flags = MARTLET_MAP},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "containers_statuses", .flags = MARTLET_REPEATED, .message = &messages[186]},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
};
static const uint16_t o261[] = {0, 1, 2, 3};

static const martlet_field f262[] = {  // runtime.v1.PortForwardRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT32, .name = "port", .flags = MARTLET_REPEATED},
};
static const uint16_t o262[] = {0, 1};

static const martlet_field f263[] = {  // runtime.v1.PortForwardResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "url"},
};
static const uint16_t o263[] = {0};

static const martlet_field f264[] = {  // runtime.v1.PortMapping
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "protocol"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT32, .name = "container_port"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT32, .name = "host_port"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "host_ip"},
};
static const uint16_t o264[] = {0, 1, 2, 3};

static const martlet_field f265[] = {  // runtime.v1.ProcessUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "process_count", .message = &messages[311]},
};
static const uint16_t o265[] = {0, 1};

static const martlet_field f266[] = {  // runtime.v1.PsiData
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "total"},
    {.number = 2, .type = PROTOBUF_C_TYPE_DOUBLE, .name = "avg10"},
    {.number = 3, .type = PROTOBUF_C_TYPE_DOUBLE, .name = "avg60"},
    {.number = 4, .type = PROTOBUF_C_TYPE_DOUBLE, .name = "avg300"},
};
static const uint16_t o266[] = {0, 1, 2, 3};

static const martlet_field f267[] = {  // runtime.v1.PsiStats
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "full", .message = &messages[266]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "some", .message = &messages[266]},
};
static const uint16_t o267[] = {0, 1};

static const martlet_field f268[] = {  // runtime.v1.PullImageRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[208]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "auth", .message = &messages[168]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "sandbox_config", .message = &messages[249]},
};
static const uint16_t o268[] = {0, 1, 2};

static const martlet_field f269[] = {  // runtime.v1.PullImageResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "image_ref"},
};
static const uint16_t o269[] = {0};

static const martlet_field f270[] = {  // runtime.v1.RemoveContainerRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
};
static const uint16_t o270[] = {0};

static const martlet_field f272[] = {  // runtime.v1.RemoveImageRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "image", .message = &messages[208]},
};
static const uint16_t o272[] = {0};

static const martlet_field f274[] = {  // runtime.v1.RemovePodSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
};
static const uint16_t o274[] = {0};

static const martlet_field f276[] = {  // runtime.v1.ReopenContainerLogRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
};
static const uint16_t o276[] = {0};

static const martlet_field f278[] = {  // runtime.v1.RunPodSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "config", .message = &messages[249]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "runtime_handler"},
};
static const uint16_t o278[] = {0, 1};

static const martlet_field f279[] = {  // runtime.v1.RunPodSandboxResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
};
static const uint16_t o279[] = {0};

static const martlet_field f280[] = {  // runtime.v1.RuntimeCondition
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "status"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "reason"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "message"},
};
static const uint16_t o280[] = {0, 1, 2, 3};

static const martlet_field f281[] = {  // runtime.v1.RuntimeConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "network_config", .message = &messages[243]},
};
static const uint16_t o281[] = {0};

static const martlet_field f283[] = {  // runtime.v1.RuntimeConfigResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "linux", .message = &messages[221]},
};
static const uint16_t o283[] = {0};

static const martlet_field f284[] = {  // runtime.v1.RuntimeFeatures
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "supplemental_groups_policy"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "user_namespaces_host_network"},
};
static const uint16_t o284[] = {0, 1};

static const martlet_field f285[] = {  // runtime.v1.RuntimeHandler
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "features", .message = &messages[286]},
};
static const uint16_t o285[] = {0, 1};

static const martlet_field f286[] = {  // runtime.v1.RuntimeHandlerFeatures
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "recursive_read_only_mounts"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "user_namespaces"},
};
static const uint16_t o286[] = {0, 1};

static const martlet_field f287[] = {  // runtime.v1.RuntimeStatus
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "conditions", .flags = MARTLET_REPEATED, .message = &messages[280]},
};
static const uint16_t o287[] = {0};

static const martlet_field f288[] = {  // runtime.v1.SELinuxOption
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "user"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "role"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "type"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "level"},
};
static const uint16_t o288[] = {0, 1, 2, 3};

static const martlet_field f289[] = {  // runtime.v1.SecurityProfile
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "profile_type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "localhost_ref"},
};
static const uint16_t o289[] = {0, 1};

static const martlet_field f290[] = {  // runtime.v1.StartContainerRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
};
static const uint16_t o290[] = {0};

static const martlet_field f292[] = {  // runtime.v1.StatusRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "verbose"},
};
static const uint16_t o292[] = {0};

static const martlet_field f293[] = {  // runtime.v1.StatusResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "status", .message = &messages[287]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "info", .flags = MARTLET_MAP},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "runtime_handlers", .flags = MARTLET_REPEATED, .message = &messages[285]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "features", .message = &messages[284]},
};
static const uint16_t o293[] = {0, 1, 2, 3};

static const martlet_field f294[] = {  // runtime.v1.StopContainerRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "timeout"},
};
static const uint16_t o294[] = {0, 1};

static const martlet_field f296[] = {  // runtime.v1.StopPodSandboxRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
};
static const uint16_t o296[] = {0};

static const martlet_field f298[] = {  // runtime.v1.StreamContainerStatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[183]},
};
static const uint16_t o298[] = {0};

static const martlet_field f299[] = {  // runtime.v1.StreamContainerStatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "container_stats", .flags = MARTLET_REPEATED, .message = &messages[182]},
};
static const uint16_t o299[] = {0};

static const martlet_field f300[] = {  // runtime.v1.StreamContainersRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[177]},
};
static const uint16_t o300[] = {0};

static const martlet_field f301[] = {  // runtime.v1.StreamContainersResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "containers", .flags = MARTLET_REPEATED, .message = &messages[173]},
};
static const uint16_t o301[] = {0};

static const martlet_field f302[] = {  // runtime.v1.StreamImagesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[205]},
};
static const uint16_t o302[] = {0};

static const martlet_field f303[] = {  // runtime.v1.StreamImagesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "images", .flags = MARTLET_REPEATED, .message = &messages[204]},
};
static const uint16_t o303[] = {0};

static const martlet_field f305[] = {  // runtime.v1.StreamPodSandboxMetricsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pod_sandbox_metrics", .flags = MARTLET_REPEATED, .message = &messages[252]},
};
static const uint16_t o305[] = {0};

static const martlet_field f306[] = {  // runtime.v1.StreamPodSandboxStatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[256]},
};
static const uint16_t o306[] = {0};

static const martlet_field f307[] = {  // runtime.v1.StreamPodSandboxStatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pod_sandbox_stats", .flags = MARTLET_REPEATED, .message = &messages[255]},
};
static const uint16_t o307[] = {0};

static const martlet_field f308[] = {  // runtime.v1.StreamPodSandboxesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "filter", .message = &messages[250]},
};
static const uint16_t o308[] = {0};

static const martlet_field f309[] = {  // runtime.v1.StreamPodSandboxesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pod_sandboxes", .flags = MARTLET_REPEATED, .message = &messages[247]},
};
static const uint16_t o309[] = {0};

static const martlet_field f310[] = {  // runtime.v1.SwapUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "swap_available_bytes", .message = &messages[311]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "swap_usage_bytes", .message = &messages[311]},
};
static const uint16_t o310[] = {0, 1, 2};

static const martlet_field f311[] = {  // runtime.v1.UInt64Value
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "value"},
};
static const uint16_t o311[] = {0};

static const martlet_field f312[] = {  // runtime.v1.UpdateContainerResourcesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "linux", .message = &messages[215]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "windows", .message = &messages[322]},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o312[] = {0, 1, 2, 3};

static const martlet_field f314[] = {  // runtime.v1.UpdatePodSandboxResourcesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_sandbox_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "overhead", .message = &messages[215]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "resources", .message = &messages[215]},
};
static const uint16_t o314[] = {0, 1, 2};

static const martlet_field f316[] = {  // runtime.v1.UpdateRuntimeConfigRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "runtime_config", .message = &messages[281]},
};
static const uint16_t o316[] = {0};

static const martlet_field f318[] = {  // runtime.v1.UserNamespace
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "mode"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "uids", .flags = MARTLET_REPEATED, .message = &messages[203]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "gids", .flags = MARTLET_REPEATED, .message = &messages[203]},
};
static const uint16_t o318[] = {0, 1, 2};

static const martlet_field f319[] = {  // runtime.v1.VersionRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
};
static const uint16_t o319[] = {0};

static const martlet_field f320[] = {  // runtime.v1.VersionResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "runtime_name"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "runtime_version"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "runtime_api_version"},
};
static const uint16_t o320[] = {0, 1, 2, 3};

static const martlet_field f321[] = {  // runtime.v1.WindowsContainerConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "resources", .message = &messages[322]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "security_context", .message = &messages[323]},
};
static const uint16_t o321[] = {0, 1};

static const martlet_field f322[] = {  // runtime.v1.WindowsContainerResources
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "cpu_shares"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "cpu_count"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "cpu_maximum"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "memory_limit_in_bytes"},
    {.number = 5, .type = PROTOBUF_C_TYPE_INT64, .name = "rootfs_size_in_bytes"},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "affinity_cpus", .flags = MARTLET_REPEATED, .message = &messages[325]},
};
static const uint16_t o322[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f323[] = {  // runtime.v1.WindowsContainerSecurityContext
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "run_as_username"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "credential_spec"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "host_process"},
};
static const uint16_t o323[] = {0, 1, 2};

static const martlet_field f324[] = {  // runtime.v1.WindowsContainerStats
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "attributes", .message = &messages[174]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cpu", .message = &messages[326]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "memory", .message = &messages[328]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "writable_layer", .message = &messages[327]},
};
static const uint16_t o324[] = {0, 1, 2, 3};

static const martlet_field f325[] = {  // runtime.v1.WindowsCpuGroupAffinity
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "cpu_mask"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "cpu_group"},
};
static const uint16_t o325[] = {0, 1};

static const martlet_field f326[] = {  // runtime.v1.WindowsCpuUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage_core_nano_seconds", .message = &messages[311]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage_nano_cores", .message = &messages[311]},
};
static const uint16_t o326[] = {0, 1, 2};

static const martlet_field f327[] = {  // runtime.v1.WindowsFilesystemUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "fs_id", .message = &messages[199]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "used_bytes", .message = &messages[311]},
};
static const uint16_t o327[] = {0, 1, 2};

static const martlet_field f328[] = {  // runtime.v1.WindowsMemoryUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "working_set_bytes", .message = &messages[311]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "available_bytes", .message = &messages[311]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "page_faults", .message = &messages[311]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "commit_memory_bytes", .message = &messages[311]},
};
static const uint16_t o328[] = {0, 1, 2, 3, 4};

static const martlet_field f329[] = {  // runtime.v1.WindowsNamespaceOption
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "network"},
};
static const uint16_t o329[] = {0};

static const martlet_field f330[] = {  // runtime.v1.WindowsNetworkInterfaceUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rx_bytes", .message = &messages[311]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rx_packets_dropped", .message = &messages[311]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "tx_bytes", .message = &messages[311]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "tx_packets_dropped", .message = &messages[311]},
};
static const uint16_t o330[] = {0, 1, 2, 3, 4};

static const martlet_field f331[] = {  // runtime.v1.WindowsNetworkUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "default_interface", .message = &messages[330]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "interfaces", .flags = MARTLET_REPEATED, .message = &messages[330]},
};
static const uint16_t o331[] = {0, 1, 2};

static const martlet_field f332[] = {  // runtime.v1.WindowsPodSandboxConfig
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "security_context", .message = &messages[335]},
};
static const uint16_t o332[] = {0};

static const martlet_field f333[] = {  // runtime.v1.WindowsPodSandboxStats
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cpu", .message = &messages[326]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "memory", .message = &messages[328]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "network", .message = &messages[331]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "process", .message = &messages[334]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "containers", .flags = MARTLET_REPEATED, .message = &messages[324]},
};
static const uint16_t o333[] = {0, 1, 2, 3, 4};

static const martlet_field f334[] = {  // runtime.v1.WindowsProcessUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "timestamp"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "process_count", .message = &messages[311]},
};
static const uint16_t o334[] = {0, 1};

static const martlet_field f335[] = {  // runtime.v1.WindowsSandboxSecurityContext
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "run_as_username"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "credential_spec"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "host_process"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "namespace_options", .message = &messages[329]},
};
static const uint16_t o335[] = {0, 1, 2, 3};

static const martlet_field f336[] = {  // csi.v1.VolumeCapability
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "block", .message = &messages[337]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "mount", .message = &messages[338]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "access_mode", .message = &messages[339]},
};
static const uint16_t o336[] = {0, 1, 2};

static const martlet_field f338[] = {  // csi.v1.VolumeCapability.MountVolume
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "fs_type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "mount_flags", .flags = MARTLET_REPEATED},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_mount_group"},
};
static const uint16_t o338[] = {0, 1, 2};

static const martlet_field f339[] = {  // csi.v1.VolumeCapability.AccessMode
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "mode"},
};
static const uint16_t o339[] = {0};

static const martlet_field f340[] = {  // csi.v1.NodeStageVolumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "publish_context", .flags = MARTLET_MAP},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "staging_target_path"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume_capability", .message = &messages[336]},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "secrets", .flags = MARTLET_MAP},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_context", .flags = MARTLET_MAP},
};
static const uint16_t o340[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f342[] = {  // csi.v1.NodeUnstageVolumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "staging_target_path"},
};
static const uint16_t o342[] = {0, 1};

static const martlet_field f344[] = {  // csi.v1.NodePublishVolumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "publish_context", .flags = MARTLET_MAP},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "staging_target_path"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "target_path"},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume_capability", .message = &messages[336]},
    {.number = 6, .type = PROTOBUF_C_TYPE_BOOL, .name = "readonly"},
    {.number = 7, .type = PROTOBUF_C_TYPE_STRING, .name = "secrets", .flags = MARTLET_MAP},
    {.number = 8, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_context", .flags = MARTLET_MAP},
};
static const uint16_t o344[] = {0, 1, 2, 3, 4, 5, 6, 7};

static const martlet_field f346[] = {  // csi.v1.NodeUnpublishVolumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "target_path"},
};
static const uint16_t o346[] = {0, 1};

static const martlet_field f348[] = {  // csi.v1.NodeGetVolumeStatsRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "staging_target_path"},
};
static const uint16_t o348[] = {0, 1, 2};

static const martlet_field f349[] = {  // csi.v1.VolumeUsage
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "available"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "total"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "used"},
    {.number = 4, .type = PROTOBUF_C_TYPE_ENUM, .name = "unit"},
};
static const uint16_t o349[] = {0, 1, 2, 3};

static const martlet_field f350[] = {  // csi.v1.NodeGetVolumeStatsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "usage", .flags = MARTLET_REPEATED, .message = &messages[349]},
};
static const uint16_t o350[] = {0};

static const martlet_field f351[] = {  // csi.v1.CapacityRange
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "required_bytes"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "limit_bytes"},
};
static const uint16_t o351[] = {0, 1};

static const martlet_field f352[] = {  // csi.v1.NodeExpandVolumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "capacity_range", .message = &messages[351]},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "staging_target_path"},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume_capability", .message = &messages[336]},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "secrets", .flags = MARTLET_MAP},
};
static const uint16_t o352[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f353[] = {  // csi.v1.NodeExpandVolumeResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "capacity_bytes"},
};
static const uint16_t o353[] = {0};

static const martlet_field f355[] = {  // csi.v1.NodeServiceCapability
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rpc", .message = &messages[356]},
};
static const uint16_t o355[] = {0};

static const martlet_field f356[] = {  // csi.v1.NodeServiceCapability.RPC
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "type"},
};
static const uint16_t o356[] = {0};

static const martlet_field f357[] = {  // csi.v1.NodeGetCapabilitiesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "capabilities", .flags = MARTLET_REPEATED, .message = &messages[355]},
};
static const uint16_t o357[] = {0};

static const martlet_field f359[] = {  // csi.v1.Topology
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "segments", .flags = MARTLET_MAP},
};
static const uint16_t o359[] = {0};

static const martlet_field f360[] = {  // csi.v1.NodeGetInfoResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "node_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "max_volumes_per_node"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "accessible_topology", .message = &messages[359]},
};
static const uint16_t o360[] = {0, 1, 2};

static const martlet_field f362[] = {  // csi.v1.GetPluginInfoResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "vendor_version"},
};
static const uint16_t o362[] = {0, 1};

static const martlet_field f364[] = {  // csi.v1.PluginCapability
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "service", .message = &messages[365]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume_expansion", .message = &messages[366]},
};
static const uint16_t o364[] = {0, 1};

static const martlet_field f365[] = {  // csi.v1.PluginCapability.Service
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "type"},
};
static const uint16_t o365[] = {0};

static const martlet_field f366[] = {  // csi.v1.PluginCapability.VolumeExpansion
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "type"},
};
static const uint16_t o366[] = {0};

static const martlet_field f367[] = {  // csi.v1.GetPluginCapabilitiesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "capabilities", .flags = MARTLET_REPEATED, .message = &messages[364]},
};
static const uint16_t o367[] = {0};

static const martlet_field f369[] = {  // csi.v1.ProbeResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "ready", .message = &messages[23]},
};
static const uint16_t o369[] = {0};

static const martlet_field f370[] = {  // csi.v1.VolumeContentSource
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "snapshot", .message = &messages[371]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume", .message = &messages[372]},
};
static const uint16_t o370[] = {0, 1};

static const martlet_field f371[] = {  // csi.v1.VolumeContentSource.SnapshotSource
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "snapshot_id"},
};
static const uint16_t o371[] = {0};

static const martlet_field f372[] = {  // csi.v1.VolumeContentSource.VolumeSource
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
};
static const uint16_t o372[] = {0};

static const martlet_field f373[] = {  // csi.v1.TopologyRequirement
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "requisite", .flags = MARTLET_REPEATED, .message = &messages[359]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "preferred", .flags = MARTLET_REPEATED, .message = &messages[359]},
};
static const uint16_t o373[] = {0, 1};

static const martlet_field f374[] = {  // csi.v1.CreateVolumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "capacity_range", .message = &messages[351]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume_capabilities", .flags = MARTLET_REPEATED, .message = &messages[336]},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "parameters", .flags = MARTLET_MAP},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume_content_source", .message = &messages[370]},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "accessibility_requirements", .message = &messages[373]},
};
static const uint16_t o374[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f375[] = {  // csi.v1.Volume
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "capacity_bytes"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_context", .flags = MARTLET_MAP},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "content_source", .message = &messages[370]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "accessible_topology", .flags = MARTLET_REPEATED, .message = &messages[359]},
};
static const uint16_t o375[] = {0, 1, 2, 3, 4};

static const martlet_field f376[] = {  // csi.v1.CreateVolumeResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume", .message = &messages[375]},
};
static const uint16_t o376[] = {0};

static const martlet_field f377[] = {  // csi.v1.DeleteVolumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "secrets", .flags = MARTLET_MAP},
};
static const uint16_t o377[] = {0, 1};

static const martlet_field f379[] = {  // csi.v1.ValidateVolumeCapabilitiesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume_capabilities", .flags = MARTLET_REPEATED, .message = &messages[336]},
};
static const uint16_t o379[] = {0, 1};

static const martlet_field f380[] = {  // csi.v1.ValidateVolumeCapabilitiesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "confirmed", .message = &messages[381]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "message"},
};
static const uint16_t o380[] = {0, 1};

static const martlet_field f381[] = {  // csi.v1.ValidateVolumeCapabilitiesResponse.Confirmed
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "volume_capabilities", .flags = MARTLET_REPEATED, .message = &messages[336]},
};
static const uint16_t o381[] = {0};

static const martlet_field f383[] = {  // csi.v1.ControllerServiceCapability
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "rpc", .message = &messages[384]},
};
static const uint16_t o383[] = {0};

static const martlet_field f384[] = {  // csi.v1.ControllerServiceCapability.RPC
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "type"},
};
static const uint16_t o384[] = {0};

static const martlet_field f385[] = {  // csi.v1.ControllerGetCapabilitiesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "capabilities", .flags = MARTLET_REPEATED, .message = &messages[383]},
};
static const uint16_t o385[] = {0};

static const martlet_field f386[] = {  // csi.v1.CreateSnapshotRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "source_volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "parameters", .flags = MARTLET_MAP},
};
static const uint16_t o386[] = {0, 1, 2};

static const martlet_field f387[] = {  // csi.v1.Snapshot
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "size_bytes"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "snapshot_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "source_volume_id"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "creation_time", .message = &messages[21]},
    {.number = 5, .type = PROTOBUF_C_TYPE_BOOL, .name = "ready_to_use"},
};
static const uint16_t o387[] = {0, 1, 2, 3, 4};

static const martlet_field f388[] = {  // csi.v1.CreateSnapshotResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "snapshot", .message = &messages[387]},
};
static const uint16_t o388[] = {0};

static const martlet_field f389[] = {  // csi.v1.DeleteSnapshotRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "snapshot_id"},
};
static const uint16_t o389[] = {0};

static const martlet_field f391[] = {  // csi.v1.ControllerExpandVolumeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "volume_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "capacity_range", .message = &messages[351]},
};
static const uint16_t o391[] = {0, 1};

static const martlet_field f392[] = {  // csi.v1.ControllerExpandVolumeResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "capacity_bytes"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "node_expansion_required"},
};
static const uint16_t o392[] = {0, 1};

static const martlet_field f393[] = {  // authpb.Permission
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "permType"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "range_end"},
};
static const uint16_t o393[] = {0, 1, 2};

static const martlet_field f394[] = {  // authpb.Role
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "keyPermission", .flags = MARTLET_REPEATED, .message = &messages[393]},
};
static const uint16_t o394[] = {0, 1};

static const martlet_field f395[] = {  // authpb.User
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "password"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "roles", .flags = MARTLET_REPEATED},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[396]},
};
static const uint16_t o395[] = {0, 1, 2, 3};

static const martlet_field f396[] = {  // authpb.UserAddOptions
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "no_password"},
};
static const uint16_t o396[] = {0};

static const martlet_field f397[] = {  // mvccpb.Event
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "kv", .message = &messages[398]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "prev_kv", .message = &messages[398]},
};
static const uint16_t o397[] = {0, 1, 2};

static const martlet_field f398[] = {  // mvccpb.KeyValue
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "create_revision"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "mod_revision"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "version"},
    {.number = 5, .type = PROTOBUF_C_TYPE_BYTES, .name = "value"},
    {.number = 6, .type = PROTOBUF_C_TYPE_INT64, .name = "lease"},
};
static const uint16_t o398[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f399[] = {  // etcdserverpb.AlarmMember
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "memberID"},
    {.number = 2, .type = PROTOBUF_C_TYPE_ENUM, .name = "alarm"},
};
static const uint16_t o399[] = {0, 1};

static const martlet_field f400[] = {  // etcdserverpb.AlarmRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "action"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "memberID"},
    {.number = 3, .type = PROTOBUF_C_TYPE_ENUM, .name = "alarm"},
};
static const uint16_t o400[] = {0, 1, 2};

static const martlet_field f401[] = {  // etcdserverpb.AlarmResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "alarms", .flags = MARTLET_REPEATED, .message = &messages[399]},
};
static const uint16_t o401[] = {0, 1};

static const martlet_field f403[] = {  // etcdserverpb.AuthDisableResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o403[] = {0};

static const martlet_field f405[] = {  // etcdserverpb.AuthEnableResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o405[] = {0};

static const martlet_field f406[] = {  // etcdserverpb.AuthRoleAddRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o406[] = {0};

static const martlet_field f407[] = {  // etcdserverpb.AuthRoleAddResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o407[] = {0};

static const martlet_field f408[] = {  // etcdserverpb.AuthRoleDeleteRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "role"},
};
static const uint16_t o408[] = {0};

static const martlet_field f409[] = {  // etcdserverpb.AuthRoleDeleteResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o409[] = {0};

static const martlet_field f410[] = {  // etcdserverpb.AuthRoleGetRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "role"},
};
static const uint16_t o410[] = {0};

static const martlet_field f411[] = {  // etcdserverpb.AuthRoleGetResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "perm", .flags = MARTLET_REPEATED, .message = &messages[393]},
};
static const uint16_t o411[] = {0, 1};

static const martlet_field f412[] = {  // etcdserverpb.AuthRoleGrantPermissionRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "perm", .message = &messages[393]},
};
static const uint16_t o412[] = {0, 1};

static const martlet_field f413[] = {  // etcdserverpb.AuthRoleGrantPermissionResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o413[] = {0};

static const martlet_field f415[] = {  // etcdserverpb.AuthRoleListResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "roles", .flags = MARTLET_REPEATED},
};
static const uint16_t o415[] = {0, 1};

static const martlet_field f416[] = {  // etcdserverpb.AuthRoleRevokePermissionRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "role"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "range_end"},
};
static const uint16_t o416[] = {0, 1, 2};

static const martlet_field f417[] = {  // etcdserverpb.AuthRoleRevokePermissionResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o417[] = {0};

static const martlet_field f419[] = {  // etcdserverpb.AuthStatusResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "enabled"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "authRevision"},
};
static const uint16_t o419[] = {0, 1, 2};

static const martlet_field f420[] = {  // etcdserverpb.AuthUserAddRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "password"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[396]},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "hashedPassword"},
};
static const uint16_t o420[] = {0, 1, 2, 3};

static const martlet_field f421[] = {  // etcdserverpb.AuthUserAddResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o421[] = {0};

static const martlet_field f422[] = {  // etcdserverpb.AuthUserChangePasswordRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "password"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "hashedPassword"},
};
static const uint16_t o422[] = {0, 1, 2};

static const martlet_field f423[] = {  // etcdserverpb.AuthUserChangePasswordResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o423[] = {0};

static const martlet_field f424[] = {  // etcdserverpb.AuthUserDeleteRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o424[] = {0};

static const martlet_field f425[] = {  // etcdserverpb.AuthUserDeleteResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o425[] = {0};

static const martlet_field f426[] = {  // etcdserverpb.AuthUserGetRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o426[] = {0};

static const martlet_field f427[] = {  // etcdserverpb.AuthUserGetResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "roles", .flags = MARTLET_REPEATED},
};
static const uint16_t o427[] = {0, 1};

static const martlet_field f428[] = {  // etcdserverpb.AuthUserGrantRoleRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "user"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "role"},
};
static const uint16_t o428[] = {0, 1};

static const martlet_field f429[] = {  // etcdserverpb.AuthUserGrantRoleResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o429[] = {0};

static const martlet_field f431[] = {  // etcdserverpb.AuthUserListResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "users", .flags = MARTLET_REPEATED},
};
static const uint16_t o431[] = {0, 1};

static const martlet_field f432[] = {  // etcdserverpb.AuthUserRevokeRoleRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "role"},
};
static const uint16_t o432[] = {0, 1};

static const martlet_field f433[] = {  // etcdserverpb.AuthUserRevokeRoleResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o433[] = {0};

static const martlet_field f434[] = {  // etcdserverpb.AuthenticateRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "password"},
};
static const uint16_t o434[] = {0, 1};

static const martlet_field f435[] = {  // etcdserverpb.AuthenticateResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "token"},
};
static const uint16_t o435[] = {0, 1};

static const martlet_field f436[] = {  // etcdserverpb.CompactionRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "revision"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "physical"},
};
static const uint16_t o436[] = {0, 1};

static const martlet_field f437[] = {  // etcdserverpb.CompactionResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o437[] = {0};

static const martlet_field f438[] = {  // etcdserverpb.Compare
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "result"},
    {.number = 2, .type = PROTOBUF_C_TYPE_ENUM, .name = "target"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "version", .flags = MARTLET_POINTER, .oneof = 1},
    {.number = 5, .type = PROTOBUF_C_TYPE_INT64, .name = "create_revision", .flags = MARTLET_POINTER, .oneof = 1},
    {.number = 6, .type = PROTOBUF_C_TYPE_INT64, .name = "mod_revision", .flags = MARTLET_POINTER, .oneof = 1},
    {.number = 7, .type = PROTOBUF_C_TYPE_BYTES, .name = "value", .flags = MARTLET_POINTER, .oneof = 1},
    {.number = 8, .type = PROTOBUF_C_TYPE_INT64, .name = "lease", .flags = MARTLET_POINTER, .oneof = 1},
    {.number = 64, .type = PROTOBUF_C_TYPE_BYTES, .name = "range_end"},
};
static const uint16_t o438[] = {0, 1, 2, 3, 4, 5, 6, 7, 8};

static const martlet_field f440[] = {  // etcdserverpb.DefragmentResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o440[] = {0};

static const martlet_field f441[] = {  // etcdserverpb.DeleteRangeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "range_end"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "prev_kv"},
};
static const uint16_t o441[] = {0, 1, 2};

static const martlet_field f442[] = {  // etcdserverpb.DeleteRangeResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "deleted"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "prev_kvs", .flags = MARTLET_REPEATED, .message = &messages[398]},
};
static const uint16_t o442[] = {0, 1, 2};

static const martlet_field f443[] = {  // etcdserverpb.DowngradeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "action"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
};
static const uint16_t o443[] = {0, 1};

static const martlet_field f444[] = {  // etcdserverpb.DowngradeResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
};
static const uint16_t o444[] = {0, 1};

static const martlet_field f445[] = {  // etcdserverpb.HashKVRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "revision"},
};
static const uint16_t o445[] = {0};

static const martlet_field f446[] = {  // etcdserverpb.HashKVResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "hash"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "compact_revision"},
};
static const uint16_t o446[] = {0, 1, 2};

static const martlet_field f448[] = {  // etcdserverpb.HashResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT32, .name = "hash"},
};
static const uint16_t o448[] = {0, 1};

static const martlet_field f449[] = {  // etcdserverpb.LeaseCheckpoint
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "remaining_TTL"},
};
static const uint16_t o449[] = {0, 1};

static const martlet_field f450[] = {  // etcdserverpb.LeaseCheckpointRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "checkpoints", .flags = MARTLET_REPEATED, .message = &messages[449]},
};
static const uint16_t o450[] = {0};

static const martlet_field f451[] = {  // etcdserverpb.LeaseCheckpointResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o451[] = {0};

static const martlet_field f452[] = {  // etcdserverpb.LeaseGrantRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "TTL"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
};
static const uint16_t o452[] = {0, 1};

static const martlet_field f453[] = {  // etcdserverpb.LeaseGrantResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "TTL"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "error"},
};
static const uint16_t o453[] = {0, 1, 2, 3};

static const martlet_field f454[] = {  // etcdserverpb.LeaseKeepAliveRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
};
static const uint16_t o454[] = {0};

static const martlet_field f455[] = {  // etcdserverpb.LeaseKeepAliveResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "TTL"},
};
static const uint16_t o455[] = {0, 1, 2};

static const martlet_field f457[] = {  // etcdserverpb.LeaseLeasesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "leases", .flags = MARTLET_REPEATED, .message = &messages[460]},
};
static const uint16_t o457[] = {0, 1};

static const martlet_field f458[] = {  // etcdserverpb.LeaseRevokeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
};
static const uint16_t o458[] = {0};

static const martlet_field f459[] = {  // etcdserverpb.LeaseRevokeResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o459[] = {0};

static const martlet_field f460[] = {  // etcdserverpb.LeaseStatus
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
};
static const uint16_t o460[] = {0};

static const martlet_field f461[] = {  // etcdserverpb.LeaseTimeToLiveRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "keys"},
};
static const uint16_t o461[] = {0, 1};

static const martlet_field f462[] = {  // etcdserverpb.LeaseTimeToLiveResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "TTL"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "grantedTTL"},
    {.number = 5, .type = PROTOBUF_C_TYPE_BYTES, .name = "keys", .flags = MARTLET_REPEATED},
};
static const uint16_t o462[] = {0, 1, 2, 3, 4};

static const martlet_field f463[] = {  // etcdserverpb.Member
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "ID"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "peerURLs", .flags = MARTLET_REPEATED},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "clientURLs", .flags = MARTLET_REPEATED},
    {.number = 5, .type = PROTOBUF_C_TYPE_BOOL, .name = "isLearner"},
};
static const uint16_t o463[] = {0, 1, 2, 3, 4};

static const martlet_field f464[] = {  // etcdserverpb.MemberAddRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "peerURLs", .flags = MARTLET_REPEATED},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "isLearner"},
};
static const uint16_t o464[] = {0, 1};

static const martlet_field f465[] = {  // etcdserverpb.MemberAddResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "member", .message = &messages[463]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "members", .flags = MARTLET_REPEATED, .message = &messages[463]},
};
static const uint16_t o465[] = {0, 1, 2};

static const martlet_field f466[] = {  // etcdserverpb.MemberListRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "linearizable"},
};
static const uint16_t o466[] = {0};

static const martlet_field f467[] = {  // etcdserverpb.MemberListResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "members", .flags = MARTLET_REPEATED, .message = &messages[463]},
};
static const uint16_t o467[] = {0, 1};

static const martlet_field f468[] = {  // etcdserverpb.MemberPromoteRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "ID"},
};
static const uint16_t o468[] = {0};

static const martlet_field f469[] = {  // etcdserverpb.MemberPromoteResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "members", .flags = MARTLET_REPEATED, .message = &messages[463]},
};
static const uint16_t o469[] = {0, 1};

static const martlet_field f470[] = {  // etcdserverpb.MemberRemoveRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "ID"},
};
static const uint16_t o470[] = {0};

static const martlet_field f471[] = {  // etcdserverpb.MemberRemoveResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "members", .flags = MARTLET_REPEATED, .message = &messages[463]},
};
static const uint16_t o471[] = {0, 1};

static const martlet_field f472[] = {  // etcdserverpb.MemberUpdateRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "ID"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "peerURLs", .flags = MARTLET_REPEATED},
};
static const uint16_t o472[] = {0, 1};

static const martlet_field f473[] = {  // etcdserverpb.MemberUpdateResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "members", .flags = MARTLET_REPEATED, .message = &messages[463]},
};
static const uint16_t o473[] = {0, 1};

static const martlet_field f474[] = {  // etcdserverpb.MoveLeaderRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "targetID"},
};
static const uint16_t o474[] = {0};

static const martlet_field f475[] = {  // etcdserverpb.MoveLeaderResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o475[] = {0};

static const martlet_field f476[] = {  // etcdserverpb.PutRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "value"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "lease"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "prev_kv"},
    {.number = 5, .type = PROTOBUF_C_TYPE_BOOL, .name = "ignore_value"},
    {.number = 6, .type = PROTOBUF_C_TYPE_BOOL, .name = "ignore_lease"},
};
static const uint16_t o476[] = {0, 1, 2, 3, 4, 5};

static const martlet_field f477[] = {  // etcdserverpb.PutResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "prev_kv", .message = &messages[398]},
};
static const uint16_t o477[] = {0, 1};

static const martlet_field f478[] = {  // etcdserverpb.RangeRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "range_end"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "limit"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "revision"},
    {.number = 5, .type = PROTOBUF_C_TYPE_ENUM, .name = "sort_order"},
    {.number = 6, .type = PROTOBUF_C_TYPE_ENUM, .name = "sort_target"},
    {.number = 7, .type = PROTOBUF_C_TYPE_BOOL, .name = "serializable"},
    {.number = 8, .type = PROTOBUF_C_TYPE_BOOL, .name = "keys_only"},
    {.number = 9, .type = PROTOBUF_C_TYPE_BOOL, .name = "count_only"},
    {.number = 10, .type = PROTOBUF_C_TYPE_INT64, .name = "min_mod_revision"},
    {.number = 11, .type = PROTOBUF_C_TYPE_INT64, .name = "max_mod_revision"},
    {.number = 12, .type = PROTOBUF_C_TYPE_INT64, .name = "min_create_revision"},
    {.number = 13, .type = PROTOBUF_C_TYPE_INT64, .name = "max_create_revision"},
};
static const uint16_t o478[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12};

static const martlet_field f479[] = {  // etcdserverpb.RangeResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "kvs", .flags = MARTLET_REPEATED, .message = &messages[398]},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "more"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "count"},
};
static const uint16_t o479[] = {0, 1, 2, 3};

static const martlet_field f480[] = {  // etcdserverpb.RequestOp
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "request_range", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[478]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "request_put", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[476]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "request_delete_range", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[441]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "request_txn", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[487]},
};
static const uint16_t o480[] = {0, 1, 2, 3};

static const martlet_field f481[] = {  // etcdserverpb.ResponseHeader
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "cluster_id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "member_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "revision"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "raft_term"},
};
static const uint16_t o481[] = {0, 1, 2, 3};

static const martlet_field f482[] = {  // etcdserverpb.ResponseOp
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "response_range", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[479]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "response_put", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[477]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "response_delete_range", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[442]},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "response_txn", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[488]},
};
static const uint16_t o482[] = {0, 1, 2, 3};

static const martlet_field f484[] = {  // etcdserverpb.SnapshotResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "remaining_bytes"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "blob"},
};
static const uint16_t o484[] = {0, 1, 2};

static const martlet_field f486[] = {  // etcdserverpb.StatusResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "dbSize"},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "leader"},
    {.number = 5, .type = PROTOBUF_C_TYPE_UINT64, .name = "raftIndex"},
    {.number = 6, .type = PROTOBUF_C_TYPE_UINT64, .name = "raftTerm"},
    {.number = 7, .type = PROTOBUF_C_TYPE_UINT64, .name = "raftAppliedIndex"},
    {.number = 8, .type = PROTOBUF_C_TYPE_STRING, .name = "errors", .flags = MARTLET_REPEATED},
    {.number = 9, .type = PROTOBUF_C_TYPE_INT64, .name = "dbSizeInUse"},
    {.number = 10, .type = PROTOBUF_C_TYPE_BOOL, .name = "isLearner"},
};
static const uint16_t o486[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};

static const martlet_field f487[] = {  // etcdserverpb.TxnRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "compare", .flags = MARTLET_REPEATED, .message = &messages[438]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "success", .flags = MARTLET_REPEATED, .message = &messages[480]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "failure", .flags = MARTLET_REPEATED, .message = &messages[480]},
};
static const uint16_t o487[] = {0, 1, 2};

static const martlet_field f488[] = {  // etcdserverpb.TxnResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "succeeded"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "responses", .flags = MARTLET_REPEATED, .message = &messages[482]},
};
static const uint16_t o488[] = {0, 1, 2};

static const martlet_field f489[] = {  // etcdserverpb.WatchCancelRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "watch_id"},
};
static const uint16_t o489[] = {0};

static const martlet_field f490[] = {  // etcdserverpb.WatchCreateRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "range_end"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "start_revision"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "progress_notify"},
    {.number = 5, .type = PROTOBUF_C_TYPE_ENUM, .name = "filters", .flags = MARTLET_REPEATED},
    {.number = 6, .type = PROTOBUF_C_TYPE_BOOL, .name = "prev_kv"},
    {.number = 7, .type = PROTOBUF_C_TYPE_INT64, .name = "watch_id"},
    {.number = 8, .type = PROTOBUF_C_TYPE_BOOL, .name = "fragment"},
};
static const uint16_t o490[] = {0, 1, 2, 3, 4, 5, 6, 7};

static const martlet_field f492[] = {  // etcdserverpb.WatchRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "create_request", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[490]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cancel_request", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[489]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "progress_request", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[491]},
};
static const uint16_t o492[] = {0, 1, 2};

static const martlet_field f493[] = {  // etcdserverpb.WatchResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "watch_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "created"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "canceled"},
    {.number = 5, .type = PROTOBUF_C_TYPE_INT64, .name = "compact_revision"},
    {.number = 6, .type = PROTOBUF_C_TYPE_STRING, .name = "cancel_reason"},
    {.number = 7, .type = PROTOBUF_C_TYPE_BOOL, .name = "fragment"},
    {.number = 11, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "events", .flags = MARTLET_REPEATED, .message = &messages[397]},
};
static const uint16_t o493[] = {0, 1, 2, 3, 4, 5, 6, 7};

static const martlet_field f494[] = {  // v3electionpb.CampaignRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "lease"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "value"},
};
static const uint16_t o494[] = {0, 1, 2};

static const martlet_field f495[] = {  // v3electionpb.CampaignResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "leader", .message = &messages[496]},
};
static const uint16_t o495[] = {0, 1};

static const martlet_field f496[] = {  // v3electionpb.LeaderKey
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "rev"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "lease"},
};
static const uint16_t o496[] = {0, 1, 2, 3};

static const martlet_field f497[] = {  // v3electionpb.LeaderRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "name"},
};
static const uint16_t o497[] = {0};

static const martlet_field f498[] = {  // v3electionpb.LeaderResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "kv", .message = &messages[398]},
};
static const uint16_t o498[] = {0, 1};

static const martlet_field f499[] = {  // v3electionpb.ProclaimRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "leader", .message = &messages[496]},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "value"},
};
static const uint16_t o499[] = {0, 1};

static const martlet_field f500[] = {  // v3electionpb.ProclaimResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o500[] = {0};

static const martlet_field f501[] = {  // v3electionpb.ResignRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "leader", .message = &messages[496]},
};
static const uint16_t o501[] = {0};

static const martlet_field f502[] = {  // v3electionpb.ResignResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o502[] = {0};

static const martlet_field f503[] = {  // v3lockpb.LockRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "lease"},
};
static const uint16_t o503[] = {0, 1};

static const martlet_field f504[] = {  // v3lockpb.LockResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
};
static const uint16_t o504[] = {0, 1};

static const martlet_field f505[] = {  // v3lockpb.UnlockRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "key"},
};
static const uint16_t o505[] = {0};

static const martlet_field f506[] = {  // v3lockpb.UnlockResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "header", .message = &messages[481]},
};
static const uint16_t o506[] = {0};

static const martlet_field f507[] = {  // google.rpc.Status
    {.number = 1, .type = PROTOBUF_C_TYPE_INT32, .name = "code"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "message"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "details", .flags = MARTLET_REPEATED, .message = &messages[20]},
};
static const uint16_t o507[] = {0, 1, 2};

static const martlet_field f508[] = {  // grpc.health.v1.HealthCheckRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "service"},
};
static const uint16_t o508[] = {0};

static const martlet_field f509[] = {  // grpc.health.v1.HealthCheckResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "status"},
};
static const uint16_t o509[] = {0};

static const martlet_field f511[] = {  // v2.StatusResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "healthz"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "key_id"},
};
static const uint16_t o511[] = {0, 1, 2};

static const martlet_field f512[] = {  // v2.DecryptRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "ciphertext"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "uid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "key_id"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BYTES, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o512[] = {0, 1, 2, 3};

static const martlet_field f513[] = {  // v2.DecryptResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "plaintext"},
};
static const uint16_t o513[] = {0};

static const martlet_field f514[] = {  // v2.EncryptRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "plaintext"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "uid"},
};
static const uint16_t o514[] = {0, 1};

static const martlet_field f515[] = {  // v2.EncryptResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "ciphertext"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "key_id"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "annotations", .flags = MARTLET_MAP},
};
static const uint16_t o515[] = {0, 1, 2};

static const martlet_field f516[] = {  // v2.EncryptedObject
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "encryptedData"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "keyID"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "encryptedDEKSource"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BYTES, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 5, .type = PROTOBUF_C_TYPE_ENUM, .name = "encryptedDEKSourceType"},
};
static const uint16_t o516[] = {0, 1, 2, 3, 4};

static const martlet_field f518[] = {  // v1beta1.DevicePluginOptions
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "pre_start_required"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "get_preferred_allocation_available"},
};
static const uint16_t o518[] = {0, 1};

static const martlet_field f519[] = {  // v1beta1.RegisterRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "version"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "endpoint"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "resource_name"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "options", .message = &messages[518]},
};
static const uint16_t o519[] = {0, 1, 2, 3};

static const martlet_field f520[] = {  // v1beta1.NUMANode
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "ID"},
};
static const uint16_t o520[] = {0};

static const martlet_field f521[] = {  // v1beta1.TopologyInfo
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "nodes", .flags = MARTLET_REPEATED, .message = &messages[520]},
};
static const uint16_t o521[] = {0};

static const martlet_field f522[] = {  // v1beta1.Device
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "ID"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "health"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "topology", .message = &messages[521]},
};
static const uint16_t o522[] = {0, 1, 2};

static const martlet_field f523[] = {  // v1beta1.ListAndWatchResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "devices", .flags = MARTLET_REPEATED, .message = &messages[522]},
};
static const uint16_t o523[] = {0};

static const martlet_field f524[] = {  // v1beta1.ContainerPreferredAllocationRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "available_deviceIDs", .flags = MARTLET_REPEATED},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "must_include_deviceIDs", .flags = MARTLET_REPEATED},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT32, .name = "allocation_size"},
};
static const uint16_t o524[] = {0, 1, 2};

static const martlet_field f525[] = {  // v1beta1.PreferredAllocationRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "container_requests", .flags = MARTLET_REPEATED, .message = &messages[524]},
};
static const uint16_t o525[] = {0};

static const martlet_field f526[] = {  // v1beta1.ContainerPreferredAllocationResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "deviceIDs", .flags = MARTLET_REPEATED},
};
static const uint16_t o526[] = {0};

static const martlet_field f527[] = {  // v1beta1.PreferredAllocationResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "container_responses", .flags = MARTLET_REPEATED, .message = &messages[526]},
};
static const uint16_t o527[] = {0};

static const martlet_field f528[] = {  // v1beta1.ContainerAllocateRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "devices_ids", .flags = MARTLET_REPEATED},
};
static const uint16_t o528[] = {0};

static const martlet_field f529[] = {  // v1beta1.AllocateRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "container_requests", .flags = MARTLET_REPEATED, .message = &messages[528]},
};
static const uint16_t o529[] = {0};

static const martlet_field f530[] = {  // v1beta1.Mount
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_path"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "host_path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "read_only"},
};
static const uint16_t o530[] = {0, 1, 2};

static const martlet_field f531[] = {  // v1beta1.DeviceSpec
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "container_path"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "host_path"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "permissions"},
};
static const uint16_t o531[] = {0, 1, 2};

static const martlet_field f532[] = {  // v1beta1.CDIDevice
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o532[] = {0};

static const martlet_field f533[] = {  // v1beta1.ContainerAllocateResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "envs", .flags = MARTLET_MAP},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "mounts", .flags = MARTLET_REPEATED, .message = &messages[530]},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "devices", .flags = MARTLET_REPEATED, .message = &messages[531]},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "annotations", .flags = MARTLET_MAP},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cdi_devices", .flags = MARTLET_REPEATED, .message = &messages[532]},
};
static const uint16_t o533[] = {0, 1, 2, 3, 4};

static const martlet_field f534[] = {  // v1beta1.AllocateResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "container_responses", .flags = MARTLET_REPEATED, .message = &messages[533]},
};
static const uint16_t o534[] = {0};

static const martlet_field f535[] = {  // v1beta1.PreStartContainerRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "devices_ids", .flags = MARTLET_REPEATED},
};
static const uint16_t o535[] = {0};

static const martlet_field f537[] = {  // k8s.io.kubelet.pkg.apis.dra.v1.Claim
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "namespace"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "uid"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o537[] = {0, 1, 2};

static const martlet_field f538[] = {  // k8s.io.kubelet.pkg.apis.dra.v1.Device
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "request_names", .flags = MARTLET_REPEATED},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "pool_name"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "device_name"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "cdi_device_ids", .flags = MARTLET_REPEATED},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "share_id"},
};
static const uint16_t o538[] = {0, 1, 2, 3, 4};

static const martlet_field f539[] = {  // k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourcesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "claims", .flags = MARTLET_REPEATED, .message = &messages[537]},
};
static const uint16_t o539[] = {0};

static const martlet_field f540[] = {  // k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourceResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "devices", .flags = MARTLET_REPEATED, .message = &messages[538]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "error"},
};
static const uint16_t o540[] = {0, 1};

static const martlet_field f541[] = {  // k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourcesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "claims", .flags = MARTLET_MAP, .message = &messages[540]},
};
static const uint16_t o541[] = {0};

static const martlet_field f542[] = {  // k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourcesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "claims", .flags = MARTLET_REPEATED, .message = &messages[537]},
};
static const uint16_t o542[] = {0};

static const martlet_field f543[] = {  // k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourceResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "error"},
};
static const uint16_t o543[] = {0};

static const martlet_field f544[] = {  // k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourcesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "claims", .flags = MARTLET_MAP, .message = &messages[543]},
};
static const uint16_t o544[] = {0};

static const martlet_field f545[] = {  // v1alpha1.DeviceIdentifier
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pool_name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "device_name"},
};
static const uint16_t o545[] = {0, 1};

static const martlet_field f546[] = {  // v1alpha1.DeviceHealth
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "device", .message = &messages[545]},
    {.number = 2, .type = PROTOBUF_C_TYPE_ENUM, .name = "health"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "health_check_timeout_seconds"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "message"},
};
static const uint16_t o546[] = {0, 1, 2, 3};

static const martlet_field f548[] = {  // v1alpha1.NodeWatchResourcesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "devices", .flags = MARTLET_REPEATED, .message = &messages[546]},
};
static const uint16_t o548[] = {0};

static const martlet_field f550[] = {  // pluginregistration.PluginInfo
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "endpoint"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "supported_versions", .flags = MARTLET_REPEATED},
};
static const uint16_t o550[] = {0, 1, 2, 3};

static const martlet_field f551[] = {  // pluginregistration.RegistrationStatus
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "plugin_registered"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "error"},
};
static const uint16_t o551[] = {0, 1};

static const martlet_field f553[] = {  // v1.NUMANode
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "id"},
};
static const uint16_t o553[] = {0};

static const martlet_field f554[] = {  // v1.TopologyInfo
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "nodes", .flags = MARTLET_REPEATED, .message = &messages[553]},
};
static const uint16_t o554[] = {0};

static const martlet_field f555[] = {  // v1.ContainerDevices
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "resource_name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "device_ids", .flags = MARTLET_REPEATED},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "topology", .message = &messages[554]},
};
static const uint16_t o555[] = {0, 1, 2};

static const martlet_field f556[] = {  // v1.CDIDevice
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
};
static const uint16_t o556[] = {0};

static const martlet_field f557[] = {  // v1.ClaimResource
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "cdi_devices", .flags = MARTLET_REPEATED, .message = &messages[556]},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "driver_name"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "pool_name"},
    {.number = 4, .type = PROTOBUF_C_TYPE_STRING, .name = "device_name"},
    {.number = 5, .type = PROTOBUF_C_TYPE_STRING, .name = "share_id"},
};
static const uint16_t o557[] = {0, 1, 2, 3, 4};

static const martlet_field f558[] = {  // v1.DynamicResource
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "claim_name"},
    {.number = 3, .type = PROTOBUF_C_TYPE_STRING, .name = "claim_namespace"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "claim_resources", .flags = MARTLET_REPEATED, .message = &messages[557]},
};
static const uint16_t o558[] = {0, 1, 2};

static const martlet_field f559[] = {  // v1.ContainerResources
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "devices", .flags = MARTLET_REPEATED, .message = &messages[555]},
    {.number = 3, .type = PROTOBUF_C_TYPE_INT64, .name = "cpu_ids", .flags = MARTLET_REPEATED},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "dynamic_resources", .flags = MARTLET_REPEATED, .message = &messages[558]},
};
static const uint16_t o559[] = {0, 1, 2, 3};

static const martlet_field f560[] = {  // v1.PodResources
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "namespace"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "containers", .flags = MARTLET_REPEATED, .message = &messages[559]},
};
static const uint16_t o560[] = {0, 1, 2};

static const martlet_field f562[] = {  // v1.ListPodResourcesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pod_resources", .flags = MARTLET_REPEATED, .message = &messages[560]},
};
static const uint16_t o562[] = {0};

static const martlet_field f563[] = {  // v1.GetPodResourcesRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_name"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_namespace"},
};
static const uint16_t o563[] = {0, 1};

static const martlet_field f564[] = {  // v1.GetPodResourcesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "pod_resources", .message = &messages[560]},
};
static const uint16_t o564[] = {0};

static const martlet_field f566[] = {  // v1.AllocatableResourcesResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "devices", .flags = MARTLET_REPEATED, .message = &messages[555]},
    {.number = 2, .type = PROTOBUF_C_TYPE_INT64, .name = "cpu_ids", .flags = MARTLET_REPEATED},
};
static const uint16_t o566[] = {0, 1};

static const martlet_field f568[] = {  // v1alpha1.ListPodsResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "pods", .flags = MARTLET_REPEATED},
};
static const uint16_t o568[] = {0};

static const martlet_field f569[] = {  // v1alpha1.GetPodRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "pod_uid"},
};
static const uint16_t o569[] = {0};

static const martlet_field f570[] = {  // v1alpha1.GetPodResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "pod"},
};
static const uint16_t o570[] = {0};

static const martlet_field f572[] = {  // v1alpha1.WatchPodsEvent
    {.number = 1, .type = PROTOBUF_C_TYPE_ENUM, .name = "type"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "pod"},
};
static const uint16_t o572[] = {0, 1};

static const martlet_field f573[] = {  // martlet.store.Entry
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "term"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "index"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "kind"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BYTES, .name = "data"},
};
static const uint16_t o573[] = {0, 1, 2, 3};

static const martlet_field f574[] = {  // martlet.store.VoteRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "last_index"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "last_term"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BOOL, .name = "pre_vote"},
    {.number = 4, .type = PROTOBUF_C_TYPE_BOOL, .name = "transfer"},
};
static const uint16_t o574[] = {0, 1, 2, 3};

static const martlet_field f575[] = {  // martlet.store.VoteResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_BOOL, .name = "granted"},
    {.number = 2, .type = PROTOBUF_C_TYPE_BOOL, .name = "pre_vote"},
};
static const uint16_t o575[] = {0, 1};

static const martlet_field f576[] = {  // martlet.store.Append
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "previous_index"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "previous_term"},
    {.number = 3, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "entries", .flags = MARTLET_REPEATED, .message = &messages[573]},
    {.number = 4, .type = PROTOBUF_C_TYPE_UINT64, .name = "commit_index"},
};
static const uint16_t o576[] = {0, 1, 2, 3};

static const martlet_field f577[] = {  // martlet.store.AppendAccepted
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "match_index"},
};
static const uint16_t o577[] = {0};

static const martlet_field f578[] = {  // martlet.store.AppendRejected
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "previous_index"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "hint_index"},
};
static const uint16_t o578[] = {0, 1};

static const martlet_field f579[] = {  // martlet.store.Heartbeat
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "commit_index"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "round"},
};
static const uint16_t o579[] = {0, 1};

static const martlet_field f580[] = {  // martlet.store.HeartbeatResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "round"},
};
static const uint16_t o580[] = {0};

static const martlet_field f581[] = {  // martlet.store.Proposal
    {.number = 1, .type = PROTOBUF_C_TYPE_BYTES, .name = "data", .flags = MARTLET_REPEATED},
};
static const uint16_t o581[] = {0};

static const martlet_field f582[] = {  // martlet.store.ReadRequest
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "id"},
};
static const uint16_t o582[] = {0};

static const martlet_field f583[] = {  // martlet.store.ReadResponse
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "id"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "index"},
};
static const uint16_t o583[] = {0, 1};

static const martlet_field f584[] = {  // martlet.store.Snapshot
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "index"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "term"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "membership"},
};
static const uint16_t o584[] = {0, 1, 2};

static const martlet_field f586[] = {  // martlet.store.RaftMessage
    {.number = 1, .type = PROTOBUF_C_TYPE_UINT64, .name = "from"},
    {.number = 2, .type = PROTOBUF_C_TYPE_UINT64, .name = "to"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT64, .name = "term"},
    {.number = 4, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "vote_request", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[574]},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "vote_response", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[575]},
    {.number = 6, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "append", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[576]},
    {.number = 7, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "append_accepted", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[577]},
    {.number = 8, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "append_rejected", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[578]},
    {.number = 9, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "heartbeat", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[579]},
    {.number = 10, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "heartbeat_response", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[580]},
    {.number = 11, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "proposal", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[581]},
    {.number = 12, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "read_request", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[582]},
    {.number = 13, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "read_response", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[583]},
    {.number = 14, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "snapshot", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[584]},
    {.number = 15, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "timeout_now", .flags = MARTLET_POINTER, .oneof = 1, .message = &messages[585]},
};
static const uint16_t o586[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14};

static const martlet_field f587[] = {  // martlet.store.RaftBatch
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "messages", .flags = MARTLET_REPEATED, .message = &messages[586]},
};
static const uint16_t o587[] = {0};

static const martlet_field f589[] = {  // martlet.store.SnapshotChunk
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "announcement", .message = &messages[586]},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "data"},
    {.number = 3, .type = PROTOBUF_C_TYPE_UINT32, .name = "checksum"},
};
static const uint16_t o589[] = {0, 1, 2};

static const martlet_field f591[] = {  // martlet.store.LeaseRenewal
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "id"},
};
static const uint16_t o591[] = {0};

static const martlet_field f592[] = {  // martlet.store.LeaseRemainder
    {.number = 1, .type = PROTOBUF_C_TYPE_INT64, .name = "ttl"},
};
static const uint16_t o592[] = {0};

static const martlet_field f593[] = {  // ttrpc.Request
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "service"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "method"},
    {.number = 3, .type = PROTOBUF_C_TYPE_BYTES, .name = "payload"},
    {.number = 4, .type = PROTOBUF_C_TYPE_INT64, .name = "timeout_nano"},
    {.number = 5, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "metadata", .flags = MARTLET_REPEATED, .message = &messages[596]},
};
static const uint16_t o593[] = {0, 1, 2, 3, 4};

static const martlet_field f594[] = {  // ttrpc.Response
    {.number = 1, .type = PROTOBUF_C_TYPE_MESSAGE, .name = "status", .message = &messages[507]},
    {.number = 2, .type = PROTOBUF_C_TYPE_BYTES, .name = "payload"},
};
static const uint16_t o594[] = {0, 1};

static const martlet_field f595[] = {  // ttrpc.StringList
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "list", .flags = MARTLET_REPEATED},
};
static const uint16_t o595[] = {0};

static const martlet_field f596[] = {  // ttrpc.KeyValue
    {.number = 1, .type = PROTOBUF_C_TYPE_STRING, .name = "key"},
    {.number = 2, .type = PROTOBUF_C_TYPE_STRING, .name = "value"},
};
static const uint16_t o596[] = {0, 1};

static const martlet_message messages[597] = {
    {.name = "martlet.cloud.v1.GetProviderInfoRequest", .short_name = "GetProviderInfoRequest", .descriptor = &martlet__cloud__v1__get_provider_info_request__descriptor},
    {.name = "martlet.cloud.v1.GetProviderInfoResponse", .short_name = "GetProviderInfoResponse", .descriptor = &martlet__cloud__v1__get_provider_info_response__descriptor, .fields = f1, .json_order = o1, .field_count = 4},
    {.name = "martlet.cloud.v1.NodeAddress", .short_name = "NodeAddress", .descriptor = &martlet__cloud__v1__node_address__descriptor, .fields = f2, .json_order = o2, .field_count = 2},
    {.name = "martlet.cloud.v1.Node", .short_name = "Node", .descriptor = &martlet__cloud__v1__node__descriptor, .fields = f3, .json_order = o3, .field_count = 3},
    {.name = "martlet.cloud.v1.GetInstanceRequest", .short_name = "GetInstanceRequest", .descriptor = &martlet__cloud__v1__get_instance_request__descriptor, .fields = f4, .json_order = o4, .field_count = 1},
    {.name = "martlet.cloud.v1.GetInstanceResponse", .short_name = "GetInstanceResponse", .descriptor = &martlet__cloud__v1__get_instance_response__descriptor, .fields = f5, .json_order = o5, .field_count = 7},
    {.name = "martlet.cloud.v1.Route", .short_name = "Route", .descriptor = &martlet__cloud__v1__route__descriptor, .fields = f6, .json_order = o6, .field_count = 2},
    {.name = "martlet.cloud.v1.ListRoutesRequest", .short_name = "ListRoutesRequest", .descriptor = &martlet__cloud__v1__list_routes_request__descriptor, .fields = f7, .json_order = o7, .field_count = 1},
    {.name = "martlet.cloud.v1.ListRoutesResponse", .short_name = "ListRoutesResponse", .descriptor = &martlet__cloud__v1__list_routes_response__descriptor, .fields = f8, .json_order = o8, .field_count = 1},
    {.name = "martlet.cloud.v1.CreateRouteRequest", .short_name = "CreateRouteRequest", .descriptor = &martlet__cloud__v1__create_route_request__descriptor, .fields = f9, .json_order = o9, .field_count = 2},
    {.name = "martlet.cloud.v1.CreateRouteResponse", .short_name = "CreateRouteResponse", .descriptor = &martlet__cloud__v1__create_route_response__descriptor},
    {.name = "martlet.cloud.v1.DeleteRouteRequest", .short_name = "DeleteRouteRequest", .descriptor = &martlet__cloud__v1__delete_route_request__descriptor, .fields = f11, .json_order = o11, .field_count = 2},
    {.name = "martlet.cloud.v1.DeleteRouteResponse", .short_name = "DeleteRouteResponse", .descriptor = &martlet__cloud__v1__delete_route_response__descriptor},
    {.name = "martlet.cloud.v1.Port", .short_name = "Port", .descriptor = &martlet__cloud__v1__port__descriptor, .fields = f13, .json_order = o13, .field_count = 5},
    {.name = "martlet.cloud.v1.LoadBalancer", .short_name = "LoadBalancer", .descriptor = &martlet__cloud__v1__load_balancer__descriptor, .fields = f14, .json_order = o14, .field_count = 12},
    {.name = "martlet.cloud.v1.Ingress", .short_name = "Ingress", .descriptor = &martlet__cloud__v1__ingress__descriptor, .fields = f15, .json_order = o15, .field_count = 3},
    {.name = "martlet.cloud.v1.EnsureLoadBalancerRequest", .short_name = "EnsureLoadBalancerRequest", .descriptor = &martlet__cloud__v1__ensure_load_balancer_request__descriptor, .fields = f16, .json_order = o16, .field_count = 3},
    {.name = "martlet.cloud.v1.EnsureLoadBalancerResponse", .short_name = "EnsureLoadBalancerResponse", .descriptor = &martlet__cloud__v1__ensure_load_balancer_response__descriptor, .fields = f17, .json_order = o17, .field_count = 1},
    {.name = "martlet.cloud.v1.DeleteLoadBalancerRequest", .short_name = "DeleteLoadBalancerRequest", .descriptor = &martlet__cloud__v1__delete_load_balancer_request__descriptor, .fields = f18, .json_order = o18, .field_count = 2},
    {.name = "martlet.cloud.v1.DeleteLoadBalancerResponse", .short_name = "DeleteLoadBalancerResponse", .descriptor = &martlet__cloud__v1__delete_load_balancer_response__descriptor},
    {.name = "google.protobuf.Any", .short_name = "Any", .descriptor = &google__protobuf__any__descriptor, .fields = f20, .json_order = o20, .field_count = 2},
    {.name = "google.protobuf.Timestamp", .short_name = "Timestamp", .descriptor = &google__protobuf__timestamp__descriptor, .fields = f21, .json_order = o21, .field_count = 2},
    {.name = "google.protobuf.Empty", .short_name = "Empty", .descriptor = &google__protobuf__empty__descriptor},
    {.name = "google.protobuf.BoolValue", .short_name = "BoolValue", .descriptor = &google__protobuf__bool_value__descriptor, .fields = f23, .json_order = o23, .field_count = 1},
    {.name = "containerd.runtime.bootstrap.v1.BootstrapParams", .short_name = "BootstrapParams", .descriptor = &containerd__runtime__bootstrap__v1__bootstrap_params__descriptor, .fields = f24, .json_order = o24, .field_count = 9},
    {.name = "containerd.runtime.bootstrap.v1.BootstrapResult", .short_name = "BootstrapResult", .descriptor = &containerd__runtime__bootstrap__v1__bootstrap_result__descriptor, .fields = f25, .json_order = o25, .field_count = 5},
    {.name = "containerd.runtime.bootstrap.v1.Extension", .short_name = "Extension", .descriptor = &containerd__runtime__bootstrap__v1__extension__descriptor, .fields = f26, .json_order = o26, .field_count = 1},
    {.name = "io.containerd.cgroups.v1.CPUStat", .short_name = "CPUStat", .descriptor = &io__containerd__cgroups__v1__cpustat__descriptor, .fields = f27, .json_order = o27, .field_count = 1},
    {.name = "io.containerd.cgroups.v1.CPUUsage", .short_name = "CPUUsage", .descriptor = &io__containerd__cgroups__v1__cpuusage__descriptor, .fields = f28, .json_order = o28, .field_count = 3},
    {.name = "io.containerd.cgroups.v1.MemoryEntry", .short_name = "MemoryEntry", .descriptor = &io__containerd__cgroups__v1__memory_entry__descriptor, .fields = f29, .json_order = o29, .field_count = 4},
    {.name = "io.containerd.cgroups.v1.MemoryStat", .short_name = "MemoryStat", .descriptor = &io__containerd__cgroups__v1__memory_stat__descriptor, .fields = f30, .json_order = o30, .field_count = 6},
    {.name = "io.containerd.cgroups.v1.Metrics", .short_name = "Metrics", .descriptor = &io__containerd__cgroups__v1__metrics__descriptor, .fields = f31, .json_order = o31, .field_count = 3},
    {.name = "io.containerd.cgroups.v1.PidsStat", .short_name = "PidsStat", .descriptor = &io__containerd__cgroups__v1__pids_stat__descriptor, .fields = f32, .json_order = o32, .field_count = 2},
    {.name = "io.containerd.cgroups.v2.CPUStat", .short_name = "CPUStat", .descriptor = &io__containerd__cgroups__v2__cpustat__descriptor, .fields = f33, .json_order = o33, .field_count = 9},
    {.name = "io.containerd.cgroups.v2.HugeTlbStat", .short_name = "HugeTlbStat", .descriptor = &io__containerd__cgroups__v2__huge_tlb_stat__descriptor, .fields = f34, .json_order = o34, .field_count = 4},
    {.name = "io.containerd.cgroups.v2.IOEntry", .short_name = "IOEntry", .descriptor = &io__containerd__cgroups__v2__ioentry__descriptor, .fields = f35, .json_order = o35, .field_count = 6},
    {.name = "io.containerd.cgroups.v2.IOStat", .short_name = "IOStat", .descriptor = &io__containerd__cgroups__v2__iostat__descriptor, .fields = f36, .json_order = o36, .field_count = 2},
    {.name = "io.containerd.cgroups.v2.MemoryEvents", .short_name = "MemoryEvents", .descriptor = &io__containerd__cgroups__v2__memory_events__descriptor, .fields = f37, .json_order = o37, .field_count = 6},
    {.name = "io.containerd.cgroups.v2.MemoryStat", .short_name = "MemoryStat", .descriptor = &io__containerd__cgroups__v2__memory_stat__descriptor, .fields = f38, .json_order = o38, .field_count = 38},
    {.name = "io.containerd.cgroups.v2.Metrics", .short_name = "Metrics", .descriptor = &io__containerd__cgroups__v2__metrics__descriptor, .fields = f39, .json_order = o39, .field_count = 8},
    {.name = "io.containerd.cgroups.v2.NetworkStat", .short_name = "NetworkStat", .descriptor = &io__containerd__cgroups__v2__network_stat__descriptor, .fields = f40, .json_order = o40, .field_count = 9},
    {.name = "io.containerd.cgroups.v2.PSIData", .short_name = "PSIData", .descriptor = &io__containerd__cgroups__v2__psidata__descriptor, .fields = f41, .json_order = o41, .field_count = 4},
    {.name = "io.containerd.cgroups.v2.PSIStats", .short_name = "PSIStats", .descriptor = &io__containerd__cgroups__v2__psistats__descriptor, .fields = f42, .json_order = o42, .field_count = 2},
    {.name = "io.containerd.cgroups.v2.PidsStat", .short_name = "PidsStat", .descriptor = &io__containerd__cgroups__v2__pids_stat__descriptor, .fields = f43, .json_order = o43, .field_count = 2},
    {.name = "io.containerd.cgroups.v2.RdmaEntry", .short_name = "RdmaEntry", .descriptor = &io__containerd__cgroups__v2__rdma_entry__descriptor, .fields = f44, .json_order = o44, .field_count = 3},
    {.name = "io.containerd.cgroups.v2.RdmaStat", .short_name = "RdmaStat", .descriptor = &io__containerd__cgroups__v2__rdma_stat__descriptor, .fields = f45, .json_order = o45, .field_count = 2},
    {.name = "containerd.types.ActivationInfo", .short_name = "ActivationInfo", .descriptor = &containerd__types__activation_info__descriptor, .fields = f46, .json_order = o46, .field_count = 4},
    {.name = "containerd.types.ActiveMount", .short_name = "ActiveMount", .descriptor = &containerd__types__active_mount__descriptor, .fields = f47, .json_order = o47, .field_count = 4},
    {.name = "containerd.types.Descriptor", .short_name = "Descriptor", .descriptor = &containerd__types__descriptor__descriptor, .fields = f48, .json_order = o48, .field_count = 4},
    {.name = "containerd.types.Envelope", .short_name = "Envelope", .descriptor = &containerd__types__envelope__descriptor, .fields = f49, .json_order = o49, .field_count = 4},
    {.name = "containerd.types.Metric", .short_name = "Metric", .descriptor = &containerd__types__metric__descriptor, .fields = f50, .json_order = o50, .field_count = 3},
    {.name = "containerd.types.Mount", .short_name = "Mount", .descriptor = &containerd__types__mount__descriptor, .fields = f51, .json_order = o51, .field_count = 4},
    {.name = "containerd.types.Platform", .short_name = "Platform", .descriptor = &containerd__types__platform__descriptor, .fields = f52, .json_order = o52, .field_count = 5},
    {.name = "containerd.types.RuntimeInfo", .short_name = "RuntimeInfo", .descriptor = &containerd__types__runtime_info__descriptor, .fields = f53, .json_order = o53, .field_count = 5},
    {.name = "containerd.types.RuntimeRequest", .short_name = "RuntimeRequest", .descriptor = &containerd__types__runtime_request__descriptor, .fields = f54, .json_order = o54, .field_count = 2},
    {.name = "containerd.types.RuntimeVersion", .short_name = "RuntimeVersion", .descriptor = &containerd__types__runtime_version__descriptor, .fields = f55, .json_order = o55, .field_count = 2},
    {.name = "containerd.types.Sandbox", .short_name = "Sandbox", .descriptor = &containerd__types__sandbox__descriptor, .fields = f56, .json_order = o56, .field_count = 8},
    {.name = "containerd.types.Sandbox.Runtime", .short_name = "Runtime", .descriptor = &containerd__types__sandbox__runtime__descriptor, .fields = f57, .json_order = o57, .field_count = 2},
    {.name = "containerd.events.ContainerCreate", .short_name = "ContainerCreate", .descriptor = &containerd__events__container_create__descriptor, .fields = f58, .json_order = o58, .field_count = 3},
    {.name = "containerd.events.ContainerCreate.Runtime", .short_name = "Runtime", .descriptor = &containerd__events__container_create__runtime__descriptor, .fields = f59, .json_order = o59, .field_count = 2},
    {.name = "containerd.events.ContainerDelete", .short_name = "ContainerDelete", .descriptor = &containerd__events__container_delete__descriptor, .fields = f60, .json_order = o60, .field_count = 1},
    {.name = "containerd.events.ContainerUpdate", .short_name = "ContainerUpdate", .descriptor = &containerd__events__container_update__descriptor, .fields = f61, .json_order = o61, .field_count = 4},
    {.name = "containerd.events.ContentCreate", .short_name = "ContentCreate", .descriptor = &containerd__events__content_create__descriptor, .fields = f62, .json_order = o62, .field_count = 2},
    {.name = "containerd.events.ContentDelete", .short_name = "ContentDelete", .descriptor = &containerd__events__content_delete__descriptor, .fields = f63, .json_order = o63, .field_count = 1},
    {.name = "containerd.events.NamespaceCreate", .short_name = "NamespaceCreate", .descriptor = &containerd__events__namespace_create__descriptor, .fields = f64, .json_order = o64, .field_count = 2},
    {.name = "containerd.events.NamespaceDelete", .short_name = "NamespaceDelete", .descriptor = &containerd__events__namespace_delete__descriptor, .fields = f65, .json_order = o65, .field_count = 1},
    {.name = "containerd.events.NamespaceUpdate", .short_name = "NamespaceUpdate", .descriptor = &containerd__events__namespace_update__descriptor, .fields = f66, .json_order = o66, .field_count = 2},
    {.name = "containerd.events.SandboxCreate", .short_name = "SandboxCreate", .descriptor = &containerd__events__sandbox_create__descriptor, .fields = f67, .json_order = o67, .field_count = 1},
    {.name = "containerd.events.SandboxExit", .short_name = "SandboxExit", .descriptor = &containerd__events__sandbox_exit__descriptor, .fields = f68, .json_order = o68, .field_count = 3},
    {.name = "containerd.events.SandboxStart", .short_name = "SandboxStart", .descriptor = &containerd__events__sandbox_start__descriptor, .fields = f69, .json_order = o69, .field_count = 1},
    {.name = "containerd.events.SnapshotCommit", .short_name = "SnapshotCommit", .descriptor = &containerd__events__snapshot_commit__descriptor, .fields = f70, .json_order = o70, .field_count = 3},
    {.name = "containerd.events.SnapshotPrepare", .short_name = "SnapshotPrepare", .descriptor = &containerd__events__snapshot_prepare__descriptor, .fields = f71, .json_order = o71, .field_count = 3},
    {.name = "containerd.events.SnapshotRemove", .short_name = "SnapshotRemove", .descriptor = &containerd__events__snapshot_remove__descriptor, .fields = f72, .json_order = o72, .field_count = 2},
    {.name = "containerd.events.TaskCheckpointed", .short_name = "TaskCheckpointed", .descriptor = &containerd__events__task_checkpointed__descriptor, .fields = f73, .json_order = o73, .field_count = 2},
    {.name = "containerd.events.TaskCreate", .short_name = "TaskCreate", .descriptor = &containerd__events__task_create__descriptor, .fields = f74, .json_order = o74, .field_count = 6},
    {.name = "containerd.events.TaskDelete", .short_name = "TaskDelete", .descriptor = &containerd__events__task_delete__descriptor, .fields = f75, .json_order = o75, .field_count = 5},
    {.name = "containerd.events.TaskExecAdded", .short_name = "TaskExecAdded", .descriptor = &containerd__events__task_exec_added__descriptor, .fields = f76, .json_order = o76, .field_count = 2},
    {.name = "containerd.events.TaskExecStarted", .short_name = "TaskExecStarted", .descriptor = &containerd__events__task_exec_started__descriptor, .fields = f77, .json_order = o77, .field_count = 3},
    {.name = "containerd.events.TaskExit", .short_name = "TaskExit", .descriptor = &containerd__events__task_exit__descriptor, .fields = f78, .json_order = o78, .field_count = 5},
    {.name = "containerd.events.TaskIO", .short_name = "TaskIO", .descriptor = &containerd__events__task_io__descriptor, .fields = f79, .json_order = o79, .field_count = 4},
    {.name = "containerd.events.TaskOOM", .short_name = "TaskOOM", .descriptor = &containerd__events__task_oom__descriptor, .fields = f80, .json_order = o80, .field_count = 1},
    {.name = "containerd.events.TaskPaused", .short_name = "TaskPaused", .descriptor = &containerd__events__task_paused__descriptor, .fields = f81, .json_order = o81, .field_count = 1},
    {.name = "containerd.events.TaskResumed", .short_name = "TaskResumed", .descriptor = &containerd__events__task_resumed__descriptor, .fields = f82, .json_order = o82, .field_count = 1},
    {.name = "containerd.events.TaskStart", .short_name = "TaskStart", .descriptor = &containerd__events__task_start__descriptor, .fields = f83, .json_order = o83, .field_count = 2},
    {.name = "containerd.services.events.v1.ForwardRequest", .short_name = "ForwardRequest", .descriptor = &containerd__services__events__v1__forward_request__descriptor, .fields = f84, .json_order = o84, .field_count = 1},
    {.name = "containerd.services.events.v1.PublishRequest", .short_name = "PublishRequest", .descriptor = &containerd__services__events__v1__publish_request__descriptor, .fields = f85, .json_order = o85, .field_count = 2},
    {.name = "containerd.services.events.v1.SubscribeRequest", .short_name = "SubscribeRequest", .descriptor = &containerd__services__events__v1__subscribe_request__descriptor, .fields = f86, .json_order = o86, .field_count = 1},
    {.name = "containerd.services.events.ttrpc.v1.ForwardRequest", .short_name = "ForwardRequest", .descriptor = &containerd__services__events__ttrpc__v1__forward_request__descriptor, .fields = f87, .json_order = o87, .field_count = 1},
    {.name = "containerd.runc.v1.CheckpointOptions", .short_name = "CheckpointOptions", .descriptor = &containerd__runc__v1__checkpoint_options__descriptor, .fields = f88, .json_order = o88, .field_count = 9},
    {.name = "containerd.runc.v1.Options", .short_name = "Options", .descriptor = &containerd__runc__v1__options__descriptor, .fields = f89, .json_order = o89, .field_count = 12},
    {.name = "containerd.runc.v1.ProcessDetails", .short_name = "ProcessDetails", .descriptor = &containerd__runc__v1__process_details__descriptor, .fields = f90, .json_order = o90, .field_count = 1},
    {.name = "runtimeoptions.v1.Options", .short_name = "Options", .descriptor = &runtimeoptions__v1__options__descriptor, .fields = f91, .json_order = o91, .field_count = 3},
    {.name = "containerd.runtime.sandbox.v1.CreateSandboxRequest", .short_name = "CreateSandboxRequest", .descriptor = &containerd__runtime__sandbox__v1__create_sandbox_request__descriptor, .fields = f92, .json_order = o92, .field_count = 6},
    {.name = "containerd.runtime.sandbox.v1.CreateSandboxResponse", .short_name = "CreateSandboxResponse", .descriptor = &containerd__runtime__sandbox__v1__create_sandbox_response__descriptor},
    {.name = "containerd.runtime.sandbox.v1.PingRequest", .short_name = "PingRequest", .descriptor = &containerd__runtime__sandbox__v1__ping_request__descriptor, .fields = f94, .json_order = o94, .field_count = 1},
    {.name = "containerd.runtime.sandbox.v1.PingResponse", .short_name = "PingResponse", .descriptor = &containerd__runtime__sandbox__v1__ping_response__descriptor},
    {.name = "containerd.runtime.sandbox.v1.PlatformRequest", .short_name = "PlatformRequest", .descriptor = &containerd__runtime__sandbox__v1__platform_request__descriptor, .fields = f96, .json_order = o96, .field_count = 1},
    {.name = "containerd.runtime.sandbox.v1.PlatformResponse", .short_name = "PlatformResponse", .descriptor = &containerd__runtime__sandbox__v1__platform_response__descriptor, .fields = f97, .json_order = o97, .field_count = 1},
    {.name = "containerd.runtime.sandbox.v1.SandboxMetricsRequest", .short_name = "SandboxMetricsRequest", .descriptor = &containerd__runtime__sandbox__v1__sandbox_metrics_request__descriptor, .fields = f98, .json_order = o98, .field_count = 1},
    {.name = "containerd.runtime.sandbox.v1.SandboxMetricsResponse", .short_name = "SandboxMetricsResponse", .descriptor = &containerd__runtime__sandbox__v1__sandbox_metrics_response__descriptor, .fields = f99, .json_order = o99, .field_count = 1},
    {.name = "containerd.runtime.sandbox.v1.SandboxStatusRequest", .short_name = "SandboxStatusRequest", .descriptor = &containerd__runtime__sandbox__v1__sandbox_status_request__descriptor, .fields = f100, .json_order = o100, .field_count = 2},
    {.name = "containerd.runtime.sandbox.v1.SandboxStatusResponse", .short_name = "SandboxStatusResponse", .descriptor = &containerd__runtime__sandbox__v1__sandbox_status_response__descriptor, .fields = f101, .json_order = o101, .field_count = 7},
    {.name = "containerd.runtime.sandbox.v1.ShutdownSandboxRequest", .short_name = "ShutdownSandboxRequest", .descriptor = &containerd__runtime__sandbox__v1__shutdown_sandbox_request__descriptor, .fields = f102, .json_order = o102, .field_count = 1},
    {.name = "containerd.runtime.sandbox.v1.ShutdownSandboxResponse", .short_name = "ShutdownSandboxResponse", .descriptor = &containerd__runtime__sandbox__v1__shutdown_sandbox_response__descriptor},
    {.name = "containerd.runtime.sandbox.v1.StartSandboxRequest", .short_name = "StartSandboxRequest", .descriptor = &containerd__runtime__sandbox__v1__start_sandbox_request__descriptor, .fields = f104, .json_order = o104, .field_count = 1},
    {.name = "containerd.runtime.sandbox.v1.StartSandboxResponse", .short_name = "StartSandboxResponse", .descriptor = &containerd__runtime__sandbox__v1__start_sandbox_response__descriptor, .fields = f105, .json_order = o105, .field_count = 3},
    {.name = "containerd.runtime.sandbox.v1.StopSandboxRequest", .short_name = "StopSandboxRequest", .descriptor = &containerd__runtime__sandbox__v1__stop_sandbox_request__descriptor, .fields = f106, .json_order = o106, .field_count = 2},
    {.name = "containerd.runtime.sandbox.v1.StopSandboxResponse", .short_name = "StopSandboxResponse", .descriptor = &containerd__runtime__sandbox__v1__stop_sandbox_response__descriptor},
    {.name = "containerd.runtime.sandbox.v1.UpdateSandboxRequest", .short_name = "UpdateSandboxRequest", .descriptor = &containerd__runtime__sandbox__v1__update_sandbox_request__descriptor, .fields = f108, .json_order = o108, .field_count = 3},
    {.name = "containerd.runtime.sandbox.v1.UpdateSandboxResponse", .short_name = "UpdateSandboxResponse", .descriptor = &containerd__runtime__sandbox__v1__update_sandbox_response__descriptor},
    {.name = "containerd.runtime.sandbox.v1.WaitSandboxRequest", .short_name = "WaitSandboxRequest", .descriptor = &containerd__runtime__sandbox__v1__wait_sandbox_request__descriptor, .fields = f110, .json_order = o110, .field_count = 1},
    {.name = "containerd.runtime.sandbox.v1.WaitSandboxResponse", .short_name = "WaitSandboxResponse", .descriptor = &containerd__runtime__sandbox__v1__wait_sandbox_response__descriptor, .fields = f111, .json_order = o111, .field_count = 2},
    {.name = "containerd.v1.types.Process", .short_name = "Process", .descriptor = &containerd__v1__types__process__descriptor, .fields = f112, .json_order = o112, .field_count = 10},
    {.name = "containerd.v1.types.ProcessInfo", .short_name = "ProcessInfo", .descriptor = &containerd__v1__types__process_info__descriptor, .fields = f113, .json_order = o113, .field_count = 2},
    {.name = "containerd.task.v2.CheckpointTaskRequest", .short_name = "CheckpointTaskRequest", .descriptor = &containerd__task__v2__checkpoint_task_request__descriptor, .fields = f114, .json_order = o114, .field_count = 3},
    {.name = "containerd.task.v2.CloseIORequest", .short_name = "CloseIORequest", .descriptor = &containerd__task__v2__close_iorequest__descriptor, .fields = f115, .json_order = o115, .field_count = 3},
    {.name = "containerd.task.v2.ConnectRequest", .short_name = "ConnectRequest", .descriptor = &containerd__task__v2__connect_request__descriptor, .fields = f116, .json_order = o116, .field_count = 1},
    {.name = "containerd.task.v2.ConnectResponse", .short_name = "ConnectResponse", .descriptor = &containerd__task__v2__connect_response__descriptor, .fields = f117, .json_order = o117, .field_count = 3},
    {.name = "containerd.task.v2.CreateTaskRequest", .short_name = "CreateTaskRequest", .descriptor = &containerd__task__v2__create_task_request__descriptor, .fields = f118, .json_order = o118, .field_count = 10},
    {.name = "containerd.task.v2.CreateTaskResponse", .short_name = "CreateTaskResponse", .descriptor = &containerd__task__v2__create_task_response__descriptor, .fields = f119, .json_order = o119, .field_count = 1},
    {.name = "containerd.task.v2.DeleteRequest", .short_name = "DeleteRequest", .descriptor = &containerd__task__v2__delete_request__descriptor, .fields = f120, .json_order = o120, .field_count = 2},
    {.name = "containerd.task.v2.DeleteResponse", .short_name = "DeleteResponse", .descriptor = &containerd__task__v2__delete_response__descriptor, .fields = f121, .json_order = o121, .field_count = 3},
    {.name = "containerd.task.v2.ExecProcessRequest", .short_name = "ExecProcessRequest", .descriptor = &containerd__task__v2__exec_process_request__descriptor, .fields = f122, .json_order = o122, .field_count = 7},
    {.name = "containerd.task.v2.ExecProcessResponse", .short_name = "ExecProcessResponse", .descriptor = &containerd__task__v2__exec_process_response__descriptor},
    {.name = "containerd.task.v2.KillRequest", .short_name = "KillRequest", .descriptor = &containerd__task__v2__kill_request__descriptor, .fields = f124, .json_order = o124, .field_count = 4},
    {.name = "containerd.task.v2.PauseRequest", .short_name = "PauseRequest", .descriptor = &containerd__task__v2__pause_request__descriptor, .fields = f125, .json_order = o125, .field_count = 1},
    {.name = "containerd.task.v2.PidsRequest", .short_name = "PidsRequest", .descriptor = &containerd__task__v2__pids_request__descriptor, .fields = f126, .json_order = o126, .field_count = 1},
    {.name = "containerd.task.v2.PidsResponse", .short_name = "PidsResponse", .descriptor = &containerd__task__v2__pids_response__descriptor, .fields = f127, .json_order = o127, .field_count = 1},
    {.name = "containerd.task.v2.ResizePtyRequest", .short_name = "ResizePtyRequest", .descriptor = &containerd__task__v2__resize_pty_request__descriptor, .fields = f128, .json_order = o128, .field_count = 4},
    {.name = "containerd.task.v2.ResumeRequest", .short_name = "ResumeRequest", .descriptor = &containerd__task__v2__resume_request__descriptor, .fields = f129, .json_order = o129, .field_count = 1},
    {.name = "containerd.task.v2.ShutdownRequest", .short_name = "ShutdownRequest", .descriptor = &containerd__task__v2__shutdown_request__descriptor, .fields = f130, .json_order = o130, .field_count = 2},
    {.name = "containerd.task.v2.StartRequest", .short_name = "StartRequest", .descriptor = &containerd__task__v2__start_request__descriptor, .fields = f131, .json_order = o131, .field_count = 2},
    {.name = "containerd.task.v2.StartResponse", .short_name = "StartResponse", .descriptor = &containerd__task__v2__start_response__descriptor, .fields = f132, .json_order = o132, .field_count = 1},
    {.name = "containerd.task.v2.StateRequest", .short_name = "StateRequest", .descriptor = &containerd__task__v2__state_request__descriptor, .fields = f133, .json_order = o133, .field_count = 2},
    {.name = "containerd.task.v2.StateResponse", .short_name = "StateResponse", .descriptor = &containerd__task__v2__state_response__descriptor, .fields = f134, .json_order = o134, .field_count = 11},
    {.name = "containerd.task.v2.StatsRequest", .short_name = "StatsRequest", .descriptor = &containerd__task__v2__stats_request__descriptor, .fields = f135, .json_order = o135, .field_count = 1},
    {.name = "containerd.task.v2.StatsResponse", .short_name = "StatsResponse", .descriptor = &containerd__task__v2__stats_response__descriptor, .fields = f136, .json_order = o136, .field_count = 1},
    {.name = "containerd.task.v2.UpdateTaskRequest", .short_name = "UpdateTaskRequest", .descriptor = &containerd__task__v2__update_task_request__descriptor, .fields = f137, .json_order = o137, .field_count = 3},
    {.name = "containerd.task.v2.WaitRequest", .short_name = "WaitRequest", .descriptor = &containerd__task__v2__wait_request__descriptor, .fields = f138, .json_order = o138, .field_count = 2},
    {.name = "containerd.task.v2.WaitResponse", .short_name = "WaitResponse", .descriptor = &containerd__task__v2__wait_response__descriptor, .fields = f139, .json_order = o139, .field_count = 2},
    {.name = "containerd.task.v3.CheckpointTaskRequest", .short_name = "CheckpointTaskRequest", .descriptor = &containerd__task__v3__checkpoint_task_request__descriptor, .fields = f140, .json_order = o140, .field_count = 3},
    {.name = "containerd.task.v3.CloseIORequest", .short_name = "CloseIORequest", .descriptor = &containerd__task__v3__close_iorequest__descriptor, .fields = f141, .json_order = o141, .field_count = 3},
    {.name = "containerd.task.v3.ConnectRequest", .short_name = "ConnectRequest", .descriptor = &containerd__task__v3__connect_request__descriptor, .fields = f142, .json_order = o142, .field_count = 1},
    {.name = "containerd.task.v3.ConnectResponse", .short_name = "ConnectResponse", .descriptor = &containerd__task__v3__connect_response__descriptor, .fields = f143, .json_order = o143, .field_count = 3},
    {.name = "containerd.task.v3.CreateTaskRequest", .short_name = "CreateTaskRequest", .descriptor = &containerd__task__v3__create_task_request__descriptor, .fields = f144, .json_order = o144, .field_count = 10},
    {.name = "containerd.task.v3.CreateTaskResponse", .short_name = "CreateTaskResponse", .descriptor = &containerd__task__v3__create_task_response__descriptor, .fields = f145, .json_order = o145, .field_count = 1},
    {.name = "containerd.task.v3.DeleteRequest", .short_name = "DeleteRequest", .descriptor = &containerd__task__v3__delete_request__descriptor, .fields = f146, .json_order = o146, .field_count = 2},
    {.name = "containerd.task.v3.DeleteResponse", .short_name = "DeleteResponse", .descriptor = &containerd__task__v3__delete_response__descriptor, .fields = f147, .json_order = o147, .field_count = 3},
    {.name = "containerd.task.v3.ExecProcessRequest", .short_name = "ExecProcessRequest", .descriptor = &containerd__task__v3__exec_process_request__descriptor, .fields = f148, .json_order = o148, .field_count = 7},
    {.name = "containerd.task.v3.ExecProcessResponse", .short_name = "ExecProcessResponse", .descriptor = &containerd__task__v3__exec_process_response__descriptor},
    {.name = "containerd.task.v3.KillRequest", .short_name = "KillRequest", .descriptor = &containerd__task__v3__kill_request__descriptor, .fields = f150, .json_order = o150, .field_count = 4},
    {.name = "containerd.task.v3.PauseRequest", .short_name = "PauseRequest", .descriptor = &containerd__task__v3__pause_request__descriptor, .fields = f151, .json_order = o151, .field_count = 1},
    {.name = "containerd.task.v3.PidsRequest", .short_name = "PidsRequest", .descriptor = &containerd__task__v3__pids_request__descriptor, .fields = f152, .json_order = o152, .field_count = 1},
    {.name = "containerd.task.v3.PidsResponse", .short_name = "PidsResponse", .descriptor = &containerd__task__v3__pids_response__descriptor, .fields = f153, .json_order = o153, .field_count = 1},
    {.name = "containerd.task.v3.ResizePtyRequest", .short_name = "ResizePtyRequest", .descriptor = &containerd__task__v3__resize_pty_request__descriptor, .fields = f154, .json_order = o154, .field_count = 4},
    {.name = "containerd.task.v3.ResumeRequest", .short_name = "ResumeRequest", .descriptor = &containerd__task__v3__resume_request__descriptor, .fields = f155, .json_order = o155, .field_count = 1},
    {.name = "containerd.task.v3.ShutdownRequest", .short_name = "ShutdownRequest", .descriptor = &containerd__task__v3__shutdown_request__descriptor, .fields = f156, .json_order = o156, .field_count = 2},
    {.name = "containerd.task.v3.StartRequest", .short_name = "StartRequest", .descriptor = &containerd__task__v3__start_request__descriptor, .fields = f157, .json_order = o157, .field_count = 2},
    {.name = "containerd.task.v3.StartResponse", .short_name = "StartResponse", .descriptor = &containerd__task__v3__start_response__descriptor, .fields = f158, .json_order = o158, .field_count = 1},
    {.name = "containerd.task.v3.StateRequest", .short_name = "StateRequest", .descriptor = &containerd__task__v3__state_request__descriptor, .fields = f159, .json_order = o159, .field_count = 2},
    {.name = "containerd.task.v3.StateResponse", .short_name = "StateResponse", .descriptor = &containerd__task__v3__state_response__descriptor, .fields = f160, .json_order = o160, .field_count = 11},
    {.name = "containerd.task.v3.StatsRequest", .short_name = "StatsRequest", .descriptor = &containerd__task__v3__stats_request__descriptor, .fields = f161, .json_order = o161, .field_count = 1},
    {.name = "containerd.task.v3.StatsResponse", .short_name = "StatsResponse", .descriptor = &containerd__task__v3__stats_response__descriptor, .fields = f162, .json_order = o162, .field_count = 1},
    {.name = "containerd.task.v3.UpdateTaskRequest", .short_name = "UpdateTaskRequest", .descriptor = &containerd__task__v3__update_task_request__descriptor, .fields = f163, .json_order = o163, .field_count = 3},
    {.name = "containerd.task.v3.WaitRequest", .short_name = "WaitRequest", .descriptor = &containerd__task__v3__wait_request__descriptor, .fields = f164, .json_order = o164, .field_count = 2},
    {.name = "containerd.task.v3.WaitResponse", .short_name = "WaitResponse", .descriptor = &containerd__task__v3__wait_response__descriptor, .fields = f165, .json_order = o165, .field_count = 2},
    {.name = "runtime.v1.AttachRequest", .short_name = "AttachRequest", .descriptor = &runtime__v1__attach_request__descriptor, .fields = f166, .json_order = o166, .field_count = 5},
    {.name = "runtime.v1.AttachResponse", .short_name = "AttachResponse", .descriptor = &runtime__v1__attach_response__descriptor, .fields = f167, .json_order = o167, .field_count = 1},
    {.name = "runtime.v1.AuthConfig", .short_name = "AuthConfig", .descriptor = &runtime__v1__auth_config__descriptor, .fields = f168, .json_order = o168, .field_count = 6},
    {.name = "runtime.v1.CDIDevice", .short_name = "CDIDevice", .descriptor = &runtime__v1__cdidevice__descriptor, .fields = f169, .json_order = o169, .field_count = 1},
    {.name = "runtime.v1.Capability", .short_name = "Capability", .descriptor = &runtime__v1__capability__descriptor, .fields = f170, .json_order = o170, .field_count = 3},
    {.name = "runtime.v1.CheckpointContainerRequest", .short_name = "CheckpointContainerRequest", .descriptor = &runtime__v1__checkpoint_container_request__descriptor, .fields = f171, .json_order = o171, .field_count = 3},
    {.name = "runtime.v1.CheckpointContainerResponse", .short_name = "CheckpointContainerResponse", .descriptor = &runtime__v1__checkpoint_container_response__descriptor},
    {.name = "runtime.v1.Container", .short_name = "Container", .descriptor = &runtime__v1__container__descriptor, .fields = f173, .json_order = o173, .field_count = 10},
    {.name = "runtime.v1.ContainerAttributes", .short_name = "ContainerAttributes", .descriptor = &runtime__v1__container_attributes__descriptor, .fields = f174, .json_order = o174, .field_count = 4},
    {.name = "runtime.v1.ContainerConfig", .short_name = "ContainerConfig", .descriptor = &runtime__v1__container_config__descriptor, .fields = f175, .json_order = o175, .field_count = 18},
    {.name = "runtime.v1.ContainerEventResponse", .short_name = "ContainerEventResponse", .descriptor = &runtime__v1__container_event_response__descriptor, .fields = f176, .json_order = o176, .field_count = 5},
    {.name = "runtime.v1.ContainerFilter", .short_name = "ContainerFilter", .descriptor = &runtime__v1__container_filter__descriptor, .fields = f177, .json_order = o177, .field_count = 4},
    {.name = "runtime.v1.ContainerMetadata", .short_name = "ContainerMetadata", .descriptor = &runtime__v1__container_metadata__descriptor, .fields = f178, .json_order = o178, .field_count = 2},
    {.name = "runtime.v1.ContainerMetrics", .short_name = "ContainerMetrics", .descriptor = &runtime__v1__container_metrics__descriptor, .fields = f179, .json_order = o179, .field_count = 2},
    {.name = "runtime.v1.ContainerResources", .short_name = "ContainerResources", .descriptor = &runtime__v1__container_resources__descriptor, .fields = f180, .json_order = o180, .field_count = 2},
    {.name = "runtime.v1.ContainerStateValue", .short_name = "ContainerStateValue", .descriptor = &runtime__v1__container_state_value__descriptor, .fields = f181, .json_order = o181, .field_count = 1},
    {.name = "runtime.v1.ContainerStats", .short_name = "ContainerStats", .descriptor = &runtime__v1__container_stats__descriptor, .fields = f182, .json_order = o182, .field_count = 6},
    {.name = "runtime.v1.ContainerStatsFilter", .short_name = "ContainerStatsFilter", .descriptor = &runtime__v1__container_stats_filter__descriptor, .fields = f183, .json_order = o183, .field_count = 3},
    {.name = "runtime.v1.ContainerStatsRequest", .short_name = "ContainerStatsRequest", .descriptor = &runtime__v1__container_stats_request__descriptor, .fields = f184, .json_order = o184, .field_count = 1},
    {.name = "runtime.v1.ContainerStatsResponse", .short_name = "ContainerStatsResponse", .descriptor = &runtime__v1__container_stats_response__descriptor, .fields = f185, .json_order = o185, .field_count = 1},
    {.name = "runtime.v1.ContainerStatus", .short_name = "ContainerStatus", .descriptor = &runtime__v1__container_status__descriptor, .fields = f186, .json_order = o186, .field_count = 19},
    {.name = "runtime.v1.ContainerStatusRequest", .short_name = "ContainerStatusRequest", .descriptor = &runtime__v1__container_status_request__descriptor, .fields = f187, .json_order = o187, .field_count = 2},
    {.name = "runtime.v1.ContainerStatusResponse", .short_name = "ContainerStatusResponse", .descriptor = &runtime__v1__container_status_response__descriptor, .fields = f188, .json_order = o188, .field_count = 2},
    {.name = "runtime.v1.ContainerUser", .short_name = "ContainerUser", .descriptor = &runtime__v1__container_user__descriptor, .fields = f189, .json_order = o189, .field_count = 1},
    {.name = "runtime.v1.CpuUsage", .short_name = "CpuUsage", .descriptor = &runtime__v1__cpu_usage__descriptor, .fields = f190, .json_order = o190, .field_count = 4},
    {.name = "runtime.v1.CreateContainerRequest", .short_name = "CreateContainerRequest", .descriptor = &runtime__v1__create_container_request__descriptor, .fields = f191, .json_order = o191, .field_count = 3},
    {.name = "runtime.v1.CreateContainerResponse", .short_name = "CreateContainerResponse", .descriptor = &runtime__v1__create_container_response__descriptor, .fields = f192, .json_order = o192, .field_count = 1},
    {.name = "runtime.v1.DNSConfig", .short_name = "DNSConfig", .descriptor = &runtime__v1__dnsconfig__descriptor, .fields = f193, .json_order = o193, .field_count = 3},
    {.name = "runtime.v1.Device", .short_name = "Device", .descriptor = &runtime__v1__device__descriptor, .fields = f194, .json_order = o194, .field_count = 3},
    {.name = "runtime.v1.ExecRequest", .short_name = "ExecRequest", .descriptor = &runtime__v1__exec_request__descriptor, .fields = f195, .json_order = o195, .field_count = 6},
    {.name = "runtime.v1.ExecResponse", .short_name = "ExecResponse", .descriptor = &runtime__v1__exec_response__descriptor, .fields = f196, .json_order = o196, .field_count = 1},
    {.name = "runtime.v1.ExecSyncRequest", .short_name = "ExecSyncRequest", .descriptor = &runtime__v1__exec_sync_request__descriptor, .fields = f197, .json_order = o197, .field_count = 3},
    {.name = "runtime.v1.ExecSyncResponse", .short_name = "ExecSyncResponse", .descriptor = &runtime__v1__exec_sync_response__descriptor, .fields = f198, .json_order = o198, .field_count = 3},
    {.name = "runtime.v1.FilesystemIdentifier", .short_name = "FilesystemIdentifier", .descriptor = &runtime__v1__filesystem_identifier__descriptor, .fields = f199, .json_order = o199, .field_count = 1},
    {.name = "runtime.v1.FilesystemUsage", .short_name = "FilesystemUsage", .descriptor = &runtime__v1__filesystem_usage__descriptor, .fields = f200, .json_order = o200, .field_count = 4},
    {.name = "runtime.v1.GetEventsRequest", .short_name = "GetEventsRequest", .descriptor = &runtime__v1__get_events_request__descriptor},
    {.name = "runtime.v1.HugepageLimit", .short_name = "HugepageLimit", .descriptor = &runtime__v1__hugepage_limit__descriptor, .fields = f202, .json_order = o202, .field_count = 2},
    {.name = "runtime.v1.IDMapping", .short_name = "IDMapping", .descriptor = &runtime__v1__idmapping__descriptor, .fields = f203, .json_order = o203, .field_count = 3},
    {.name = "runtime.v1.Image", .short_name = "Image", .descriptor = &runtime__v1__image__descriptor, .fields = f204, .json_order = o204, .field_count = 8},
    {.name = "runtime.v1.ImageFilter", .short_name = "ImageFilter", .descriptor = &runtime__v1__image_filter__descriptor, .fields = f205, .json_order = o205, .field_count = 1},
    {.name = "runtime.v1.ImageFsInfoRequest", .short_name = "ImageFsInfoRequest", .descriptor = &runtime__v1__image_fs_info_request__descriptor},
    {.name = "runtime.v1.ImageFsInfoResponse", .short_name = "ImageFsInfoResponse", .descriptor = &runtime__v1__image_fs_info_response__descriptor, .fields = f207, .json_order = o207, .field_count = 2},
    {.name = "runtime.v1.ImageSpec", .short_name = "ImageSpec", .descriptor = &runtime__v1__image_spec__descriptor, .fields = f208, .json_order = o208, .field_count = 5},
    {.name = "runtime.v1.ImageStatusRequest", .short_name = "ImageStatusRequest", .descriptor = &runtime__v1__image_status_request__descriptor, .fields = f209, .json_order = o209, .field_count = 2},
    {.name = "runtime.v1.ImageStatusResponse", .short_name = "ImageStatusResponse", .descriptor = &runtime__v1__image_status_response__descriptor, .fields = f210, .json_order = o210, .field_count = 2},
    {.name = "runtime.v1.Int64Value", .short_name = "Int64Value", .descriptor = &runtime__v1__int64_value__descriptor, .fields = f211, .json_order = o211, .field_count = 1},
    {.name = "runtime.v1.IoUsage", .short_name = "IoUsage", .descriptor = &runtime__v1__io_usage__descriptor, .fields = f212, .json_order = o212, .field_count = 2},
    {.name = "runtime.v1.KeyValue", .short_name = "KeyValue", .descriptor = &runtime__v1__key_value__descriptor, .fields = f213, .json_order = o213, .field_count = 2},
    {.name = "runtime.v1.LinuxContainerConfig", .short_name = "LinuxContainerConfig", .descriptor = &runtime__v1__linux_container_config__descriptor, .fields = f214, .json_order = o214, .field_count = 2},
    {.name = "runtime.v1.LinuxContainerResources", .short_name = "LinuxContainerResources", .descriptor = &runtime__v1__linux_container_resources__descriptor, .fields = f215, .json_order = o215, .field_count = 10},
    {.name = "runtime.v1.LinuxContainerSecurityContext", .short_name = "LinuxContainerSecurityContext", .descriptor = &runtime__v1__linux_container_security_context__descriptor, .fields = f216, .json_order = o216, .field_count = 17},
    {.name = "runtime.v1.LinuxContainerUser", .short_name = "LinuxContainerUser", .descriptor = &runtime__v1__linux_container_user__descriptor, .fields = f217, .json_order = o217, .field_count = 3},
    {.name = "runtime.v1.LinuxPodSandboxConfig", .short_name = "LinuxPodSandboxConfig", .descriptor = &runtime__v1__linux_pod_sandbox_config__descriptor, .fields = f218, .json_order = o218, .field_count = 5},
    {.name = "runtime.v1.LinuxPodSandboxStats", .short_name = "LinuxPodSandboxStats", .descriptor = &runtime__v1__linux_pod_sandbox_stats__descriptor, .fields = f219, .json_order = o219, .field_count = 6},
    {.name = "runtime.v1.LinuxPodSandboxStatus", .short_name = "LinuxPodSandboxStatus", .descriptor = &runtime__v1__linux_pod_sandbox_status__descriptor, .fields = f220, .json_order = o220, .field_count = 1},
    {.name = "runtime.v1.LinuxRuntimeConfiguration", .short_name = "LinuxRuntimeConfiguration", .descriptor = &runtime__v1__linux_runtime_configuration__descriptor, .fields = f221, .json_order = o221, .field_count = 1},
    {.name = "runtime.v1.LinuxSandboxSecurityContext", .short_name = "LinuxSandboxSecurityContext", .descriptor = &runtime__v1__linux_sandbox_security_context__descriptor, .fields = f222, .json_order = o222, .field_count = 11},
    {.name = "runtime.v1.ListContainerStatsRequest", .short_name = "ListContainerStatsRequest", .descriptor = &runtime__v1__list_container_stats_request__descriptor, .fields = f223, .json_order = o223, .field_count = 1},
    {.name = "runtime.v1.ListContainerStatsResponse", .short_name = "ListContainerStatsResponse", .descriptor = &runtime__v1__list_container_stats_response__descriptor, .fields = f224, .json_order = o224, .field_count = 1},
    {.name = "runtime.v1.ListContainersRequest", .short_name = "ListContainersRequest", .descriptor = &runtime__v1__list_containers_request__descriptor, .fields = f225, .json_order = o225, .field_count = 1},
    {.name = "runtime.v1.ListContainersResponse", .short_name = "ListContainersResponse", .descriptor = &runtime__v1__list_containers_response__descriptor, .fields = f226, .json_order = o226, .field_count = 1},
    {.name = "runtime.v1.ListImagesRequest", .short_name = "ListImagesRequest", .descriptor = &runtime__v1__list_images_request__descriptor, .fields = f227, .json_order = o227, .field_count = 1},
    {.name = "runtime.v1.ListImagesResponse", .short_name = "ListImagesResponse", .descriptor = &runtime__v1__list_images_response__descriptor, .fields = f228, .json_order = o228, .field_count = 1},
    {.name = "runtime.v1.ListMetricDescriptorsRequest", .short_name = "ListMetricDescriptorsRequest", .descriptor = &runtime__v1__list_metric_descriptors_request__descriptor},
    {.name = "runtime.v1.ListMetricDescriptorsResponse", .short_name = "ListMetricDescriptorsResponse", .descriptor = &runtime__v1__list_metric_descriptors_response__descriptor, .fields = f230, .json_order = o230, .field_count = 1},
    {.name = "runtime.v1.ListPodSandboxMetricsRequest", .short_name = "ListPodSandboxMetricsRequest", .descriptor = &runtime__v1__list_pod_sandbox_metrics_request__descriptor},
    {.name = "runtime.v1.ListPodSandboxMetricsResponse", .short_name = "ListPodSandboxMetricsResponse", .descriptor = &runtime__v1__list_pod_sandbox_metrics_response__descriptor, .fields = f232, .json_order = o232, .field_count = 1},
    {.name = "runtime.v1.ListPodSandboxRequest", .short_name = "ListPodSandboxRequest", .descriptor = &runtime__v1__list_pod_sandbox_request__descriptor, .fields = f233, .json_order = o233, .field_count = 1},
    {.name = "runtime.v1.ListPodSandboxResponse", .short_name = "ListPodSandboxResponse", .descriptor = &runtime__v1__list_pod_sandbox_response__descriptor, .fields = f234, .json_order = o234, .field_count = 1},
    {.name = "runtime.v1.ListPodSandboxStatsRequest", .short_name = "ListPodSandboxStatsRequest", .descriptor = &runtime__v1__list_pod_sandbox_stats_request__descriptor, .fields = f235, .json_order = o235, .field_count = 1},
    {.name = "runtime.v1.ListPodSandboxStatsResponse", .short_name = "ListPodSandboxStatsResponse", .descriptor = &runtime__v1__list_pod_sandbox_stats_response__descriptor, .fields = f236, .json_order = o236, .field_count = 1},
    {.name = "runtime.v1.MemoryUsage", .short_name = "MemoryUsage", .descriptor = &runtime__v1__memory_usage__descriptor, .fields = f237, .json_order = o237, .field_count = 8},
    {.name = "runtime.v1.Metric", .short_name = "Metric", .descriptor = &runtime__v1__metric__descriptor, .fields = f238, .json_order = o238, .field_count = 5},
    {.name = "runtime.v1.MetricDescriptor", .short_name = "MetricDescriptor", .descriptor = &runtime__v1__metric_descriptor__descriptor, .fields = f239, .json_order = o239, .field_count = 3},
    {.name = "runtime.v1.Mount", .short_name = "Mount", .descriptor = &runtime__v1__mount__descriptor, .fields = f240, .json_order = o240, .field_count = 10},
    {.name = "runtime.v1.Namespace", .short_name = "Namespace", .descriptor = &runtime__v1__namespace__descriptor, .fields = f241, .json_order = o241, .field_count = 1},
    {.name = "runtime.v1.NamespaceOption", .short_name = "NamespaceOption", .descriptor = &runtime__v1__namespace_option__descriptor, .fields = f242, .json_order = o242, .field_count = 5},
    {.name = "runtime.v1.NetworkConfig", .short_name = "NetworkConfig", .descriptor = &runtime__v1__network_config__descriptor, .fields = f243, .json_order = o243, .field_count = 1},
    {.name = "runtime.v1.NetworkInterfaceUsage", .short_name = "NetworkInterfaceUsage", .descriptor = &runtime__v1__network_interface_usage__descriptor, .fields = f244, .json_order = o244, .field_count = 5},
    {.name = "runtime.v1.NetworkUsage", .short_name = "NetworkUsage", .descriptor = &runtime__v1__network_usage__descriptor, .fields = f245, .json_order = o245, .field_count = 3},
    {.name = "runtime.v1.PodIP", .short_name = "PodIP", .descriptor = &runtime__v1__pod_ip__descriptor, .fields = f246, .json_order = o246, .field_count = 1},
    {.name = "runtime.v1.PodSandbox", .short_name = "PodSandbox", .descriptor = &runtime__v1__pod_sandbox__descriptor, .fields = f247, .json_order = o247, .field_count = 7},
    {.name = "runtime.v1.PodSandboxAttributes", .short_name = "PodSandboxAttributes", .descriptor = &runtime__v1__pod_sandbox_attributes__descriptor, .fields = f248, .json_order = o248, .field_count = 4},
    {.name = "runtime.v1.PodSandboxConfig", .short_name = "PodSandboxConfig", .descriptor = &runtime__v1__pod_sandbox_config__descriptor, .fields = f249, .json_order = o249, .field_count = 9},
    {.name = "runtime.v1.PodSandboxFilter", .short_name = "PodSandboxFilter", .descriptor = &runtime__v1__pod_sandbox_filter__descriptor, .fields = f250, .json_order = o250, .field_count = 3},
    {.name = "runtime.v1.PodSandboxMetadata", .short_name = "PodSandboxMetadata", .descriptor = &runtime__v1__pod_sandbox_metadata__descriptor, .fields = f251, .json_order = o251, .field_count = 4},
    {.name = "runtime.v1.PodSandboxMetrics", .short_name = "PodSandboxMetrics", .descriptor = &runtime__v1__pod_sandbox_metrics__descriptor, .fields = f252, .json_order = o252, .field_count = 3},
    {.name = "runtime.v1.PodSandboxNetworkStatus", .short_name = "PodSandboxNetworkStatus", .descriptor = &runtime__v1__pod_sandbox_network_status__descriptor, .fields = f253, .json_order = o253, .field_count = 2},
    {.name = "runtime.v1.PodSandboxStateValue", .short_name = "PodSandboxStateValue", .descriptor = &runtime__v1__pod_sandbox_state_value__descriptor, .fields = f254, .json_order = o254, .field_count = 1},
    {.name = "runtime.v1.PodSandboxStats", .short_name = "PodSandboxStats", .descriptor = &runtime__v1__pod_sandbox_stats__descriptor, .fields = f255, .json_order = o255, .field_count = 3},
    {.name = "runtime.v1.PodSandboxStatsFilter", .short_name = "PodSandboxStatsFilter", .descriptor = &runtime__v1__pod_sandbox_stats_filter__descriptor, .fields = f256, .json_order = o256, .field_count = 2},
    {.name = "runtime.v1.PodSandboxStatsRequest", .short_name = "PodSandboxStatsRequest", .descriptor = &runtime__v1__pod_sandbox_stats_request__descriptor, .fields = f257, .json_order = o257, .field_count = 1},
    {.name = "runtime.v1.PodSandboxStatsResponse", .short_name = "PodSandboxStatsResponse", .descriptor = &runtime__v1__pod_sandbox_stats_response__descriptor, .fields = f258, .json_order = o258, .field_count = 1},
    {.name = "runtime.v1.PodSandboxStatus", .short_name = "PodSandboxStatus", .descriptor = &runtime__v1__pod_sandbox_status__descriptor, .fields = f259, .json_order = o259, .field_count = 9},
    {.name = "runtime.v1.PodSandboxStatusRequest", .short_name = "PodSandboxStatusRequest", .descriptor = &runtime__v1__pod_sandbox_status_request__descriptor, .fields = f260, .json_order = o260, .field_count = 2},
    {.name = "runtime.v1.PodSandboxStatusResponse", .short_name = "PodSandboxStatusResponse", .descriptor = &runtime__v1__pod_sandbox_status_response__descriptor, .fields = f261, .json_order = o261, .field_count = 4},
    {.name = "runtime.v1.PortForwardRequest", .short_name = "PortForwardRequest", .descriptor = &runtime__v1__port_forward_request__descriptor, .fields = f262, .json_order = o262, .field_count = 2},
    {.name = "runtime.v1.PortForwardResponse", .short_name = "PortForwardResponse", .descriptor = &runtime__v1__port_forward_response__descriptor, .fields = f263, .json_order = o263, .field_count = 1},
    {.name = "runtime.v1.PortMapping", .short_name = "PortMapping", .descriptor = &runtime__v1__port_mapping__descriptor, .fields = f264, .json_order = o264, .field_count = 4},
    {.name = "runtime.v1.ProcessUsage", .short_name = "ProcessUsage", .descriptor = &runtime__v1__process_usage__descriptor, .fields = f265, .json_order = o265, .field_count = 2},
    {.name = "runtime.v1.PsiData", .short_name = "PsiData", .descriptor = &runtime__v1__psi_data__descriptor, .fields = f266, .json_order = o266, .field_count = 4},
    {.name = "runtime.v1.PsiStats", .short_name = "PsiStats", .descriptor = &runtime__v1__psi_stats__descriptor, .fields = f267, .json_order = o267, .field_count = 2},
    {.name = "runtime.v1.PullImageRequest", .short_name = "PullImageRequest", .descriptor = &runtime__v1__pull_image_request__descriptor, .fields = f268, .json_order = o268, .field_count = 3},
    {.name = "runtime.v1.PullImageResponse", .short_name = "PullImageResponse", .descriptor = &runtime__v1__pull_image_response__descriptor, .fields = f269, .json_order = o269, .field_count = 1},
    {.name = "runtime.v1.RemoveContainerRequest", .short_name = "RemoveContainerRequest", .descriptor = &runtime__v1__remove_container_request__descriptor, .fields = f270, .json_order = o270, .field_count = 1},
    {.name = "runtime.v1.RemoveContainerResponse", .short_name = "RemoveContainerResponse", .descriptor = &runtime__v1__remove_container_response__descriptor},
    {.name = "runtime.v1.RemoveImageRequest", .short_name = "RemoveImageRequest", .descriptor = &runtime__v1__remove_image_request__descriptor, .fields = f272, .json_order = o272, .field_count = 1},
    {.name = "runtime.v1.RemoveImageResponse", .short_name = "RemoveImageResponse", .descriptor = &runtime__v1__remove_image_response__descriptor},
    {.name = "runtime.v1.RemovePodSandboxRequest", .short_name = "RemovePodSandboxRequest", .descriptor = &runtime__v1__remove_pod_sandbox_request__descriptor, .fields = f274, .json_order = o274, .field_count = 1},
    {.name = "runtime.v1.RemovePodSandboxResponse", .short_name = "RemovePodSandboxResponse", .descriptor = &runtime__v1__remove_pod_sandbox_response__descriptor},
    {.name = "runtime.v1.ReopenContainerLogRequest", .short_name = "ReopenContainerLogRequest", .descriptor = &runtime__v1__reopen_container_log_request__descriptor, .fields = f276, .json_order = o276, .field_count = 1},
    {.name = "runtime.v1.ReopenContainerLogResponse", .short_name = "ReopenContainerLogResponse", .descriptor = &runtime__v1__reopen_container_log_response__descriptor},
    {.name = "runtime.v1.RunPodSandboxRequest", .short_name = "RunPodSandboxRequest", .descriptor = &runtime__v1__run_pod_sandbox_request__descriptor, .fields = f278, .json_order = o278, .field_count = 2},
    {.name = "runtime.v1.RunPodSandboxResponse", .short_name = "RunPodSandboxResponse", .descriptor = &runtime__v1__run_pod_sandbox_response__descriptor, .fields = f279, .json_order = o279, .field_count = 1},
    {.name = "runtime.v1.RuntimeCondition", .short_name = "RuntimeCondition", .descriptor = &runtime__v1__runtime_condition__descriptor, .fields = f280, .json_order = o280, .field_count = 4},
    {.name = "runtime.v1.RuntimeConfig", .short_name = "RuntimeConfig", .descriptor = &runtime__v1__runtime_config__descriptor, .fields = f281, .json_order = o281, .field_count = 1},
    {.name = "runtime.v1.RuntimeConfigRequest", .short_name = "RuntimeConfigRequest", .descriptor = &runtime__v1__runtime_config_request__descriptor},
    {.name = "runtime.v1.RuntimeConfigResponse", .short_name = "RuntimeConfigResponse", .descriptor = &runtime__v1__runtime_config_response__descriptor, .fields = f283, .json_order = o283, .field_count = 1},
    {.name = "runtime.v1.RuntimeFeatures", .short_name = "RuntimeFeatures", .descriptor = &runtime__v1__runtime_features__descriptor, .fields = f284, .json_order = o284, .field_count = 2},
    {.name = "runtime.v1.RuntimeHandler", .short_name = "RuntimeHandler", .descriptor = &runtime__v1__runtime_handler__descriptor, .fields = f285, .json_order = o285, .field_count = 2},
    {.name = "runtime.v1.RuntimeHandlerFeatures", .short_name = "RuntimeHandlerFeatures", .descriptor = &runtime__v1__runtime_handler_features__descriptor, .fields = f286, .json_order = o286, .field_count = 2},
    {.name = "runtime.v1.RuntimeStatus", .short_name = "RuntimeStatus", .descriptor = &runtime__v1__runtime_status__descriptor, .fields = f287, .json_order = o287, .field_count = 1},
    {.name = "runtime.v1.SELinuxOption", .short_name = "SELinuxOption", .descriptor = &runtime__v1__selinux_option__descriptor, .fields = f288, .json_order = o288, .field_count = 4},
    {.name = "runtime.v1.SecurityProfile", .short_name = "SecurityProfile", .descriptor = &runtime__v1__security_profile__descriptor, .fields = f289, .json_order = o289, .field_count = 2},
    {.name = "runtime.v1.StartContainerRequest", .short_name = "StartContainerRequest", .descriptor = &runtime__v1__start_container_request__descriptor, .fields = f290, .json_order = o290, .field_count = 1},
    {.name = "runtime.v1.StartContainerResponse", .short_name = "StartContainerResponse", .descriptor = &runtime__v1__start_container_response__descriptor},
    {.name = "runtime.v1.StatusRequest", .short_name = "StatusRequest", .descriptor = &runtime__v1__status_request__descriptor, .fields = f292, .json_order = o292, .field_count = 1},
    {.name = "runtime.v1.StatusResponse", .short_name = "StatusResponse", .descriptor = &runtime__v1__status_response__descriptor, .fields = f293, .json_order = o293, .field_count = 4},
    {.name = "runtime.v1.StopContainerRequest", .short_name = "StopContainerRequest", .descriptor = &runtime__v1__stop_container_request__descriptor, .fields = f294, .json_order = o294, .field_count = 2},
    {.name = "runtime.v1.StopContainerResponse", .short_name = "StopContainerResponse", .descriptor = &runtime__v1__stop_container_response__descriptor},
    {.name = "runtime.v1.StopPodSandboxRequest", .short_name = "StopPodSandboxRequest", .descriptor = &runtime__v1__stop_pod_sandbox_request__descriptor, .fields = f296, .json_order = o296, .field_count = 1},
    {.name = "runtime.v1.StopPodSandboxResponse", .short_name = "StopPodSandboxResponse", .descriptor = &runtime__v1__stop_pod_sandbox_response__descriptor},
    {.name = "runtime.v1.StreamContainerStatsRequest", .short_name = "StreamContainerStatsRequest", .descriptor = &runtime__v1__stream_container_stats_request__descriptor, .fields = f298, .json_order = o298, .field_count = 1},
    {.name = "runtime.v1.StreamContainerStatsResponse", .short_name = "StreamContainerStatsResponse", .descriptor = &runtime__v1__stream_container_stats_response__descriptor, .fields = f299, .json_order = o299, .field_count = 1},
    {.name = "runtime.v1.StreamContainersRequest", .short_name = "StreamContainersRequest", .descriptor = &runtime__v1__stream_containers_request__descriptor, .fields = f300, .json_order = o300, .field_count = 1},
    {.name = "runtime.v1.StreamContainersResponse", .short_name = "StreamContainersResponse", .descriptor = &runtime__v1__stream_containers_response__descriptor, .fields = f301, .json_order = o301, .field_count = 1},
    {.name = "runtime.v1.StreamImagesRequest", .short_name = "StreamImagesRequest", .descriptor = &runtime__v1__stream_images_request__descriptor, .fields = f302, .json_order = o302, .field_count = 1},
    {.name = "runtime.v1.StreamImagesResponse", .short_name = "StreamImagesResponse", .descriptor = &runtime__v1__stream_images_response__descriptor, .fields = f303, .json_order = o303, .field_count = 1},
    {.name = "runtime.v1.StreamPodSandboxMetricsRequest", .short_name = "StreamPodSandboxMetricsRequest", .descriptor = &runtime__v1__stream_pod_sandbox_metrics_request__descriptor},
    {.name = "runtime.v1.StreamPodSandboxMetricsResponse", .short_name = "StreamPodSandboxMetricsResponse", .descriptor = &runtime__v1__stream_pod_sandbox_metrics_response__descriptor, .fields = f305, .json_order = o305, .field_count = 1},
    {.name = "runtime.v1.StreamPodSandboxStatsRequest", .short_name = "StreamPodSandboxStatsRequest", .descriptor = &runtime__v1__stream_pod_sandbox_stats_request__descriptor, .fields = f306, .json_order = o306, .field_count = 1},
    {.name = "runtime.v1.StreamPodSandboxStatsResponse", .short_name = "StreamPodSandboxStatsResponse", .descriptor = &runtime__v1__stream_pod_sandbox_stats_response__descriptor, .fields = f307, .json_order = o307, .field_count = 1},
    {.name = "runtime.v1.StreamPodSandboxesRequest", .short_name = "StreamPodSandboxesRequest", .descriptor = &runtime__v1__stream_pod_sandboxes_request__descriptor, .fields = f308, .json_order = o308, .field_count = 1},
    {.name = "runtime.v1.StreamPodSandboxesResponse", .short_name = "StreamPodSandboxesResponse", .descriptor = &runtime__v1__stream_pod_sandboxes_response__descriptor, .fields = f309, .json_order = o309, .field_count = 1},
    {.name = "runtime.v1.SwapUsage", .short_name = "SwapUsage", .descriptor = &runtime__v1__swap_usage__descriptor, .fields = f310, .json_order = o310, .field_count = 3},
    {.name = "runtime.v1.UInt64Value", .short_name = "UInt64Value", .descriptor = &runtime__v1__uint64_value__descriptor, .fields = f311, .json_order = o311, .field_count = 1},
    {.name = "runtime.v1.UpdateContainerResourcesRequest", .short_name = "UpdateContainerResourcesRequest", .descriptor = &runtime__v1__update_container_resources_request__descriptor, .fields = f312, .json_order = o312, .field_count = 4},
    {.name = "runtime.v1.UpdateContainerResourcesResponse", .short_name = "UpdateContainerResourcesResponse", .descriptor = &runtime__v1__update_container_resources_response__descriptor},
    {.name = "runtime.v1.UpdatePodSandboxResourcesRequest", .short_name = "UpdatePodSandboxResourcesRequest", .descriptor = &runtime__v1__update_pod_sandbox_resources_request__descriptor, .fields = f314, .json_order = o314, .field_count = 3},
    {.name = "runtime.v1.UpdatePodSandboxResourcesResponse", .short_name = "UpdatePodSandboxResourcesResponse", .descriptor = &runtime__v1__update_pod_sandbox_resources_response__descriptor},
    {.name = "runtime.v1.UpdateRuntimeConfigRequest", .short_name = "UpdateRuntimeConfigRequest", .descriptor = &runtime__v1__update_runtime_config_request__descriptor, .fields = f316, .json_order = o316, .field_count = 1},
    {.name = "runtime.v1.UpdateRuntimeConfigResponse", .short_name = "UpdateRuntimeConfigResponse", .descriptor = &runtime__v1__update_runtime_config_response__descriptor},
    {.name = "runtime.v1.UserNamespace", .short_name = "UserNamespace", .descriptor = &runtime__v1__user_namespace__descriptor, .fields = f318, .json_order = o318, .field_count = 3},
    {.name = "runtime.v1.VersionRequest", .short_name = "VersionRequest", .descriptor = &runtime__v1__version_request__descriptor, .fields = f319, .json_order = o319, .field_count = 1},
    {.name = "runtime.v1.VersionResponse", .short_name = "VersionResponse", .descriptor = &runtime__v1__version_response__descriptor, .fields = f320, .json_order = o320, .field_count = 4},
    {.name = "runtime.v1.WindowsContainerConfig", .short_name = "WindowsContainerConfig", .descriptor = &runtime__v1__windows_container_config__descriptor, .fields = f321, .json_order = o321, .field_count = 2},
    {.name = "runtime.v1.WindowsContainerResources", .short_name = "WindowsContainerResources", .descriptor = &runtime__v1__windows_container_resources__descriptor, .fields = f322, .json_order = o322, .field_count = 6},
    {.name = "runtime.v1.WindowsContainerSecurityContext", .short_name = "WindowsContainerSecurityContext", .descriptor = &runtime__v1__windows_container_security_context__descriptor, .fields = f323, .json_order = o323, .field_count = 3},
    {.name = "runtime.v1.WindowsContainerStats", .short_name = "WindowsContainerStats", .descriptor = &runtime__v1__windows_container_stats__descriptor, .fields = f324, .json_order = o324, .field_count = 4},
    {.name = "runtime.v1.WindowsCpuGroupAffinity", .short_name = "WindowsCpuGroupAffinity", .descriptor = &runtime__v1__windows_cpu_group_affinity__descriptor, .fields = f325, .json_order = o325, .field_count = 2},
    {.name = "runtime.v1.WindowsCpuUsage", .short_name = "WindowsCpuUsage", .descriptor = &runtime__v1__windows_cpu_usage__descriptor, .fields = f326, .json_order = o326, .field_count = 3},
    {.name = "runtime.v1.WindowsFilesystemUsage", .short_name = "WindowsFilesystemUsage", .descriptor = &runtime__v1__windows_filesystem_usage__descriptor, .fields = f327, .json_order = o327, .field_count = 3},
    {.name = "runtime.v1.WindowsMemoryUsage", .short_name = "WindowsMemoryUsage", .descriptor = &runtime__v1__windows_memory_usage__descriptor, .fields = f328, .json_order = o328, .field_count = 5},
    {.name = "runtime.v1.WindowsNamespaceOption", .short_name = "WindowsNamespaceOption", .descriptor = &runtime__v1__windows_namespace_option__descriptor, .fields = f329, .json_order = o329, .field_count = 1},
    {.name = "runtime.v1.WindowsNetworkInterfaceUsage", .short_name = "WindowsNetworkInterfaceUsage", .descriptor = &runtime__v1__windows_network_interface_usage__descriptor, .fields = f330, .json_order = o330, .field_count = 5},
    {.name = "runtime.v1.WindowsNetworkUsage", .short_name = "WindowsNetworkUsage", .descriptor = &runtime__v1__windows_network_usage__descriptor, .fields = f331, .json_order = o331, .field_count = 3},
    {.name = "runtime.v1.WindowsPodSandboxConfig", .short_name = "WindowsPodSandboxConfig", .descriptor = &runtime__v1__windows_pod_sandbox_config__descriptor, .fields = f332, .json_order = o332, .field_count = 1},
    {.name = "runtime.v1.WindowsPodSandboxStats", .short_name = "WindowsPodSandboxStats", .descriptor = &runtime__v1__windows_pod_sandbox_stats__descriptor, .fields = f333, .json_order = o333, .field_count = 5},
    {.name = "runtime.v1.WindowsProcessUsage", .short_name = "WindowsProcessUsage", .descriptor = &runtime__v1__windows_process_usage__descriptor, .fields = f334, .json_order = o334, .field_count = 2},
    {.name = "runtime.v1.WindowsSandboxSecurityContext", .short_name = "WindowsSandboxSecurityContext", .descriptor = &runtime__v1__windows_sandbox_security_context__descriptor, .fields = f335, .json_order = o335, .field_count = 4},
    {.name = "csi.v1.VolumeCapability", .short_name = "VolumeCapability", .descriptor = &csi__v1__volume_capability__descriptor, .fields = f336, .json_order = o336, .field_count = 3},
    {.name = "csi.v1.VolumeCapability.BlockVolume", .short_name = "BlockVolume", .descriptor = &csi__v1__volume_capability__block_volume__descriptor},
    {.name = "csi.v1.VolumeCapability.MountVolume", .short_name = "MountVolume", .descriptor = &csi__v1__volume_capability__mount_volume__descriptor, .fields = f338, .json_order = o338, .field_count = 3},
    {.name = "csi.v1.VolumeCapability.AccessMode", .short_name = "AccessMode", .descriptor = &csi__v1__volume_capability__access_mode__descriptor, .fields = f339, .json_order = o339, .field_count = 1},
    {.name = "csi.v1.NodeStageVolumeRequest", .short_name = "NodeStageVolumeRequest", .descriptor = &csi__v1__node_stage_volume_request__descriptor, .fields = f340, .json_order = o340, .field_count = 6},
    {.name = "csi.v1.NodeStageVolumeResponse", .short_name = "NodeStageVolumeResponse", .descriptor = &csi__v1__node_stage_volume_response__descriptor},
    {.name = "csi.v1.NodeUnstageVolumeRequest", .short_name = "NodeUnstageVolumeRequest", .descriptor = &csi__v1__node_unstage_volume_request__descriptor, .fields = f342, .json_order = o342, .field_count = 2},
    {.name = "csi.v1.NodeUnstageVolumeResponse", .short_name = "NodeUnstageVolumeResponse", .descriptor = &csi__v1__node_unstage_volume_response__descriptor},
    {.name = "csi.v1.NodePublishVolumeRequest", .short_name = "NodePublishVolumeRequest", .descriptor = &csi__v1__node_publish_volume_request__descriptor, .fields = f344, .json_order = o344, .field_count = 8},
    {.name = "csi.v1.NodePublishVolumeResponse", .short_name = "NodePublishVolumeResponse", .descriptor = &csi__v1__node_publish_volume_response__descriptor},
    {.name = "csi.v1.NodeUnpublishVolumeRequest", .short_name = "NodeUnpublishVolumeRequest", .descriptor = &csi__v1__node_unpublish_volume_request__descriptor, .fields = f346, .json_order = o346, .field_count = 2},
    {.name = "csi.v1.NodeUnpublishVolumeResponse", .short_name = "NodeUnpublishVolumeResponse", .descriptor = &csi__v1__node_unpublish_volume_response__descriptor},
    {.name = "csi.v1.NodeGetVolumeStatsRequest", .short_name = "NodeGetVolumeStatsRequest", .descriptor = &csi__v1__node_get_volume_stats_request__descriptor, .fields = f348, .json_order = o348, .field_count = 3},
    {.name = "csi.v1.VolumeUsage", .short_name = "VolumeUsage", .descriptor = &csi__v1__volume_usage__descriptor, .fields = f349, .json_order = o349, .field_count = 4},
    {.name = "csi.v1.NodeGetVolumeStatsResponse", .short_name = "NodeGetVolumeStatsResponse", .descriptor = &csi__v1__node_get_volume_stats_response__descriptor, .fields = f350, .json_order = o350, .field_count = 1},
    {.name = "csi.v1.CapacityRange", .short_name = "CapacityRange", .descriptor = &csi__v1__capacity_range__descriptor, .fields = f351, .json_order = o351, .field_count = 2},
    {.name = "csi.v1.NodeExpandVolumeRequest", .short_name = "NodeExpandVolumeRequest", .descriptor = &csi__v1__node_expand_volume_request__descriptor, .fields = f352, .json_order = o352, .field_count = 6},
    {.name = "csi.v1.NodeExpandVolumeResponse", .short_name = "NodeExpandVolumeResponse", .descriptor = &csi__v1__node_expand_volume_response__descriptor, .fields = f353, .json_order = o353, .field_count = 1},
    {.name = "csi.v1.NodeGetCapabilitiesRequest", .short_name = "NodeGetCapabilitiesRequest", .descriptor = &csi__v1__node_get_capabilities_request__descriptor},
    {.name = "csi.v1.NodeServiceCapability", .short_name = "NodeServiceCapability", .descriptor = &csi__v1__node_service_capability__descriptor, .fields = f355, .json_order = o355, .field_count = 1},
    {.name = "csi.v1.NodeServiceCapability.RPC", .short_name = "RPC", .descriptor = &csi__v1__node_service_capability__rpc__descriptor, .fields = f356, .json_order = o356, .field_count = 1},
    {.name = "csi.v1.NodeGetCapabilitiesResponse", .short_name = "NodeGetCapabilitiesResponse", .descriptor = &csi__v1__node_get_capabilities_response__descriptor, .fields = f357, .json_order = o357, .field_count = 1},
    {.name = "csi.v1.NodeGetInfoRequest", .short_name = "NodeGetInfoRequest", .descriptor = &csi__v1__node_get_info_request__descriptor},
    {.name = "csi.v1.Topology", .short_name = "Topology", .descriptor = &csi__v1__topology__descriptor, .fields = f359, .json_order = o359, .field_count = 1},
    {.name = "csi.v1.NodeGetInfoResponse", .short_name = "NodeGetInfoResponse", .descriptor = &csi__v1__node_get_info_response__descriptor, .fields = f360, .json_order = o360, .field_count = 3},
    {.name = "csi.v1.GetPluginInfoRequest", .short_name = "GetPluginInfoRequest", .descriptor = &csi__v1__get_plugin_info_request__descriptor},
    {.name = "csi.v1.GetPluginInfoResponse", .short_name = "GetPluginInfoResponse", .descriptor = &csi__v1__get_plugin_info_response__descriptor, .fields = f362, .json_order = o362, .field_count = 2},
    {.name = "csi.v1.GetPluginCapabilitiesRequest", .short_name = "GetPluginCapabilitiesRequest", .descriptor = &csi__v1__get_plugin_capabilities_request__descriptor},
    {.name = "csi.v1.PluginCapability", .short_name = "PluginCapability", .descriptor = &csi__v1__plugin_capability__descriptor, .fields = f364, .json_order = o364, .field_count = 2},
    {.name = "csi.v1.PluginCapability.Service", .short_name = "Service", .descriptor = &csi__v1__plugin_capability__service__descriptor, .fields = f365, .json_order = o365, .field_count = 1},
    {.name = "csi.v1.PluginCapability.VolumeExpansion", .short_name = "VolumeExpansion", .descriptor = &csi__v1__plugin_capability__volume_expansion__descriptor, .fields = f366, .json_order = o366, .field_count = 1},
    {.name = "csi.v1.GetPluginCapabilitiesResponse", .short_name = "GetPluginCapabilitiesResponse", .descriptor = &csi__v1__get_plugin_capabilities_response__descriptor, .fields = f367, .json_order = o367, .field_count = 1},
    {.name = "csi.v1.ProbeRequest", .short_name = "ProbeRequest", .descriptor = &csi__v1__probe_request__descriptor},
    {.name = "csi.v1.ProbeResponse", .short_name = "ProbeResponse", .descriptor = &csi__v1__probe_response__descriptor, .fields = f369, .json_order = o369, .field_count = 1},
    {.name = "csi.v1.VolumeContentSource", .short_name = "VolumeContentSource", .descriptor = &csi__v1__volume_content_source__descriptor, .fields = f370, .json_order = o370, .field_count = 2},
    {.name = "csi.v1.VolumeContentSource.SnapshotSource", .short_name = "SnapshotSource", .descriptor = &csi__v1__volume_content_source__snapshot_source__descriptor, .fields = f371, .json_order = o371, .field_count = 1},
    {.name = "csi.v1.VolumeContentSource.VolumeSource", .short_name = "VolumeSource", .descriptor = &csi__v1__volume_content_source__volume_source__descriptor, .fields = f372, .json_order = o372, .field_count = 1},
    {.name = "csi.v1.TopologyRequirement", .short_name = "TopologyRequirement", .descriptor = &csi__v1__topology_requirement__descriptor, .fields = f373, .json_order = o373, .field_count = 2},
    {.name = "csi.v1.CreateVolumeRequest", .short_name = "CreateVolumeRequest", .descriptor = &csi__v1__create_volume_request__descriptor, .fields = f374, .json_order = o374, .field_count = 6},
    {.name = "csi.v1.Volume", .short_name = "Volume", .descriptor = &csi__v1__volume__descriptor, .fields = f375, .json_order = o375, .field_count = 5},
    {.name = "csi.v1.CreateVolumeResponse", .short_name = "CreateVolumeResponse", .descriptor = &csi__v1__create_volume_response__descriptor, .fields = f376, .json_order = o376, .field_count = 1},
    {.name = "csi.v1.DeleteVolumeRequest", .short_name = "DeleteVolumeRequest", .descriptor = &csi__v1__delete_volume_request__descriptor, .fields = f377, .json_order = o377, .field_count = 2},
    {.name = "csi.v1.DeleteVolumeResponse", .short_name = "DeleteVolumeResponse", .descriptor = &csi__v1__delete_volume_response__descriptor},
    {.name = "csi.v1.ValidateVolumeCapabilitiesRequest", .short_name = "ValidateVolumeCapabilitiesRequest", .descriptor = &csi__v1__validate_volume_capabilities_request__descriptor, .fields = f379, .json_order = o379, .field_count = 2},
    {.name = "csi.v1.ValidateVolumeCapabilitiesResponse", .short_name = "ValidateVolumeCapabilitiesResponse", .descriptor = &csi__v1__validate_volume_capabilities_response__descriptor, .fields = f380, .json_order = o380, .field_count = 2},
    {.name = "csi.v1.ValidateVolumeCapabilitiesResponse.Confirmed", .short_name = "Confirmed", .descriptor = &csi__v1__validate_volume_capabilities_response__confirmed__descriptor, .fields = f381, .json_order = o381, .field_count = 1},
    {.name = "csi.v1.ControllerGetCapabilitiesRequest", .short_name = "ControllerGetCapabilitiesRequest", .descriptor = &csi__v1__controller_get_capabilities_request__descriptor},
    {.name = "csi.v1.ControllerServiceCapability", .short_name = "ControllerServiceCapability", .descriptor = &csi__v1__controller_service_capability__descriptor, .fields = f383, .json_order = o383, .field_count = 1},
    {.name = "csi.v1.ControllerServiceCapability.RPC", .short_name = "RPC", .descriptor = &csi__v1__controller_service_capability__rpc__descriptor, .fields = f384, .json_order = o384, .field_count = 1},
    {.name = "csi.v1.ControllerGetCapabilitiesResponse", .short_name = "ControllerGetCapabilitiesResponse", .descriptor = &csi__v1__controller_get_capabilities_response__descriptor, .fields = f385, .json_order = o385, .field_count = 1},
    {.name = "csi.v1.CreateSnapshotRequest", .short_name = "CreateSnapshotRequest", .descriptor = &csi__v1__create_snapshot_request__descriptor, .fields = f386, .json_order = o386, .field_count = 3},
    {.name = "csi.v1.Snapshot", .short_name = "Snapshot", .descriptor = &csi__v1__snapshot__descriptor, .fields = f387, .json_order = o387, .field_count = 5},
    {.name = "csi.v1.CreateSnapshotResponse", .short_name = "CreateSnapshotResponse", .descriptor = &csi__v1__create_snapshot_response__descriptor, .fields = f388, .json_order = o388, .field_count = 1},
    {.name = "csi.v1.DeleteSnapshotRequest", .short_name = "DeleteSnapshotRequest", .descriptor = &csi__v1__delete_snapshot_request__descriptor, .fields = f389, .json_order = o389, .field_count = 1},
    {.name = "csi.v1.DeleteSnapshotResponse", .short_name = "DeleteSnapshotResponse", .descriptor = &csi__v1__delete_snapshot_response__descriptor},
    {.name = "csi.v1.ControllerExpandVolumeRequest", .short_name = "ControllerExpandVolumeRequest", .descriptor = &csi__v1__controller_expand_volume_request__descriptor, .fields = f391, .json_order = o391, .field_count = 2},
    {.name = "csi.v1.ControllerExpandVolumeResponse", .short_name = "ControllerExpandVolumeResponse", .descriptor = &csi__v1__controller_expand_volume_response__descriptor, .fields = f392, .json_order = o392, .field_count = 2},
    {.name = "authpb.Permission", .short_name = "Permission", .descriptor = &authpb__permission__descriptor, .fields = f393, .json_order = o393, .field_count = 3},
    {.name = "authpb.Role", .short_name = "Role", .descriptor = &authpb__role__descriptor, .fields = f394, .json_order = o394, .field_count = 2},
    {.name = "authpb.User", .short_name = "User", .descriptor = &authpb__user__descriptor, .fields = f395, .json_order = o395, .field_count = 4},
    {.name = "authpb.UserAddOptions", .short_name = "UserAddOptions", .descriptor = &authpb__user_add_options__descriptor, .fields = f396, .json_order = o396, .field_count = 1},
    {.name = "mvccpb.Event", .short_name = "Event", .descriptor = &mvccpb__event__descriptor, .fields = f397, .json_order = o397, .field_count = 3},
    {.name = "mvccpb.KeyValue", .short_name = "KeyValue", .descriptor = &mvccpb__key_value__descriptor, .fields = f398, .json_order = o398, .field_count = 6},
    {.name = "etcdserverpb.AlarmMember", .short_name = "AlarmMember", .descriptor = &etcdserverpb__alarm_member__descriptor, .fields = f399, .json_order = o399, .field_count = 2},
    {.name = "etcdserverpb.AlarmRequest", .short_name = "AlarmRequest", .descriptor = &etcdserverpb__alarm_request__descriptor, .fields = f400, .json_order = o400, .field_count = 3},
    {.name = "etcdserverpb.AlarmResponse", .short_name = "AlarmResponse", .descriptor = &etcdserverpb__alarm_response__descriptor, .fields = f401, .json_order = o401, .field_count = 2},
    {.name = "etcdserverpb.AuthDisableRequest", .short_name = "AuthDisableRequest", .descriptor = &etcdserverpb__auth_disable_request__descriptor},
    {.name = "etcdserverpb.AuthDisableResponse", .short_name = "AuthDisableResponse", .descriptor = &etcdserverpb__auth_disable_response__descriptor, .fields = f403, .json_order = o403, .field_count = 1},
    {.name = "etcdserverpb.AuthEnableRequest", .short_name = "AuthEnableRequest", .descriptor = &etcdserverpb__auth_enable_request__descriptor},
    {.name = "etcdserverpb.AuthEnableResponse", .short_name = "AuthEnableResponse", .descriptor = &etcdserverpb__auth_enable_response__descriptor, .fields = f405, .json_order = o405, .field_count = 1},
    {.name = "etcdserverpb.AuthRoleAddRequest", .short_name = "AuthRoleAddRequest", .descriptor = &etcdserverpb__auth_role_add_request__descriptor, .fields = f406, .json_order = o406, .field_count = 1},
    {.name = "etcdserverpb.AuthRoleAddResponse", .short_name = "AuthRoleAddResponse", .descriptor = &etcdserverpb__auth_role_add_response__descriptor, .fields = f407, .json_order = o407, .field_count = 1},
    {.name = "etcdserverpb.AuthRoleDeleteRequest", .short_name = "AuthRoleDeleteRequest", .descriptor = &etcdserverpb__auth_role_delete_request__descriptor, .fields = f408, .json_order = o408, .field_count = 1},
    {.name = "etcdserverpb.AuthRoleDeleteResponse", .short_name = "AuthRoleDeleteResponse", .descriptor = &etcdserverpb__auth_role_delete_response__descriptor, .fields = f409, .json_order = o409, .field_count = 1},
    {.name = "etcdserverpb.AuthRoleGetRequest", .short_name = "AuthRoleGetRequest", .descriptor = &etcdserverpb__auth_role_get_request__descriptor, .fields = f410, .json_order = o410, .field_count = 1},
    {.name = "etcdserverpb.AuthRoleGetResponse", .short_name = "AuthRoleGetResponse", .descriptor = &etcdserverpb__auth_role_get_response__descriptor, .fields = f411, .json_order = o411, .field_count = 2},
    {.name = "etcdserverpb.AuthRoleGrantPermissionRequest", .short_name = "AuthRoleGrantPermissionRequest", .descriptor = &etcdserverpb__auth_role_grant_permission_request__descriptor, .fields = f412, .json_order = o412, .field_count = 2},
    {.name = "etcdserverpb.AuthRoleGrantPermissionResponse", .short_name = "AuthRoleGrantPermissionResponse", .descriptor = &etcdserverpb__auth_role_grant_permission_response__descriptor, .fields = f413, .json_order = o413, .field_count = 1},
    {.name = "etcdserverpb.AuthRoleListRequest", .short_name = "AuthRoleListRequest", .descriptor = &etcdserverpb__auth_role_list_request__descriptor},
    {.name = "etcdserverpb.AuthRoleListResponse", .short_name = "AuthRoleListResponse", .descriptor = &etcdserverpb__auth_role_list_response__descriptor, .fields = f415, .json_order = o415, .field_count = 2},
    {.name = "etcdserverpb.AuthRoleRevokePermissionRequest", .short_name = "AuthRoleRevokePermissionRequest", .descriptor = &etcdserverpb__auth_role_revoke_permission_request__descriptor, .fields = f416, .json_order = o416, .field_count = 3},
    {.name = "etcdserverpb.AuthRoleRevokePermissionResponse", .short_name = "AuthRoleRevokePermissionResponse", .descriptor = &etcdserverpb__auth_role_revoke_permission_response__descriptor, .fields = f417, .json_order = o417, .field_count = 1},
    {.name = "etcdserverpb.AuthStatusRequest", .short_name = "AuthStatusRequest", .descriptor = &etcdserverpb__auth_status_request__descriptor},
    {.name = "etcdserverpb.AuthStatusResponse", .short_name = "AuthStatusResponse", .descriptor = &etcdserverpb__auth_status_response__descriptor, .fields = f419, .json_order = o419, .field_count = 3},
    {.name = "etcdserverpb.AuthUserAddRequest", .short_name = "AuthUserAddRequest", .descriptor = &etcdserverpb__auth_user_add_request__descriptor, .fields = f420, .json_order = o420, .field_count = 4},
    {.name = "etcdserverpb.AuthUserAddResponse", .short_name = "AuthUserAddResponse", .descriptor = &etcdserverpb__auth_user_add_response__descriptor, .fields = f421, .json_order = o421, .field_count = 1},
    {.name = "etcdserverpb.AuthUserChangePasswordRequest", .short_name = "AuthUserChangePasswordRequest", .descriptor = &etcdserverpb__auth_user_change_password_request__descriptor, .fields = f422, .json_order = o422, .field_count = 3},
    {.name = "etcdserverpb.AuthUserChangePasswordResponse", .short_name = "AuthUserChangePasswordResponse", .descriptor = &etcdserverpb__auth_user_change_password_response__descriptor, .fields = f423, .json_order = o423, .field_count = 1},
    {.name = "etcdserverpb.AuthUserDeleteRequest", .short_name = "AuthUserDeleteRequest", .descriptor = &etcdserverpb__auth_user_delete_request__descriptor, .fields = f424, .json_order = o424, .field_count = 1},
    {.name = "etcdserverpb.AuthUserDeleteResponse", .short_name = "AuthUserDeleteResponse", .descriptor = &etcdserverpb__auth_user_delete_response__descriptor, .fields = f425, .json_order = o425, .field_count = 1},
    {.name = "etcdserverpb.AuthUserGetRequest", .short_name = "AuthUserGetRequest", .descriptor = &etcdserverpb__auth_user_get_request__descriptor, .fields = f426, .json_order = o426, .field_count = 1},
    {.name = "etcdserverpb.AuthUserGetResponse", .short_name = "AuthUserGetResponse", .descriptor = &etcdserverpb__auth_user_get_response__descriptor, .fields = f427, .json_order = o427, .field_count = 2},
    {.name = "etcdserverpb.AuthUserGrantRoleRequest", .short_name = "AuthUserGrantRoleRequest", .descriptor = &etcdserverpb__auth_user_grant_role_request__descriptor, .fields = f428, .json_order = o428, .field_count = 2},
    {.name = "etcdserverpb.AuthUserGrantRoleResponse", .short_name = "AuthUserGrantRoleResponse", .descriptor = &etcdserverpb__auth_user_grant_role_response__descriptor, .fields = f429, .json_order = o429, .field_count = 1},
    {.name = "etcdserverpb.AuthUserListRequest", .short_name = "AuthUserListRequest", .descriptor = &etcdserverpb__auth_user_list_request__descriptor},
    {.name = "etcdserverpb.AuthUserListResponse", .short_name = "AuthUserListResponse", .descriptor = &etcdserverpb__auth_user_list_response__descriptor, .fields = f431, .json_order = o431, .field_count = 2},
    {.name = "etcdserverpb.AuthUserRevokeRoleRequest", .short_name = "AuthUserRevokeRoleRequest", .descriptor = &etcdserverpb__auth_user_revoke_role_request__descriptor, .fields = f432, .json_order = o432, .field_count = 2},
    {.name = "etcdserverpb.AuthUserRevokeRoleResponse", .short_name = "AuthUserRevokeRoleResponse", .descriptor = &etcdserverpb__auth_user_revoke_role_response__descriptor, .fields = f433, .json_order = o433, .field_count = 1},
    {.name = "etcdserverpb.AuthenticateRequest", .short_name = "AuthenticateRequest", .descriptor = &etcdserverpb__authenticate_request__descriptor, .fields = f434, .json_order = o434, .field_count = 2},
    {.name = "etcdserverpb.AuthenticateResponse", .short_name = "AuthenticateResponse", .descriptor = &etcdserverpb__authenticate_response__descriptor, .fields = f435, .json_order = o435, .field_count = 2},
    {.name = "etcdserverpb.CompactionRequest", .short_name = "CompactionRequest", .descriptor = &etcdserverpb__compaction_request__descriptor, .fields = f436, .json_order = o436, .field_count = 2},
    {.name = "etcdserverpb.CompactionResponse", .short_name = "CompactionResponse", .descriptor = &etcdserverpb__compaction_response__descriptor, .fields = f437, .json_order = o437, .field_count = 1},
    {.name = "etcdserverpb.Compare", .short_name = "Compare", .descriptor = &etcdserverpb__compare__descriptor, .fields = f438, .json_order = o438, .field_count = 9},
    {.name = "etcdserverpb.DefragmentRequest", .short_name = "DefragmentRequest", .descriptor = &etcdserverpb__defragment_request__descriptor},
    {.name = "etcdserverpb.DefragmentResponse", .short_name = "DefragmentResponse", .descriptor = &etcdserverpb__defragment_response__descriptor, .fields = f440, .json_order = o440, .field_count = 1},
    {.name = "etcdserverpb.DeleteRangeRequest", .short_name = "DeleteRangeRequest", .descriptor = &etcdserverpb__delete_range_request__descriptor, .fields = f441, .json_order = o441, .field_count = 3},
    {.name = "etcdserverpb.DeleteRangeResponse", .short_name = "DeleteRangeResponse", .descriptor = &etcdserverpb__delete_range_response__descriptor, .fields = f442, .json_order = o442, .field_count = 3},
    {.name = "etcdserverpb.DowngradeRequest", .short_name = "DowngradeRequest", .descriptor = &etcdserverpb__downgrade_request__descriptor, .fields = f443, .json_order = o443, .field_count = 2},
    {.name = "etcdserverpb.DowngradeResponse", .short_name = "DowngradeResponse", .descriptor = &etcdserverpb__downgrade_response__descriptor, .fields = f444, .json_order = o444, .field_count = 2},
    {.name = "etcdserverpb.HashKVRequest", .short_name = "HashKVRequest", .descriptor = &etcdserverpb__hash_kvrequest__descriptor, .fields = f445, .json_order = o445, .field_count = 1},
    {.name = "etcdserverpb.HashKVResponse", .short_name = "HashKVResponse", .descriptor = &etcdserverpb__hash_kvresponse__descriptor, .fields = f446, .json_order = o446, .field_count = 3},
    {.name = "etcdserverpb.HashRequest", .short_name = "HashRequest", .descriptor = &etcdserverpb__hash_request__descriptor},
    {.name = "etcdserverpb.HashResponse", .short_name = "HashResponse", .descriptor = &etcdserverpb__hash_response__descriptor, .fields = f448, .json_order = o448, .field_count = 2},
    {.name = "etcdserverpb.LeaseCheckpoint", .short_name = "LeaseCheckpoint", .descriptor = &etcdserverpb__lease_checkpoint__descriptor, .fields = f449, .json_order = o449, .field_count = 2},
    {.name = "etcdserverpb.LeaseCheckpointRequest", .short_name = "LeaseCheckpointRequest", .descriptor = &etcdserverpb__lease_checkpoint_request__descriptor, .fields = f450, .json_order = o450, .field_count = 1},
    {.name = "etcdserverpb.LeaseCheckpointResponse", .short_name = "LeaseCheckpointResponse", .descriptor = &etcdserverpb__lease_checkpoint_response__descriptor, .fields = f451, .json_order = o451, .field_count = 1},
    {.name = "etcdserverpb.LeaseGrantRequest", .short_name = "LeaseGrantRequest", .descriptor = &etcdserverpb__lease_grant_request__descriptor, .fields = f452, .json_order = o452, .field_count = 2},
    {.name = "etcdserverpb.LeaseGrantResponse", .short_name = "LeaseGrantResponse", .descriptor = &etcdserverpb__lease_grant_response__descriptor, .fields = f453, .json_order = o453, .field_count = 4},
    {.name = "etcdserverpb.LeaseKeepAliveRequest", .short_name = "LeaseKeepAliveRequest", .descriptor = &etcdserverpb__lease_keep_alive_request__descriptor, .fields = f454, .json_order = o454, .field_count = 1},
    {.name = "etcdserverpb.LeaseKeepAliveResponse", .short_name = "LeaseKeepAliveResponse", .descriptor = &etcdserverpb__lease_keep_alive_response__descriptor, .fields = f455, .json_order = o455, .field_count = 3},
    {.name = "etcdserverpb.LeaseLeasesRequest", .short_name = "LeaseLeasesRequest", .descriptor = &etcdserverpb__lease_leases_request__descriptor},
    {.name = "etcdserverpb.LeaseLeasesResponse", .short_name = "LeaseLeasesResponse", .descriptor = &etcdserverpb__lease_leases_response__descriptor, .fields = f457, .json_order = o457, .field_count = 2},
    {.name = "etcdserverpb.LeaseRevokeRequest", .short_name = "LeaseRevokeRequest", .descriptor = &etcdserverpb__lease_revoke_request__descriptor, .fields = f458, .json_order = o458, .field_count = 1},
    {.name = "etcdserverpb.LeaseRevokeResponse", .short_name = "LeaseRevokeResponse", .descriptor = &etcdserverpb__lease_revoke_response__descriptor, .fields = f459, .json_order = o459, .field_count = 1},
    {.name = "etcdserverpb.LeaseStatus", .short_name = "LeaseStatus", .descriptor = &etcdserverpb__lease_status__descriptor, .fields = f460, .json_order = o460, .field_count = 1},
    {.name = "etcdserverpb.LeaseTimeToLiveRequest", .short_name = "LeaseTimeToLiveRequest", .descriptor = &etcdserverpb__lease_time_to_live_request__descriptor, .fields = f461, .json_order = o461, .field_count = 2},
    {.name = "etcdserverpb.LeaseTimeToLiveResponse", .short_name = "LeaseTimeToLiveResponse", .descriptor = &etcdserverpb__lease_time_to_live_response__descriptor, .fields = f462, .json_order = o462, .field_count = 5},
    {.name = "etcdserverpb.Member", .short_name = "Member", .descriptor = &etcdserverpb__member__descriptor, .fields = f463, .json_order = o463, .field_count = 5},
    {.name = "etcdserverpb.MemberAddRequest", .short_name = "MemberAddRequest", .descriptor = &etcdserverpb__member_add_request__descriptor, .fields = f464, .json_order = o464, .field_count = 2},
    {.name = "etcdserverpb.MemberAddResponse", .short_name = "MemberAddResponse", .descriptor = &etcdserverpb__member_add_response__descriptor, .fields = f465, .json_order = o465, .field_count = 3},
    {.name = "etcdserverpb.MemberListRequest", .short_name = "MemberListRequest", .descriptor = &etcdserverpb__member_list_request__descriptor, .fields = f466, .json_order = o466, .field_count = 1},
    {.name = "etcdserverpb.MemberListResponse", .short_name = "MemberListResponse", .descriptor = &etcdserverpb__member_list_response__descriptor, .fields = f467, .json_order = o467, .field_count = 2},
    {.name = "etcdserverpb.MemberPromoteRequest", .short_name = "MemberPromoteRequest", .descriptor = &etcdserverpb__member_promote_request__descriptor, .fields = f468, .json_order = o468, .field_count = 1},
    {.name = "etcdserverpb.MemberPromoteResponse", .short_name = "MemberPromoteResponse", .descriptor = &etcdserverpb__member_promote_response__descriptor, .fields = f469, .json_order = o469, .field_count = 2},
    {.name = "etcdserverpb.MemberRemoveRequest", .short_name = "MemberRemoveRequest", .descriptor = &etcdserverpb__member_remove_request__descriptor, .fields = f470, .json_order = o470, .field_count = 1},
    {.name = "etcdserverpb.MemberRemoveResponse", .short_name = "MemberRemoveResponse", .descriptor = &etcdserverpb__member_remove_response__descriptor, .fields = f471, .json_order = o471, .field_count = 2},
    {.name = "etcdserverpb.MemberUpdateRequest", .short_name = "MemberUpdateRequest", .descriptor = &etcdserverpb__member_update_request__descriptor, .fields = f472, .json_order = o472, .field_count = 2},
    {.name = "etcdserverpb.MemberUpdateResponse", .short_name = "MemberUpdateResponse", .descriptor = &etcdserverpb__member_update_response__descriptor, .fields = f473, .json_order = o473, .field_count = 2},
    {.name = "etcdserverpb.MoveLeaderRequest", .short_name = "MoveLeaderRequest", .descriptor = &etcdserverpb__move_leader_request__descriptor, .fields = f474, .json_order = o474, .field_count = 1},
    {.name = "etcdserverpb.MoveLeaderResponse", .short_name = "MoveLeaderResponse", .descriptor = &etcdserverpb__move_leader_response__descriptor, .fields = f475, .json_order = o475, .field_count = 1},
    {.name = "etcdserverpb.PutRequest", .short_name = "PutRequest", .descriptor = &etcdserverpb__put_request__descriptor, .fields = f476, .json_order = o476, .field_count = 6},
    {.name = "etcdserverpb.PutResponse", .short_name = "PutResponse", .descriptor = &etcdserverpb__put_response__descriptor, .fields = f477, .json_order = o477, .field_count = 2},
    {.name = "etcdserverpb.RangeRequest", .short_name = "RangeRequest", .descriptor = &etcdserverpb__range_request__descriptor, .fields = f478, .json_order = o478, .field_count = 13},
    {.name = "etcdserverpb.RangeResponse", .short_name = "RangeResponse", .descriptor = &etcdserverpb__range_response__descriptor, .fields = f479, .json_order = o479, .field_count = 4},
    {.name = "etcdserverpb.RequestOp", .short_name = "RequestOp", .descriptor = &etcdserverpb__request_op__descriptor, .fields = f480, .json_order = o480, .field_count = 4},
    {.name = "etcdserverpb.ResponseHeader", .short_name = "ResponseHeader", .descriptor = &etcdserverpb__response_header__descriptor, .fields = f481, .json_order = o481, .field_count = 4},
    {.name = "etcdserverpb.ResponseOp", .short_name = "ResponseOp", .descriptor = &etcdserverpb__response_op__descriptor, .fields = f482, .json_order = o482, .field_count = 4},
    {.name = "etcdserverpb.SnapshotRequest", .short_name = "SnapshotRequest", .descriptor = &etcdserverpb__snapshot_request__descriptor},
    {.name = "etcdserverpb.SnapshotResponse", .short_name = "SnapshotResponse", .descriptor = &etcdserverpb__snapshot_response__descriptor, .fields = f484, .json_order = o484, .field_count = 3},
    {.name = "etcdserverpb.StatusRequest", .short_name = "StatusRequest", .descriptor = &etcdserverpb__status_request__descriptor},
    {.name = "etcdserverpb.StatusResponse", .short_name = "StatusResponse", .descriptor = &etcdserverpb__status_response__descriptor, .fields = f486, .json_order = o486, .field_count = 10},
    {.name = "etcdserverpb.TxnRequest", .short_name = "TxnRequest", .descriptor = &etcdserverpb__txn_request__descriptor, .fields = f487, .json_order = o487, .field_count = 3},
    {.name = "etcdserverpb.TxnResponse", .short_name = "TxnResponse", .descriptor = &etcdserverpb__txn_response__descriptor, .fields = f488, .json_order = o488, .field_count = 3},
    {.name = "etcdserverpb.WatchCancelRequest", .short_name = "WatchCancelRequest", .descriptor = &etcdserverpb__watch_cancel_request__descriptor, .fields = f489, .json_order = o489, .field_count = 1},
    {.name = "etcdserverpb.WatchCreateRequest", .short_name = "WatchCreateRequest", .descriptor = &etcdserverpb__watch_create_request__descriptor, .fields = f490, .json_order = o490, .field_count = 8},
    {.name = "etcdserverpb.WatchProgressRequest", .short_name = "WatchProgressRequest", .descriptor = &etcdserverpb__watch_progress_request__descriptor},
    {.name = "etcdserverpb.WatchRequest", .short_name = "WatchRequest", .descriptor = &etcdserverpb__watch_request__descriptor, .fields = f492, .json_order = o492, .field_count = 3},
    {.name = "etcdserverpb.WatchResponse", .short_name = "WatchResponse", .descriptor = &etcdserverpb__watch_response__descriptor, .fields = f493, .json_order = o493, .field_count = 8},
    {.name = "v3electionpb.CampaignRequest", .short_name = "CampaignRequest", .descriptor = &v3electionpb__campaign_request__descriptor, .fields = f494, .json_order = o494, .field_count = 3},
    {.name = "v3electionpb.CampaignResponse", .short_name = "CampaignResponse", .descriptor = &v3electionpb__campaign_response__descriptor, .fields = f495, .json_order = o495, .field_count = 2},
    {.name = "v3electionpb.LeaderKey", .short_name = "LeaderKey", .descriptor = &v3electionpb__leader_key__descriptor, .fields = f496, .json_order = o496, .field_count = 4},
    {.name = "v3electionpb.LeaderRequest", .short_name = "LeaderRequest", .descriptor = &v3electionpb__leader_request__descriptor, .fields = f497, .json_order = o497, .field_count = 1},
    {.name = "v3electionpb.LeaderResponse", .short_name = "LeaderResponse", .descriptor = &v3electionpb__leader_response__descriptor, .fields = f498, .json_order = o498, .field_count = 2},
    {.name = "v3electionpb.ProclaimRequest", .short_name = "ProclaimRequest", .descriptor = &v3electionpb__proclaim_request__descriptor, .fields = f499, .json_order = o499, .field_count = 2},
    {.name = "v3electionpb.ProclaimResponse", .short_name = "ProclaimResponse", .descriptor = &v3electionpb__proclaim_response__descriptor, .fields = f500, .json_order = o500, .field_count = 1},
    {.name = "v3electionpb.ResignRequest", .short_name = "ResignRequest", .descriptor = &v3electionpb__resign_request__descriptor, .fields = f501, .json_order = o501, .field_count = 1},
    {.name = "v3electionpb.ResignResponse", .short_name = "ResignResponse", .descriptor = &v3electionpb__resign_response__descriptor, .fields = f502, .json_order = o502, .field_count = 1},
    {.name = "v3lockpb.LockRequest", .short_name = "LockRequest", .descriptor = &v3lockpb__lock_request__descriptor, .fields = f503, .json_order = o503, .field_count = 2},
    {.name = "v3lockpb.LockResponse", .short_name = "LockResponse", .descriptor = &v3lockpb__lock_response__descriptor, .fields = f504, .json_order = o504, .field_count = 2},
    {.name = "v3lockpb.UnlockRequest", .short_name = "UnlockRequest", .descriptor = &v3lockpb__unlock_request__descriptor, .fields = f505, .json_order = o505, .field_count = 1},
    {.name = "v3lockpb.UnlockResponse", .short_name = "UnlockResponse", .descriptor = &v3lockpb__unlock_response__descriptor, .fields = f506, .json_order = o506, .field_count = 1},
    {.name = "google.rpc.Status", .short_name = "Status", .descriptor = &google__rpc__status__descriptor, .fields = f507, .json_order = o507, .field_count = 3},
    {.name = "grpc.health.v1.HealthCheckRequest", .short_name = "HealthCheckRequest", .descriptor = &grpc__health__v1__health_check_request__descriptor, .fields = f508, .json_order = o508, .field_count = 1},
    {.name = "grpc.health.v1.HealthCheckResponse", .short_name = "HealthCheckResponse", .descriptor = &grpc__health__v1__health_check_response__descriptor, .fields = f509, .json_order = o509, .field_count = 1},
    {.name = "v2.StatusRequest", .short_name = "StatusRequest", .descriptor = &v2__status_request__descriptor},
    {.name = "v2.StatusResponse", .short_name = "StatusResponse", .descriptor = &v2__status_response__descriptor, .fields = f511, .json_order = o511, .field_count = 3},
    {.name = "v2.DecryptRequest", .short_name = "DecryptRequest", .descriptor = &v2__decrypt_request__descriptor, .fields = f512, .json_order = o512, .field_count = 4},
    {.name = "v2.DecryptResponse", .short_name = "DecryptResponse", .descriptor = &v2__decrypt_response__descriptor, .fields = f513, .json_order = o513, .field_count = 1},
    {.name = "v2.EncryptRequest", .short_name = "EncryptRequest", .descriptor = &v2__encrypt_request__descriptor, .fields = f514, .json_order = o514, .field_count = 2},
    {.name = "v2.EncryptResponse", .short_name = "EncryptResponse", .descriptor = &v2__encrypt_response__descriptor, .fields = f515, .json_order = o515, .field_count = 3},
    {.name = "v2.EncryptedObject", .short_name = "EncryptedObject", .descriptor = &v2__encrypted_object__descriptor, .fields = f516, .json_order = o516, .field_count = 5},
    {.name = "v1beta1.Empty", .short_name = "Empty", .descriptor = &v1beta1__empty__descriptor},
    {.name = "v1beta1.DevicePluginOptions", .short_name = "DevicePluginOptions", .descriptor = &v1beta1__device_plugin_options__descriptor, .fields = f518, .json_order = o518, .field_count = 2},
    {.name = "v1beta1.RegisterRequest", .short_name = "RegisterRequest", .descriptor = &v1beta1__register_request__descriptor, .fields = f519, .json_order = o519, .field_count = 4},
    {.name = "v1beta1.NUMANode", .short_name = "NUMANode", .descriptor = &v1beta1__numanode__descriptor, .fields = f520, .json_order = o520, .field_count = 1},
    {.name = "v1beta1.TopologyInfo", .short_name = "TopologyInfo", .descriptor = &v1beta1__topology_info__descriptor, .fields = f521, .json_order = o521, .field_count = 1},
    {.name = "v1beta1.Device", .short_name = "Device", .descriptor = &v1beta1__device__descriptor, .fields = f522, .json_order = o522, .field_count = 3},
    {.name = "v1beta1.ListAndWatchResponse", .short_name = "ListAndWatchResponse", .descriptor = &v1beta1__list_and_watch_response__descriptor, .fields = f523, .json_order = o523, .field_count = 1},
    {.name = "v1beta1.ContainerPreferredAllocationRequest", .short_name = "ContainerPreferredAllocationRequest", .descriptor = &v1beta1__container_preferred_allocation_request__descriptor, .fields = f524, .json_order = o524, .field_count = 3},
    {.name = "v1beta1.PreferredAllocationRequest", .short_name = "PreferredAllocationRequest", .descriptor = &v1beta1__preferred_allocation_request__descriptor, .fields = f525, .json_order = o525, .field_count = 1},
    {.name = "v1beta1.ContainerPreferredAllocationResponse", .short_name = "ContainerPreferredAllocationResponse", .descriptor = &v1beta1__container_preferred_allocation_response__descriptor, .fields = f526, .json_order = o526, .field_count = 1},
    {.name = "v1beta1.PreferredAllocationResponse", .short_name = "PreferredAllocationResponse", .descriptor = &v1beta1__preferred_allocation_response__descriptor, .fields = f527, .json_order = o527, .field_count = 1},
    {.name = "v1beta1.ContainerAllocateRequest", .short_name = "ContainerAllocateRequest", .descriptor = &v1beta1__container_allocate_request__descriptor, .fields = f528, .json_order = o528, .field_count = 1},
    {.name = "v1beta1.AllocateRequest", .short_name = "AllocateRequest", .descriptor = &v1beta1__allocate_request__descriptor, .fields = f529, .json_order = o529, .field_count = 1},
    {.name = "v1beta1.Mount", .short_name = "Mount", .descriptor = &v1beta1__mount__descriptor, .fields = f530, .json_order = o530, .field_count = 3},
    {.name = "v1beta1.DeviceSpec", .short_name = "DeviceSpec", .descriptor = &v1beta1__device_spec__descriptor, .fields = f531, .json_order = o531, .field_count = 3},
    {.name = "v1beta1.CDIDevice", .short_name = "CDIDevice", .descriptor = &v1beta1__cdidevice__descriptor, .fields = f532, .json_order = o532, .field_count = 1},
    {.name = "v1beta1.ContainerAllocateResponse", .short_name = "ContainerAllocateResponse", .descriptor = &v1beta1__container_allocate_response__descriptor, .fields = f533, .json_order = o533, .field_count = 5},
    {.name = "v1beta1.AllocateResponse", .short_name = "AllocateResponse", .descriptor = &v1beta1__allocate_response__descriptor, .fields = f534, .json_order = o534, .field_count = 1},
    {.name = "v1beta1.PreStartContainerRequest", .short_name = "PreStartContainerRequest", .descriptor = &v1beta1__pre_start_container_request__descriptor, .fields = f535, .json_order = o535, .field_count = 1},
    {.name = "v1beta1.PreStartContainerResponse", .short_name = "PreStartContainerResponse", .descriptor = &v1beta1__pre_start_container_response__descriptor},
    {.name = "k8s.io.kubelet.pkg.apis.dra.v1.Claim", .short_name = "Claim", .descriptor = &k8s__io__kubelet__pkg__apis__dra__v1__claim__descriptor, .fields = f537, .json_order = o537, .field_count = 3},
    {.name = "k8s.io.kubelet.pkg.apis.dra.v1.Device", .short_name = "Device", .descriptor = &k8s__io__kubelet__pkg__apis__dra__v1__device__descriptor, .fields = f538, .json_order = o538, .field_count = 5},
    {.name = "k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourcesRequest", .short_name = "NodePrepareResourcesRequest", .descriptor = &k8s__io__kubelet__pkg__apis__dra__v1__node_prepare_resources_request__descriptor, .fields = f539, .json_order = o539, .field_count = 1},
    {.name = "k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourceResponse", .short_name = "NodePrepareResourceResponse", .descriptor = &k8s__io__kubelet__pkg__apis__dra__v1__node_prepare_resource_response__descriptor, .fields = f540, .json_order = o540, .field_count = 2},
    {.name = "k8s.io.kubelet.pkg.apis.dra.v1.NodePrepareResourcesResponse", .short_name = "NodePrepareResourcesResponse", .descriptor = &k8s__io__kubelet__pkg__apis__dra__v1__node_prepare_resources_response__descriptor, .fields = f541, .json_order = o541, .field_count = 1},
    {.name = "k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourcesRequest", .short_name = "NodeUnprepareResourcesRequest", .descriptor = &k8s__io__kubelet__pkg__apis__dra__v1__node_unprepare_resources_request__descriptor, .fields = f542, .json_order = o542, .field_count = 1},
    {.name = "k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourceResponse", .short_name = "NodeUnprepareResourceResponse", .descriptor = &k8s__io__kubelet__pkg__apis__dra__v1__node_unprepare_resource_response__descriptor, .fields = f543, .json_order = o543, .field_count = 1},
    {.name = "k8s.io.kubelet.pkg.apis.dra.v1.NodeUnprepareResourcesResponse", .short_name = "NodeUnprepareResourcesResponse", .descriptor = &k8s__io__kubelet__pkg__apis__dra__v1__node_unprepare_resources_response__descriptor, .fields = f544, .json_order = o544, .field_count = 1},
    {.name = "v1alpha1.DeviceIdentifier", .short_name = "DeviceIdentifier", .descriptor = &v1alpha1__device_identifier__descriptor, .fields = f545, .json_order = o545, .field_count = 2},
    {.name = "v1alpha1.DeviceHealth", .short_name = "DeviceHealth", .descriptor = &v1alpha1__device_health__descriptor, .fields = f546, .json_order = o546, .field_count = 4},
    {.name = "v1alpha1.NodeWatchResourcesRequest", .short_name = "NodeWatchResourcesRequest", .descriptor = &v1alpha1__node_watch_resources_request__descriptor},
    {.name = "v1alpha1.NodeWatchResourcesResponse", .short_name = "NodeWatchResourcesResponse", .descriptor = &v1alpha1__node_watch_resources_response__descriptor, .fields = f548, .json_order = o548, .field_count = 1},
    {.name = "pluginregistration.InfoRequest", .short_name = "InfoRequest", .descriptor = &pluginregistration__info_request__descriptor},
    {.name = "pluginregistration.PluginInfo", .short_name = "PluginInfo", .descriptor = &pluginregistration__plugin_info__descriptor, .fields = f550, .json_order = o550, .field_count = 4},
    {.name = "pluginregistration.RegistrationStatus", .short_name = "RegistrationStatus", .descriptor = &pluginregistration__registration_status__descriptor, .fields = f551, .json_order = o551, .field_count = 2},
    {.name = "pluginregistration.RegistrationStatusResponse", .short_name = "RegistrationStatusResponse", .descriptor = &pluginregistration__registration_status_response__descriptor},
    {.name = "v1.NUMANode", .short_name = "NUMANode", .descriptor = &v1__numanode__descriptor, .fields = f553, .json_order = o553, .field_count = 1},
    {.name = "v1.TopologyInfo", .short_name = "TopologyInfo", .descriptor = &v1__topology_info__descriptor, .fields = f554, .json_order = o554, .field_count = 1},
    {.name = "v1.ContainerDevices", .short_name = "ContainerDevices", .descriptor = &v1__container_devices__descriptor, .fields = f555, .json_order = o555, .field_count = 3},
    {.name = "v1.CDIDevice", .short_name = "CDIDevice", .descriptor = &v1__cdidevice__descriptor, .fields = f556, .json_order = o556, .field_count = 1},
    {.name = "v1.ClaimResource", .short_name = "ClaimResource", .descriptor = &v1__claim_resource__descriptor, .fields = f557, .json_order = o557, .field_count = 5},
    {.name = "v1.DynamicResource", .short_name = "DynamicResource", .descriptor = &v1__dynamic_resource__descriptor, .fields = f558, .json_order = o558, .field_count = 3},
    {.name = "v1.ContainerResources", .short_name = "ContainerResources", .descriptor = &v1__container_resources__descriptor, .fields = f559, .json_order = o559, .field_count = 4},
    {.name = "v1.PodResources", .short_name = "PodResources", .descriptor = &v1__pod_resources__descriptor, .fields = f560, .json_order = o560, .field_count = 3},
    {.name = "v1.ListPodResourcesRequest", .short_name = "ListPodResourcesRequest", .descriptor = &v1__list_pod_resources_request__descriptor},
    {.name = "v1.ListPodResourcesResponse", .short_name = "ListPodResourcesResponse", .descriptor = &v1__list_pod_resources_response__descriptor, .fields = f562, .json_order = o562, .field_count = 1},
    {.name = "v1.GetPodResourcesRequest", .short_name = "GetPodResourcesRequest", .descriptor = &v1__get_pod_resources_request__descriptor, .fields = f563, .json_order = o563, .field_count = 2},
    {.name = "v1.GetPodResourcesResponse", .short_name = "GetPodResourcesResponse", .descriptor = &v1__get_pod_resources_response__descriptor, .fields = f564, .json_order = o564, .field_count = 1},
    {.name = "v1.AllocatableResourcesRequest", .short_name = "AllocatableResourcesRequest", .descriptor = &v1__allocatable_resources_request__descriptor},
    {.name = "v1.AllocatableResourcesResponse", .short_name = "AllocatableResourcesResponse", .descriptor = &v1__allocatable_resources_response__descriptor, .fields = f566, .json_order = o566, .field_count = 2},
    {.name = "v1alpha1.ListPodsRequest", .short_name = "ListPodsRequest", .descriptor = &v1alpha1__list_pods_request__descriptor},
    {.name = "v1alpha1.ListPodsResponse", .short_name = "ListPodsResponse", .descriptor = &v1alpha1__list_pods_response__descriptor, .fields = f568, .json_order = o568, .field_count = 1},
    {.name = "v1alpha1.GetPodRequest", .short_name = "GetPodRequest", .descriptor = &v1alpha1__get_pod_request__descriptor, .fields = f569, .json_order = o569, .field_count = 1},
    {.name = "v1alpha1.GetPodResponse", .short_name = "GetPodResponse", .descriptor = &v1alpha1__get_pod_response__descriptor, .fields = f570, .json_order = o570, .field_count = 1},
    {.name = "v1alpha1.WatchPodsRequest", .short_name = "WatchPodsRequest", .descriptor = &v1alpha1__watch_pods_request__descriptor},
    {.name = "v1alpha1.WatchPodsEvent", .short_name = "WatchPodsEvent", .descriptor = &v1alpha1__watch_pods_event__descriptor, .fields = f572, .json_order = o572, .field_count = 2},
    {.name = "martlet.store.Entry", .short_name = "Entry", .descriptor = &martlet__store__entry__descriptor, .fields = f573, .json_order = o573, .field_count = 4},
    {.name = "martlet.store.VoteRequest", .short_name = "VoteRequest", .descriptor = &martlet__store__vote_request__descriptor, .fields = f574, .json_order = o574, .field_count = 4},
    {.name = "martlet.store.VoteResponse", .short_name = "VoteResponse", .descriptor = &martlet__store__vote_response__descriptor, .fields = f575, .json_order = o575, .field_count = 2},
    {.name = "martlet.store.Append", .short_name = "Append", .descriptor = &martlet__store__append__descriptor, .fields = f576, .json_order = o576, .field_count = 4},
    {.name = "martlet.store.AppendAccepted", .short_name = "AppendAccepted", .descriptor = &martlet__store__append_accepted__descriptor, .fields = f577, .json_order = o577, .field_count = 1},
    {.name = "martlet.store.AppendRejected", .short_name = "AppendRejected", .descriptor = &martlet__store__append_rejected__descriptor, .fields = f578, .json_order = o578, .field_count = 2},
    {.name = "martlet.store.Heartbeat", .short_name = "Heartbeat", .descriptor = &martlet__store__heartbeat__descriptor, .fields = f579, .json_order = o579, .field_count = 2},
    {.name = "martlet.store.HeartbeatResponse", .short_name = "HeartbeatResponse", .descriptor = &martlet__store__heartbeat_response__descriptor, .fields = f580, .json_order = o580, .field_count = 1},
    {.name = "martlet.store.Proposal", .short_name = "Proposal", .descriptor = &martlet__store__proposal__descriptor, .fields = f581, .json_order = o581, .field_count = 1},
    {.name = "martlet.store.ReadRequest", .short_name = "ReadRequest", .descriptor = &martlet__store__read_request__descriptor, .fields = f582, .json_order = o582, .field_count = 1},
    {.name = "martlet.store.ReadResponse", .short_name = "ReadResponse", .descriptor = &martlet__store__read_response__descriptor, .fields = f583, .json_order = o583, .field_count = 2},
    {.name = "martlet.store.Snapshot", .short_name = "Snapshot", .descriptor = &martlet__store__snapshot__descriptor, .fields = f584, .json_order = o584, .field_count = 3},
    {.name = "martlet.store.TimeoutNow", .short_name = "TimeoutNow", .descriptor = &martlet__store__timeout_now__descriptor},
    {.name = "martlet.store.RaftMessage", .short_name = "RaftMessage", .descriptor = &martlet__store__raft_message__descriptor, .fields = f586, .json_order = o586, .field_count = 15},
    {.name = "martlet.store.RaftBatch", .short_name = "RaftBatch", .descriptor = &martlet__store__raft_batch__descriptor, .fields = f587, .json_order = o587, .field_count = 1},
    {.name = "martlet.store.RaftAnswer", .short_name = "RaftAnswer", .descriptor = &martlet__store__raft_answer__descriptor},
    {.name = "martlet.store.SnapshotChunk", .short_name = "SnapshotChunk", .descriptor = &martlet__store__snapshot_chunk__descriptor, .fields = f589, .json_order = o589, .field_count = 3},
    {.name = "martlet.store.SnapshotAnswer", .short_name = "SnapshotAnswer", .descriptor = &martlet__store__snapshot_answer__descriptor},
    {.name = "martlet.store.LeaseRenewal", .short_name = "LeaseRenewal", .descriptor = &martlet__store__lease_renewal__descriptor, .fields = f591, .json_order = o591, .field_count = 1},
    {.name = "martlet.store.LeaseRemainder", .short_name = "LeaseRemainder", .descriptor = &martlet__store__lease_remainder__descriptor, .fields = f592, .json_order = o592, .field_count = 1},
    {.name = "ttrpc.Request", .short_name = "Request", .descriptor = &ttrpc__request__descriptor, .fields = f593, .json_order = o593, .field_count = 5},
    {.name = "ttrpc.Response", .short_name = "Response", .descriptor = &ttrpc__response__descriptor, .fields = f594, .json_order = o594, .field_count = 2},
    {.name = "ttrpc.StringList", .short_name = "StringList", .descriptor = &ttrpc__string_list__descriptor, .fields = f595, .json_order = o595, .field_count = 1},
    {.name = "ttrpc.KeyValue", .short_name = "KeyValue", .descriptor = &ttrpc__key_value__descriptor, .fields = f596, .json_order = o596, .field_count = 2},
};

const void *martlet_rpc_message_at(uint32_t index) { return &messages[index]; }
uint32_t martlet_rpc_message_count(void) { return 597; }
