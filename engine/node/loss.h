#pragma once

#include "engine/node/gap_tolerant.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::node {

/// A loss of acknowledged writes that violates no invariant, because the protocol's settings or an
/// operator allowed it.
struct Loss
{
    EventId at{}; ///< the step that made the loss final
    std::string text; ///< one sentence

    struct Write
    {
        RequestId request{};
        std::string key{}; ///< if not empty, reports list the key after `text`
    };

    /// The lost writes, ordered by key. A node cannot know whether its reply arrives, so a run
    /// reports the loss only if a client received an acknowledgement for one of these writes,
    /// before or after the loss. If the list is empty, the loss is always reported.
    std::vector<Write> writes{};
};

/// The losses of a run so far. They affect no verdict, so fingerprints exclude them.
struct Losses
{
    std::vector<Loss> list;
    void addTo(Hasher&) const { }

    /// Removes a write that is no longer lost, for example because its client has retried it.
    void forget(RequestId request)
    {
        std::erase_if(list, [&](Loss& loss) {
            const auto isIt = [&](const Loss::Write& write) { return write.request == request; };
            return std::erase_if(loss.writes, isIt) != 0 && loss.writes.empty();
        });
    }
};

/// An invariant that also records the losses that it permits. A run reports these losses as
/// remarks.
class LossWitness : public Invariant
{
public:
    [[nodiscard]] virtual const std::vector<Loss>& losses() const = 0;

    /// Returns why the invariant cannot detect losses in this run, or an empty string if it can.
    [[nodiscard]] virtual std::string whyBlind() const { return {}; }
};

/// Like HostedInvariant, for a checker that also has losses(), and optionally whyBlind() and
/// afterGap().
template <class Checker>
class HostedLossWitness final : public LossWitness, public GapTolerant
{
public:
    explicit HostedLossWitness(InvariantCard card)
    {
        card.needsWholeRun = NeedsWholeRun<Checker>;
        m_card = std::make_shared<const InvariantCard>(std::move(card));
    }

    [[nodiscard]] const InvariantCard& card() const override { return *m_card; }
    [[nodiscard]] std::unique_ptr<Invariant> clone() const override
    {
        return std::make_unique<HostedLossWitness>(*this);
    }
    [[nodiscard]] std::optional<std::uint64_t> fingerprint() const override
    {
        return fingerprintOf(m_checker);
    }
    [[nodiscard]] std::optional<std::string> observe(const Observation& observation) override
    {
        return m_checker.observe(observation);
    }
    [[nodiscard]] const std::vector<Loss>& losses() const override { return m_checker.losses(); }
    [[nodiscard]] std::string whyBlind() const override
    {
        if constexpr (requires { m_checker.whyBlind(); }) {
            return m_checker.whyBlind();
        } else {
            return {};
        }
    }
    [[nodiscard]] bool toleratesGaps() const override { return HasAfterGap<Checker>; }
    void afterGap() override
    {
        if constexpr (HasAfterGap<Checker>) {
            m_checker.afterGap();
        }
    }

private:
    std::shared_ptr<const InvariantCard> m_card;
    Checker m_checker;
};

} // namespace lightcone::node
