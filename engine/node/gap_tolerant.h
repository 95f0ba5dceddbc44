#pragma once

#include "engine/node/hosted.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace lightcone::node {

/// An invariant that can continue after a *gap*, a part of the run whose steps were missed. Such an
/// invariant remembers facts that no missed step can undo, such as a committed entry.
///
/// An explorer of real nodes keeps the invariant's memory across gaps. The explorer also passes in
/// the steps that it replays for one node while the other nodes are not visible. Those steps are in
/// order only within each node.
class GapTolerant
{
public:
    [[nodiscard]] virtual bool toleratesGaps() const { return true; }

    /// Called after steps were missed, perhaps including a restart. Must forget whatever those
    /// steps may have changed.
    virtual void afterGap() = 0;

protected:
    ~GapTolerant() = default;
};

/// Returns the invariant as GapTolerant, or nullptr if it must start afresh after a gap.
inline GapTolerant* asGapTolerant(Invariant& invariant)
{
    auto* tolerant = dynamic_cast<GapTolerant*>(&invariant);
    return tolerant != nullptr && tolerant->toleratesGaps() ? tolerant : nullptr;
}

/// Returns true if only the node that made the step is visible. The other nodes then have neither
/// state nor disk, and are listed in Observation::replaced.
inline bool seesOnlyOneNode(const Observation& observation)
{
    return !observation.replaced.empty()
        && std::ranges::all_of(observation.nodes, [&](const Sight& each) {
               return each.id == observation.node || each.disk == nullptr;
           });
}

template <class Checker>
concept HasAfterGap = requires(Checker checker) { checker.afterGap(); };

/// Like HostedInvariant, for a checker that also has afterGap().
template <class Checker>
class HostedGapTolerant final : public Invariant, public GapTolerant
{
public:
    explicit HostedGapTolerant(InvariantCard card)
        : m_card(std::make_shared<const InvariantCard>(std::move(card)))
    {
    }

    [[nodiscard]] const InvariantCard& card() const override { return *m_card; }
    [[nodiscard]] std::unique_ptr<Invariant> clone() const override
    {
        return std::make_unique<HostedGapTolerant>(*this);
    }
    [[nodiscard]] std::optional<std::uint64_t> fingerprint() const override
    {
        if constexpr (HasFingerprint<Checker>) {
            return fingerprintOf(m_checker);
        }
        return std::nullopt;
    }
    [[nodiscard]] std::optional<std::string> observe(const Observation& observation) override
    {
        return m_checker.observe(observation);
    }
    void afterGap() override { m_checker.afterGap(); }

private:
    std::shared_ptr<const InvariantCard> m_card;
    Checker m_checker;
};

/// Wraps a checker in an Invariant. The invariant is GapTolerant if the checker has afterGap().
template <class Checker>
std::unique_ptr<Invariant> makeInvariant(InvariantCard card)
{
    if constexpr (HasAfterGap<Checker>) {
        return std::make_unique<HostedGapTolerant<Checker>>(std::move(card));
    } else {
        return std::make_unique<HostedInvariant<Checker>>(std::move(card), Checker());
    }
}

} // namespace lightcone::node
