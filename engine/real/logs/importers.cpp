#include "engine/real/logs/etcd/etcd.h"
#include "engine/real/logs/etcd_trace/etcd_trace.h"
#include "engine/real/logs/exported/exported.h"
#include "engine/real/logs/hashicorp/hashicorp.h"
#include "engine/real/logs/importer.h"
#include "engine/real/logs/jepsen/jepsen.h"
#include "engine/real/logs/spans/spans.h"
#include "engine/real/logs/text/text_log.h"

#include <array>

namespace lightcone::real::logs {

std::span<const Importer> importers()
{
    static constexpr std::array all{
        Importer{"lightcone", "a JSON export of Lightcone", recogniseExported, readExported},
        Importer{"opentelemetry", "an OpenTelemetry trace", recogniseOpenTelemetry,
                 readOpenTelemetry},
        Importer{"jaeger", "a Jaeger trace", recogniseJaeger, readJaeger},
        Importer{"zipkin", "a Zipkin trace", recogniseZipkin, readZipkin},
        // Jepsen comes before the log formats, because a Jepsen folder also contains the nodes'
        // logs.
        Importer{"jepsen", "a run of Jepsen or Maelstrom", recogniseJepsen, readJepsenRuns},
        Importer{"etcd-trace", "a trace of etcd/raft", recogniseEtcdTrace, readEtcdTrace},
        Importer{"etcd", "a log of etcd", recogniseEtcd, readEtcd},
        Importer{"hashicorp", "a log of hashicorp/raft", recogniseHashicorp, readHashicorp},
        Importer{"text", "a text log", recogniseTextLog, readTextLog},
    };
    return all;
}

} // namespace lightcone::real::logs
