#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/histogram.h"
#include "engine/core/time.h"
#include "engine/node/workload.h"
#include "engine/real/cluster/client/client.h"
#include "engine/trace/trace.h"

#include <boost/asio/any_io_executor.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

using node::LoadPlan;

/// Returns the name of the failure that the reply to an executed request reports, or nullopt for a
/// success. The card of `about` decides: a reply fails if the card lists it as a failure, such as
/// "aborted", or as having no effect, such as a failed comparison.
std::optional<std::string> reportedFailure(const trace::RunInfo& about,
                                           const node::Payload& request,
                                           const node::Payload& reply);

/// One operation as the client saw it.
struct LoadOperation
{
    std::uint32_t client = 0; ///< the client's zero-based index
    std::uint64_t number = 0; ///< counted over all clients, from 1
    node::PayloadPtr body{};
    Instant begun{};
    Instant ended{};
    OperationResult answered{};
};

struct LoadResult
{
    struct RequestTypeStats
    {
        std::string name{}; ///< the request's name on the protocol card: "put"
        Histogram latency{}; ///< of operations that were Done
        std::uint64_t submitted = 0; ///< including the warm-up
        std::uint64_t done = 0;
    };
    std::vector<RequestTypeStats> kinds{}; ///< indexed by the request's tag
    Histogram latency{}; ///< of all operations that were Done
    std::uint64_t done = 0;
    std::uint64_t failed = 0; ///< the operations in `done` whose reply reports a failure
    /// `failed`, split by reportedFailure().
    std::map<std::string, std::uint64_t> failures{};
    std::uint64_t refused = 0;
    std::uint64_t unknown = 0; ///< operations without a response
    std::uint64_t timedOutAttempts = 0; ///< attempts to which a node did not respond
    Duration elapsed{}; ///< the duration of the measurement
    Duration longestGap{}; ///< the longest interval in which no operation was Done
    /// The total duration of the outages (see analysis::requests::Availability). Set when the load
    /// ends.
    Duration unavailable{};
    std::string firstRefusal{};

    [[nodiscard]] double perSecond() const;
};

/// Generates load through a ClusterClient and measures the results. Runs on the executor.
class LoadGenerator
{
public:
    /// Creates a generator. Fails if the plan is contradictory. The workload must belong to the
    /// cluster's protocol.
    static Result<std::unique_ptr<LoadGenerator>> prepare(boost::asio::any_io_executor,
                                                          ClusterClient&, const LoadPlan&);

    LoadGenerator(const LoadGenerator&) = delete;
    LoadGenerator& operator=(const LoadGenerator&) = delete;
    ~LoadGenerator();

    // Called before and after each operation, including those of the warm-up.
    std::function<void(const LoadOperation&)> onBegun;
    std::function<void(const LoadOperation&)> onEnded;

    /// Starts the load. The load ends when its time is over, all operations are done or stop() is
    /// called. `onOver` is called as soon as no operation is in progress after that.
    void start(std::function<void(const LoadResult&)> onOver);
    void stop();

    /// Returns the result so far.
    [[nodiscard]] const LoadResult& result() const;

private:
    class Impl;
    explicit LoadGenerator(std::shared_ptr<Impl> inside);
    std::shared_ptr<Impl> m_impl;
};
} // namespace lightcone::real::cluster
