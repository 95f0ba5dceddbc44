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

/// The client that is about to ask. Its process changes after a request with an unknown end.
struct Requester
{
    std::uint32_t client = 0;
    std::uint64_t process = 0;
    NodeId node{};
};

/// What the clients of one run ask. It may depend only on its calls and the dice, because a run is
/// repeated from its inputs.
class RequestGenerator
{
public:
    RequestGenerator() = default;
    RequestGenerator(const RequestGenerator&) = delete;
    RequestGenerator& operator=(const RequestGenerator&) = delete;
    virtual ~RequestGenerator() = default;

    /// The first request of the next operation.
    virtual boost::json::object next(const Requester&, Dice&) = 0;

    /// Sees the end of every request. A request that it returns is sent at once by the same client,
    /// and the figures count both as one operation.
    virtual std::optional<boost::json::object> followUp(const WorkloadOperation&)
    {
        return std::nullopt;
    }

    /// After the quiet wait, one client of each node asks this until it gives nothing, for at most
    /// ten seconds. `made`: the operations that the client has begun in this phase.
    virtual std::optional<boost::json::object> finalRequest(const Requester&, std::uint64_t made)
    {
        return made == 0 ? std::optional(boost::json::object{{"type", "read"}}) : std::nullopt;
    }
};

/// A workload of Maelstrom: what clients ask, and how it is judged.
struct Workload
{
    std::string_view name;
    std::string_view text;
    std::uint32_t clients = 1; ///< for each node
    bool topology = false; ///< nodes are told their neighbours
    bool readsAtEnd = false; ///< it is judged by what all nodes hold in the end

    std::unique_ptr<RequestGenerator> (*generator)(const WorkloadSettings&) = nullptr;

    [[nodiscard]] std::unique_ptr<WorkloadChecker> makeChecker(const WorkloadSettings&) const;
};

std::span<const Workload> workloads();

/// nullptr if there is none of that name.
const Workload* findWorkload(std::string_view name);

/// The requests that a person can send by hand.
std::vector<node::RequestCard> requestsOf(const Workload&);

/// The body of a request from its words: "cas 1 2 3". `fresh` is used if a value of a set is left
/// out.
Result<boost::json::object> readRequest(const Workload&, std::string_view words,
                                        std::int64_t fresh);

} // namespace lightcone::real::programs
