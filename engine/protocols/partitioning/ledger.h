#pragma once

#include "engine/node/each_step_once.h"
#include "engine/node/step.h"
#include "engine/protocols/partitioning/partitioning.h"

#include <memory>
#include <string>
#include <utility>
#include <vector>

/// Helpers that the invariants share.
namespace lightcone::protocols::partitioning {

using node::Verdict;

class Step : public node::Step<Partitioning>
{
public:
    using node::Step<Partitioning>::Step;

    /// Returns a node's name for a violation's text, such as "s1".
    [[nodiscard]] std::string name(NodeId node) const;
    [[nodiscard]] std::string name() const { return name(node()); }
};

// These functions add the invariants of ownership, of the map, and of the data that clients see.
void addOwnershipInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);
void addDataInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);

template <class Checker>
void addInvariant(std::vector<std::unique_ptr<node::Invariant>>& list, std::string name,
                  std::string text, std::string source)
{
    node::InvariantCard card{std::move(name), std::move(text), std::move(source)};
    using OncePerStep = node::EachStepOnce<Checker>;
    list.push_back(
        std::make_unique<node::HostedInvariant<OncePerStep>>(std::move(card), OncePerStep()));
}

} // namespace lightcone::protocols::partitioning
