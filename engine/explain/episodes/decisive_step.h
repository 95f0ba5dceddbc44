#pragma once

#include "engine/render/algorithm/bound_template.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::explain::episodes {

/// A decisive rule that a step followed, or a decisive fact that no node knows, with its values.
struct DecisiveStep
{
    EventId event{};
    EventId lastEffect{}; ///< the last of the writes, notes and messages that follow at once
    Instant at{};
    Instant lastAt{}; ///< the time of the last repeat
    NodeId node{};
    std::string name{}; ///< the rule's name, "chosen", "lostWrite" or "readGoesBack"
    node::Decision decision = node::Decision::Usual;
    std::uint64_t count = 1; ///< under load, the repeats of a rule are folded into the first
    render::BoundTemplate sentence{};
    render::BoundTemplate label{}; ///< the short text; may have no pattern
    render::BoundTemplate remark{}; ///< what only an observer of all nodes can add; may have none

    friend bool operator==(const DecisiveStep&, const DecisiveStep&) = default;
};

/// A list of decisive steps, in order. It stays short: usual decisions are left out first, and old
/// steps before new ones.
struct DecisiveSteps
{
    static constexpr std::size_t maxListed = 200;

    std::vector<DecisiveStep> listed{};
    std::uint64_t omitted = 0;

    friend bool operator==(const DecisiveSteps&, const DecisiveSteps&) = default;
};

/// Returns the step's line: the title that the step also has while stepping, and the remark.
std::string textOf(const DecisiveStep&, const trace::RunInfo&, const render::Vocabulary&);

/// Returns the sentence that counts the omitted steps; empty if there are none.
std::string omissionTextOf(const DecisiveSteps&, const render::Vocabulary&);

/// Returns the name used in JSON: "usual", "unusual" or "loss".
std::string_view decisionNameOf(node::Decision);

} // namespace lightcone::explain::episodes
