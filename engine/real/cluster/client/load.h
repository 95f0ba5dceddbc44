#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/histogram.h"
#include "engine/core/time.h"
#include "engine/node/workload.h"
#include "engine/real/cluster/client/client.h"

#include <boost/asio/any_io_executor.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

using node::LoadPlan;

/// One operation as the client saw it.
struct LoadOperation
{
    std::uint32_t client = 0; ///< from 0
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
        std::string name{}; ///< as the card names the request: "put"
        Histogram latency{}; ///< of operations that were Done
        std::uint64_t submitted = 0; ///< including the warm-up
        std::uint64_t done = 0;
    };
    std::vector<RequestTypeStats> kinds{}; ///< by the request's tag
    Histogram latency{}; ///< of all operations that were Done
    std::uint64_t done = 0;
    std::uint64_t failed = 0; ///< of those: answered with a failure
    std::map<std::string, std::uint64_t> failures{}; ///< the same by the card's word: "aborted"
    std::uint64_t refused = 0;
    std::uint64_t unknown = 0; ///< operations without an answer
    std::uint64_t timedOutAttempts = 0; ///< attempts that a node did not answer
    Duration elapsed{}; ///< the measured time
    Duration longestGap{}; ///< the longest time in which none was Done
    Duration unavailable{}; ///< the outages of analysis::requests::Availability; known at the end
    std::string firstRefusal{};

    [[nodiscard]] double perSecond() const;
};

/// Generates load through a ClusterClient and measures it. Runs on the executor.
class LoadGenerator
{
public:
    /// The error: the plan is contradictory. The workload must be one of the cluster's protocol.
    static Result<std::unique_ptr<LoadGenerator>> prepare(boost::asio::any_io_executor,
                                                          ClusterClient&, const LoadPlan&);

    LoadGenerator(const LoadGenerator&) = delete;
    LoadGenerator& operator=(const LoadGenerator&) = delete;
    ~LoadGenerator();

    // Called before and after each operation, the warm-up included.
    std::function<void(const LoadOperation&)> onBegun;
    std::function<void(const LoadOperation&)> onEnded;

    /// Ends when the time is over, all operations are done or stop() was called, and no operation
    /// is under way.
    void start(std::function<void(const LoadResult&)> onOver);
    void stop();

    /// The result so far.
    [[nodiscard]] const LoadResult& result() const;

private:
    class Impl;
    explicit LoadGenerator(std::shared_ptr<Impl> inside);
    std::shared_ptr<Impl> m_impl;
};
} // namespace lightcone::real::cluster
