#include "engine/real/cluster/client/client.h"
#include "engine/real/cluster/host/status.h"

namespace lightcone::real::cluster {

std::string whyNotDone(const OperationResult& result)
{
    if (const auto* refusal = node::payloadIf<node::Refusal>(result.body.get())) {
        return printable(refusal->reason);
    }
    return result.by ? "the node redirected the request" : "no node responded in time";
}

} // namespace lightcone::real::cluster
