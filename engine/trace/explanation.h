#pragma once

#include "engine/trace/event.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::trace {

/// A client operation that an Explanation refers to.
struct ExplainedOperation
{
    std::string label; ///< "T1"
    std::string text; ///< "r 3 [1 2], append 4 7"
    std::uint64_t request = 0; ///< the number of its Request event
    std::uint64_t reply = 0; ///< the number of its Reply event; 0 if it never ended
};
BOOST_DESCRIBE_STRUCT(ExplainedOperation, (), (label, text, request, reply))

/// One sentence of an Explanation. The sentence links two operations, or describes a single
/// operation.
struct ExplainedStep
{
    std::uint64_t from = 0; ///< an index into Explanation::operations
    std::uint64_t to = 0;
    std::string text;
};
BOOST_DESCRIBE_STRUCT(ExplainedStep, (), (from, to, text))

/// The payload of a Violation that involves several operations, such as a cycle of transactions.
struct Explanation
{
    std::string text{}; ///< as in node::Text
    std::string anomaly{}; ///< "G1c"
    std::vector<ExplainedOperation> operations{};
    std::vector<ExplainedStep> steps{};
};
BOOST_DESCRIBE_STRUCT(Explanation, (), (text, anomaly, operations, steps))

/// Returns the event's Explanation. Returns nullopt if the event has none, or if the explanation is
/// invalid, for example because it refers to later events.
std::optional<Explanation> explanationOf(EventId, const Event&);

} // namespace lightcone::trace
