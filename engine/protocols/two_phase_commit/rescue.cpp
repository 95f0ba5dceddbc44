#include "engine/protocols/two_phase_commit/rescue.h"

#include "engine/node/reconciling.h"
#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <algorithm>

// Each key and each decision has only one copy, so a lost disk cannot be rebuilt from other nodes.
namespace lightcone::protocols::two_phase_commit {
namespace {

/// Lists the keys that `data` assigns to another participant than their default owner. Initial
/// values are left out, because they matter only at the first boot.
std::string exceptionsOf(Parameters parameters)
{
    const auto placement = Placement::fromParameters(parameters).value();
    parameters.data.clear();
    const auto usual = Placement::fromParameters(parameters).value();
    std::string text;
    for (const auto& key : placement.namedKeys()) {
        if (const auto owner = placement.ownerOf(key); owner != usual.ownerOf(key)) {
            text += fmt::format("{}{}: {}", text.empty() ? "" : "; ", placement.nameOf(owner), key);
        }
    }
    return text;
}

TransactionId maxKnownTransaction(const TwoPhaseCommit& participant)
{
    TransactionId max = 0;
    for (const auto& [coordinator, below] : participant.forgottenBelow()) {
        max = std::max(max, below);
    }
    for (const auto& [id, outcome] : participant.outcomes()) {
        max = std::max(max, id);
    }
    for (const auto& [id, branch] : participant.branches()) {
        max = std::max(max, id);
    }
    return max;
}

/// Makes a restored coordinator skip the transaction numbers that the participants have already
/// seen. The participants would mistake a new transaction with such a number for a late duplicate.
node::Opening skipUsedNumbers(const node::Node& stored, const node::Positions& peers)
{
    const auto& machine = node::machineOf<TwoPhaseCommit>(stored);
    if (!machine.isCoordinator()) {
        return {};
    }
    node::Opening opening{.why = "the numbers of the transactions that it has forgotten"};
    TransactionId max = 0;
    for (std::uint32_t i = 1; i <= machine.parameters().participants; ++i) {
        const NodeId participant(machine.parameters().coordinators + i);
        if (const auto known = node::detailOf<TransactionId>(peers, participant)) {
            max = std::max(max, *known);
        } else {
            opening.waitsFor.push_back(participant);
        }
    }
    opening.writes = {node::makePayloadOf<Record>(NumbersRecord{max})};
    return opening;
}

class CommitRescue final : public node::Rescue
{
public:
    [[nodiscard]] node::Replacement replacement(const node::Setup& setup,
                                                NodeId self) const override
    {
        using Kind = node::Replacement::Kind;
        return {Kind::Breaks,
                setup.member(self)->role == "coordinator"
                    ? "had the only record of its decisions, so a transaction could commit on one "
                      "participant and abort on another"
                    : "had the only copy of its keys, and of its part of each prepared "
                      "transaction"};
    }

    [[nodiscard]] node::Position positionOf(const node::Node& node, bool withDetail) const override
    {
        return {.detail = withDetail
                    ? describe::toBytes(maxKnownTransaction(node::machineOf<TwoPhaseCommit>(node)))
                    : Bytes()};
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> rejoin(const node::Arrival& arrival) const override
    {
        return node::Reconciling::ifRestored(arrival, skipUsedNumbers);
    }

    [[nodiscard]] std::vector<node::FixedParameter>
    fixedParameters(const node::Setup& setup) const override
    {
        const auto& parameters = *static_cast<const Parameters*>(setup.typed.get());
        return {{"data", exceptionsOf(parameters), "the keys with unusual owners"},
                {"variant", describe::nameOf(parameters.variant)}};
    }

    [[nodiscard]] node::Reconfiguration reconfiguration(const node::FixedParameter& before,
                                                        const node::FixedParameter*,
                                                        const node::Disk&) const override
    {
        using Kind = node::Reconfiguration::Kind;
        return {
            Kind::Loses,
            before.name == "data"
                ? "a key that gets another owner loses any committed value"
                : "a transaction that is in doubt on any participant can get the wrong outcome"};
    }

    /// Returns the committed data, without the writes of transactions that are only prepared.
    [[nodiscard]] std::optional<Contents> contents(const node::Disk& disk) const override
    {
        const auto& store = node::durableOf<TwoPhaseCommit>(disk).store;
        return Contents(store.begin(), store.end());
    }
};

} // namespace

const node::Rescue& rescue()
{
    static const CommitRescue rules;
    return rules;
}

} // namespace lightcone::protocols::two_phase_commit
