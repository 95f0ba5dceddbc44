#pragma once

#include "engine/node/gap_tolerant.h"

#include <memory>
#include <string>
#include <utility>
#include <vector>

/// Declarations shared by the source files of the invariants.
namespace lightcone::protocols::raft {

template <class Checker>
void addInvariant(std::vector<std::unique_ptr<node::Invariant>>& list, std::string name,
                  std::string text, std::string source)
{
    list.push_back(
        node::makeInvariant<Checker>({std::move(name), std::move(text), std::move(source)}));
}

/// Adds the invariants about the service that a working cluster gives its clients.
void addServiceInvariants(std::vector<std::unique_ptr<node::Invariant>>& list);

} // namespace lightcone::protocols::raft
