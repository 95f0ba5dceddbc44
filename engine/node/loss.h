#pragma once

#include "engine/node/gap_tolerant.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::node {

/// Acknowledged writes that are gone although no promise is broken, because the protocol's settings
/// or an operator allowed it.
struct Loss
{
    EventId at{}; ///< the step that made it final
    std::string text; ///< one sentence

    struct Write
    {
        RequestId request{};
        std::string key{}; ///< if not empty, it is listed after the text
    };

    /// A node cannot know whether its reply arrives. So a run reports the loss only if the client
    /// of one of these was told that it is done, before the loss or after it. Ordered by key.
    /// Empty: it is always reported.
    std::vector<Write> writes{};
};

/// The losses of a run so far. They decide nothing, so they are no part of a fingerprint.
struct Losses
{
    std::vector<Loss> list;
    void addTo(Hasher&) const { }

    /// That write is no longer lost, for example because its client has repeated it.
    void forget(RequestId request)
    {
        std::erase_if(list, [&](Loss& loss) {
            const auto isIt = [&](const Loss::Write& write) { return write.request == request; };
            return std::erase_if(loss.writes, isIt) != 0 && loss.writes.empty();
        });
    }
};

/// An invariant that also keeps the losses that it excuses. A run reports them as remarks.
class LossWitness : public Invariant
{
public:
    [[nodiscard]] virtual const std::vector<Loss>& losses() const = 0;

    /// Why it cannot see the losses of this run; empty if it can.
    [[nodiscard]] virtual std::string whyBlind() const { return {}; }
};

/// As HostedInvariant, for a checker that also has losses(), and perhaps whyBlind() and afterGap().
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
