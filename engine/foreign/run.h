#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/foreign/clients.h"
#include "engine/foreign/network.h"
#include "engine/foreign/program.h"
#include "engine/foreign/trouble.h"
#include "engine/foreign/workload.h"
#include "engine/trace/trace.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::foreign {

struct Settings
{
    Program program;
    const Workload* workload = nullptr;
    std::uint32_t nodes = 3;
    std::uint64_t seed = 1;
    Duration time = std::chrono::seconds(10); ///< how long clients send requests
    Duration settle = std::chrono::seconds(10); ///< how long nodes may take to agree after that
    Duration patience = std::chrono::seconds(20); ///< how long a node may take to start
    Demand demand{};
    Conditions network{};
    std::vector<Trouble> troubles{};
    Duration interval{}; ///< of the troubles
    std::string topology = "grid";
};

/// A node's state after an event, as bytes of the card's shape.
struct StateAt
{
    EventId event;
    NodeId node;
    Bytes state;
};

/// A run of foreign nodes with its judgement.
struct Finished
{
    trace::TracePtr trace;
    std::vector<StateAt> states{};
    bool began = false; ///< all nodes had answered init
    std::string problem{}; ///< why it ended early
    Verdict verdict{};
    Counts counts{};
    std::uint64_t messages = 0; ///< between nodes, without copies
    std::uint64_t lost = 0;

    [[nodiscard]] bool good() const { return began && problem.empty() && verdict.breaches.empty(); }
};

/// The neighbours that a topology gives each node: grid, line, total, tree2, tree3, tree4. Empty
/// for an unknown name.
std::vector<std::vector<std::uint32_t>> neighboursOf(std::string_view topology,
                                                     std::uint32_t nodes);

/// Starts the programs, puts the workload on them and judges it. Ends early when stopped() says so.
/// The error says why a program cannot be started.
Result<Finished> run(const Settings&, const std::function<bool()>& stopped);

/// Writes the run to a .lightcone file.
Result<void> save(const Finished&, const std::string& path);

} // namespace lightcone::foreign
