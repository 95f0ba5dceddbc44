#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/core/time.h"
#include "engine/real/programs/settings.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/real/programs/workloads/clients.h"
#include "engine/real/programs/workloads/workload.h"
#include "engine/trace/trace.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::programs {

/// A run of hosted programs with its judgement.
struct ProgramRunResult
{
    trace::TracePtr trace;
    std::shared_ptr<const trace::LoggedStates> states{};
    bool began = false; ///< all nodes had answered init
    std::string problem{}; ///< why it ended early
    WorkloadResult verdict{};
    OutcomeCounts counts{};
    std::uint64_t messages = 0; ///< between nodes, without copies
    std::uint64_t lost = 0;
    std::vector<scenario::interpreter::LineReport> lines{};
    std::vector<scenario::interpreter::RunWarning> remarks{}; ///< on the lines
    bool hasUnexpectedViolation = false; ///< a rule is broken, and no line expects that
    RunMetrics metrics{};

    [[nodiscard]] bool passed() const;
};

/// The neighbours that a topology gives each node: grid, line, total, tree2, tree3, tree4. Empty
/// for an unknown name.
std::vector<std::vector<std::uint32_t>> neighboursOf(std::string_view topology,
                                                     std::uint32_t nodes);

/// Starts the programs, puts the workload on them and judges it. Ends early when stopped() says so.
ProgramRunResult run(const ProgramSettings&, const std::function<bool()>& stopped,
                     const LineListener& = {});

} // namespace lightcone::real::programs
