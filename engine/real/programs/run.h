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

/// A run of hosted programs, with its verdict.
struct ProgramRunResult
{
    trace::TracePtr trace;
    std::shared_ptr<const trace::LoggedStates> states{};
    bool began = false; ///< true if all nodes responded to init
    std::string problem{}; ///< why the run ended early
    WorkloadResult verdict{};
    OutcomeCounts counts{};
    std::uint64_t messages = 0; ///< messages between nodes, without duplicates
    std::uint64_t lost = 0;
    std::vector<scenario::interpreter::LineReport> lines{};
    /// Warnings about the scenario's lines.
    std::vector<scenario::interpreter::RunWarning> remarks{};
    /// True if a rule is violated, and no scenario line expects that.
    bool hasUnexpectedViolation = false;
    RunMetrics metrics{};

    [[nodiscard]] bool passed() const;
};

/// Returns the neighbours of each node in a topology: grid, line, total, tree2, tree3 or tree4. The
/// result is empty for an unknown name.
std::vector<std::vector<std::uint32_t>> neighboursOf(std::string_view topology,
                                                     std::uint32_t nodes);

/// Starts the programs, runs the workload against them, and checks the result. Ends early when
/// stopped() returns true.
ProgramRunResult run(const ProgramSettings&, const std::function<bool()>& stopped,
                     const LineListener& = {});

} // namespace lightcone::real::programs
