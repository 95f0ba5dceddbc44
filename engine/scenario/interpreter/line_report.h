#pragma once

#include "engine/analysis/checkers/verdict.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace lightcone::scenario::interpreter {

/// What has become of a line.
struct LineReport
{
    enum class Status : std::uint8_t { NotReached, Waiting, Done, Passed, Failed, NotChecked };
    std::size_t line = 0; ///< in the scenario's text
    std::string text{};
    bool isExpectation = false;
    Status status = Status::NotReached;
    EventId at{};
    analysis::checkers::Verdict verdict{}; ///< of a line that expects, waits or has failed
};

/// "not reached", "waiting", "done", "held", "failed", "not judged".
std::string_view nameOf(LineReport::Status);

} // namespace lightcone::scenario::interpreter
