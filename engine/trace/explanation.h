#pragma once

#include "engine/trace/event.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::trace {

/// An operation that an explanation speaks of.
struct ExplainedOperation
{
    std::string label; ///< "T1"
    std::string text; ///< "r 3 [1 2], append 4 7"
    std::uint64_t request = 0; ///< the numbers of its events
    std::uint64_t reply = 0; ///< 0 if it never ended
};
BOOST_DESCRIBE_STRUCT(ExplainedOperation, (), (label, text, request, reply))

/// A sentence that leads from one operation to another, or is about only one.
struct ExplainedStep
{
    std::uint64_t from = 0; ///< a place in Explanation::operations
    std::uint64_t to = 0;
    std::string text;
};
BOOST_DESCRIBE_STRUCT(ExplainedStep, (), (from, to, text))

/// The payload of a Violation that several operations show together, such as a cycle of
/// transactions.
struct Explanation
{
    std::string text{}; ///< as in node::Text
    std::string anomaly{}; ///< "G1c"
    std::vector<ExplainedOperation> operations{};
    std::vector<ExplainedStep> steps{};
};
BOOST_DESCRIBE_STRUCT(Explanation, (), (text, anomaly, operations, steps))

/// Nothing if the event has none, or one that names other events than those before it.
std::optional<Explanation> explanationOf(EventId, const Event&);

} // namespace lightcone::trace
