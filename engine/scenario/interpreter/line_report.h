#pragma once

#include "engine/analysis/checkers/verdict.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace lightcone::scenario::interpreter {

/// The outcome of one line of a scenario.
struct LineReport
{
    enum class Status : std::uint8_t { NotReached, Waiting, Done, Passed, Failed, NotChecked };
    std::size_t line = 0; ///< the line number in the scenario's text
    std::string text{};
    bool isExpectation = false;
    Status status = Status::NotReached;
    EventId at{};
    analysis::checkers::Verdict verdict{}; ///< set for a line that expects, waits or has failed
};

/// Returns the name of a status, such as "not reached", "waiting" or "failed".
std::string_view nameOf(LineReport::Status);

} // namespace lightcone::scenario::interpreter
