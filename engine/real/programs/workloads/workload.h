#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/card.h"
#include "engine/real/programs/run_metrics.h"
#include "engine/real/programs/vocabulary.h"

#include <boost/json/object.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::real::programs {

/// The client that is about to send a request. Its `process` changes after a request with an
/// unknown outcome.
struct Requester
{
    std::uint32_t client = 0;
    std::uint64_t process = 0;
    NodeId node{};
};

/// Generates the clients' requests for one run. The requests may depend only on the calls to the
/// generator and on the Dice, because a run is replayed from its inputs.
class RequestGenerator
{
public:
    RequestGenerator() = default;
    RequestGenerator(const RequestGenerator&) = delete;
    RequestGenerator& operator=(const RequestGenerator&) = delete;
    virtual ~RequestGenerator() = default;

    /// Returns the first request of the next operation.
    virtual boost::json::object next(const Requester&, Dice&) = 0;

    /// Is called when any request ends. If it returns a request, the same client sends that request
    /// at once, and the metrics count both requests as one operation.
    virtual std::optional<boost::json::object> followUp(const WorkloadOperation&)
    {
        return std::nullopt;
    }

    /// Returns the next request of the final reads. After the settling time, one client per node
    /// sends these requests until the function returns nullopt, for at most ten seconds. `made` is
    /// the number of operations that the client has begun in this phase.
    virtual std::optional<boost::json::object> finalRequest(const Requester&, std::uint64_t made)
    {
        return made == 0 ? std::optional(boost::json::object{{"type", "read"}}) : std::nullopt;
    }
};

/// A Maelstrom workload: the requests that clients send, and how the results are checked.
struct Workload
{
    std::string_view name;
    std::string_view text;
    std::uint32_t clients = 1; ///< per node
    bool topology = false; ///< true if the nodes are sent their neighbours
    /// True if the workload is checked by reading from all nodes at the end.
    bool readsAtEnd = false;

    std::unique_ptr<RequestGenerator> (*generator)(const WorkloadSettings&) = nullptr;

    [[nodiscard]] std::unique_ptr<WorkloadChecker> makeChecker(const WorkloadSettings&) const;
};

std::span<const Workload> workloads();

/// Returns nullptr if no workload has that name.
const Workload* findWorkload(std::string_view name);

/// Returns the requests that the user can send manually.
std::vector<node::RequestCard> requestsOf(const Workload&);

/// Parses a request such as "cas 1 2 3" into a message body. If a request to a set omits its value,
/// `fresh` is used.
Result<boost::json::object> readRequest(const Workload&, std::string_view words,
                                        std::int64_t fresh);

} // namespace lightcone::real::programs
