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

/// Random requests, made from the samples on a protocol's card and from the scenario's requests.
class RequestGenerator
{
public:
    /// names: the requests that clients may send. If empty, all requests are allowed except
    /// heuristic decisions, which override the protocol. The error names an unknown request.
    static Result<RequestGenerator> make(const scenario::parser::PlanPtr&,
                                         const std::vector<std::string>& names);

    /// The number of different requests.
    [[nodiscard]] std::size_t size() const { return m_samples.size(); }

    /// The first kind that only reads, or the first that does not.
    [[nodiscard]] std::optional<std::size_t> firstKind(bool readOnly) const;

    /// A request of that kind with other keys, nodes and numbers. Its contents are `number`.
    /// nullptr if the protocol does not accept it.
    [[nodiscard]] node::PayloadPtr body(std::size_t kind, std::uint32_t number, Dice&) const;

private:
    class SampleMutator;

    scenario::parser::PlanPtr m_plan;
    std::vector<std::vector<describe::Value>> m_samples; ///< of each kind
    std::vector<bool> m_readOnly; ///< of each kind
    std::vector<std::string> m_keys; ///< the keys of the samples
};

/// The mix for a load that a search adds: the card's first request, and all that only read.
std::string mixFor(const scenario::parser::Plan&);

} // namespace lightcone::search::find
