#pragma once

#include "engine/node/hosted.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace lightcone::node {

/// An invariant that remembers facts which no missed step can undo, such as a committed entry. An
/// explorer of real nodes keeps its memory across gaps, and also shows it the steps that it repeats
/// while other nodes are not seen. Those steps are in order only for each node.
class GapTolerant
{
public:
    [[nodiscard]] virtual bool toleratesGaps() const { return true; }

    /// Steps were missed, perhaps also a restart. Forgets what they may have changed.
    virtual void afterGap() = 0;

protected:
    ~GapTolerant() = default;
};

/// nullptr if the invariant must start with an empty memory after a gap.
inline GapTolerant* asGapTolerant(Invariant& invariant)
{
    auto* tolerant = dynamic_cast<GapTolerant*>(&invariant);
    return tolerant != nullptr && tolerant->toleratesGaps() ? tolerant : nullptr;
}

/// Whether the other nodes are not seen. They then have neither state nor disk, and are listed in
/// Observation::replaced.
inline bool seesOnlyOneNode(const Observation& observation)
{
    return !observation.replaced.empty()
        && std::ranges::all_of(observation.nodes, [&](const Sight& each) {
               return each.id == observation.node || each.disk == nullptr;
           });
}

template <class Checker>
concept HasAfterGap = requires(Checker checker)
{
    checker.afterGap();
};

/// As HostedInvariant, for a checker that also has afterGap().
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

/// Makes an Invariant from a checker, which is gap-tolerant if it has afterGap().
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
