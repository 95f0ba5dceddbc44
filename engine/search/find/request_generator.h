#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/describe/value.h"
#include "engine/node/payload.h"
#include "engine/scenario/parser/plan.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// Generates random requests from the samples on a protocol's card and from the scenario's
/// requests.
class RequestGenerator
{
public:
    /// `names` lists the requests that clients may send. If it is empty, all requests are allowed
    /// except heuristic decisions, which override the protocol. Returns an error for an unknown
    /// name.
    static Result<RequestGenerator> make(const scenario::parser::PlanPtr&,
                                         const std::vector<std::string>& names);

    /// Returns the number of request kinds.
    [[nodiscard]] std::size_t size() const { return m_samples.size(); }

    /// Returns the first read-only request kind or, if `readOnly` is false, the first other kind.
    [[nodiscard]] std::optional<std::size_t> firstKind(bool readOnly) const;

    /// Returns a request of the given kind with random keys, nodes and numbers, and with `number`
    /// as its contents. Returns nullptr if the protocol rejects the request.
    [[nodiscard]] node::PayloadPtr body(std::size_t kind, std::uint32_t number, Dice&) const;

private:
    class SampleMutator;

    scenario::parser::PlanPtr m_plan;
    std::vector<std::vector<describe::Value>> m_samples; ///< indexed by request kind
    std::vector<bool> m_readOnly; ///< indexed by request kind
    std::vector<std::string> m_keys; ///< the keys of the samples
};

/// Returns the request mix for a load that a search adds: the card's first request, and all
/// read-only requests.
std::string mixFor(const scenario::parser::Plan&);

} // namespace lightcone::search::find
