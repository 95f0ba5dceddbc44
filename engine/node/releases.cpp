#include "engine/node/releases.h"

#include "engine/core/check.h"
#include "engine/node/parameters.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <string>

namespace lightcone::node {

namespace {

constexpr std::string_view allReleases[] = {"0.2", "0.3", "0.4", "0.5", "0.6", "0.7", "0.8"};

struct FirstBehaviour
{
    std::string_view protocol;
    std::uint32_t behaviour; ///< the protocol's Card::behaviour in release 0.2
};
constexpr FirstBehaviour firstBehaviours[] = {
    {"load_balancer", 1}, {"partitioning", 4}, {"paxos", 7},           {"raft", 6},
    {"replication", 6},   {"saga", 1},         {"two_phase_commit", 3}};

using Undo = StepChange::Undo;

/// To fix a protocol's step, add a row with Undo::Code after that protocol's last row, and keep the
/// old code for the case that hasChange() is false. Each row increments Card::behaviour, unless the
/// row sets `keepsBehaviour`. "shedsOnEvidence" sets it, because that change affects only which
/// requests reach a protocol, and none of the protocol's steps.
constexpr StepChange allStepChanges[] = {
    {"load_balancer", "0.3", Undo::Settings, "keepsTurns=false forgiveEvery=0s"},
    {"load_balancer", "0.4", Undo::Settings, "passOnAfter=0"},
    {"load_balancer", "0.6", Undo::Code, "recoversFromOverload"},
    {"load_balancer", "0.7", Undo::Code, "toleratesSlowNodes"},
    {"load_balancer", "0.8", Undo::Code, "shedsOnEvidence", "", true},
    {"load_balancer", "0.8", Undo::Code, "limitsOnlyQueues"},

    {"partitioning", "0.4", Undo::Settings, "cancelsMoves=false"},
    {"partitioning", "0.5", Undo::Settings, "silentAfter=0 loadMemory=0"},
    {"partitioning", "0.6", Undo::Code, "recoversFromOverload"},
    {"partitioning", "0.7", Undo::Code, "toleratesSlowNodes"},
    {"partitioning", "0.8", Undo::Code, "shedsOnEvidence", "", true},
    {"partitioning", "0.8", Undo::Code, "refillsAverages"},
    // These rows set `keepsBehaviour`, because release 0.8 increments the behaviour only once.
    {"partitioning", "0.8", Undo::Code, "storesRefusedOrders", "", true},
    {"partitioning", "0.8", Undo::Code, "checksIdleMoves", "", true},

    {"paxos", "0.3", Undo::Impossible, "", "reads=lease"},
    {"paxos", "0.3", Undo::Settings, "catchUpWindow=0 preVote=false", "mode=multi"},
    {"paxos", "0.5", Undo::NewInput, "forgetsLostPromises"},
    {"paxos", "0.6", Undo::Code, "recoversFromOverload"},
    {"paxos", "0.7", Undo::Code, "toleratesSlowNodes"},
    {"paxos", "0.8", Undo::Code, "shedsOnEvidence", "", true},
    {"paxos", "0.8", Undo::Code, "outwaitsPromises"},

    {"raft", "0.3", Undo::Code, "leaseGuardsOwnTerm", "readMode=lease"},
    {"raft", "0.3", Undo::Settings, "catchUpWindow=0"},
    {"raft", "0.5", Undo::Settings, "checksNewMajority=false"},
    // This row sets `keepsBehaviour`, because release 0.5 incremented the behaviour only once.
    {"raft", "0.5", Undo::NewInput, "forgetsLostVotes", "", true},
    {"raft", "0.6", Undo::Code, "recoversFromOverload"},
    {"raft", "0.7", Undo::Code, "toleratesSlowNodes"},
    {"raft", "0.8", Undo::Code, "shedsOnEvidence", "", true},

    {"replication", "0.3", Undo::Settings, "fallBack=true dropAfter=0s"},
    {"replication", "0.3", Undo::Settings, "catchUpWindow=0"},
    {"replication", "0.4", Undo::Settings, "admitsUnderLoad=false"},
    {"replication", "0.4", Undo::Settings, "repeatsSeal=false", "strategy=primaryBackup"},
    {"replication", "0.4", Undo::Settings, "countsUnacknowledged=true", "acknowledge=semiSync"},
    {"replication", "0.5", Undo::Settings, "dropsDeaf=false"},
    {"replication", "0.5", Undo::Settings, "avoidsDeadViews=false"},
    {"replication", "0.5", Undo::Settings, "retiresOldDisk=false", "strategy=quorum"},
    {"replication", "0.6", Undo::NewInput, "forgetsLostCopies", "strategy=quorum"},
    {"replication", "0.6", Undo::Code, "recoversFromOverload"},
    {"replication", "0.7", Undo::Code, "toleratesSlowNodes"},
    {"replication", "0.8", Undo::Code, "shedsOnEvidence", "", true},

    {"saga", "0.5", Undo::Settings, "countsOnce=false logsSettles=false"},
    {"saga", "0.6", Undo::Code, "recoversFromOverload"},
    {"saga", "0.7", Undo::Code, "toleratesSlowNodes"},
    {"saga", "0.8", Undo::Code, "loadFollowsScript", "", true},
    {"saga", "0.8", Undo::Code, "shedsOnEvidence", "", true},

    {"two_phase_commit", "0.5", Undo::Settings, "checksGuesses=false"},
    {"two_phase_commit", "0.6", Undo::Settings, "logsAborts=false", "", true},
    {"two_phase_commit", "0.6", Undo::Code, "recoversFromOverload"},
    {"two_phase_commit", "0.7", Undo::Code, "toleratesSlowNodes"},
    {"two_phase_commit", "0.8", Undo::Code, "keepsRefusals"},
    {"two_phase_commit", "0.8", Undo::Code, "shedsOnEvidence", "", true},
    {"two_phase_commit", "0.8", Undo::Code, "drainsDecisions"},
};

/// Returns true if `release` is older than `other`. An empty or unknown release counts as the
/// newest.
bool isBefore(std::string_view release, std::string_view other)
{
    return std::ranges::find(allReleases, release) < std::ranges::find(allReleases, other);
}

} // namespace

std::span<const std::string_view> knownReleases()
{
    return allReleases;
}

std::vector<StepChange> stepChangesOf(const Card& card)
{
    std::vector<StepChange> changes;
    const auto* first = std::ranges::find(firstBehaviours, card.id, &FirstBehaviour::protocol);
    if (first == std::end(firstBehaviours) || !hasReleases(card)) {
        return changes;
    }
    auto behaviour = first->behaviour;
    for (const auto& change : allStepChanges) {
        if (change.protocol == card.id) {
            behaviour += change.keepsBehaviour ? 0 : 1;
            changes.emplace_back(change).behaviour = behaviour;
        }
    }
    return changes;
}

bool hasChange(std::string_view release, std::string_view name)
{
    if (release.empty()) {
        return true;
    }
    const auto* change = std::ranges::find(allStepChanges, name, &StepChange::old);
    check(change != std::end(allStepChanges), "a row of allStepChanges");
    return !isBefore(release, change->release);
}

std::vector<StepChange> changesSince(const Card& card, std::string_view release)
{
    auto changes = stepChangesOf(card);
    std::erase_if(changes, [&](const auto& each) { return !isBefore(release, each.release); });
    return changes;
}

std::vector<std::string_view> releasesWithOtherSteps(const Card& card)
{
    const auto changes = stepChangesOf(card);
    std::vector<std::string_view> releases;
    for (auto i = std::size(allReleases) - 1; i > 0; --i) {
        if (std::ranges::contains(changes, allReleases[i], &StepChange::release)) {
            releases.push_back(allReleases[i - 1]);
        }
    }
    return releases;
}

ParameterCard releaseCard()
{
    return {.name = std::string(releaseParameter),
            .text = "Makes the protocol use the behaviour and defaults of an earlier release, such "
                    "as 0.4, including that release's bugs."};
}

bool hasReleases(const Card& card)
{
    return std::ranges::any_of(
        card.parameters, [](const ParameterCard& each) { return each.name == releaseParameter; });
}

Result<void> checkRelease(std::string_view release)
{
    if (release.empty() || std::ranges::contains(allReleases, release)) {
        return {};
    }
    return fail(fmt::format("{}: expected one of {}, found '{}'", releaseParameter,
                            fmt::join(allReleases, ", "), release));
}

describe::Value defaultIn(const Card& card, const ParameterCard& parameter,
                          std::string_view release)
{
    if (release.empty()) {
        return parameter.byDefault;
    }
    const auto key = " " + parameter.name + "=";
    for (const auto& change : changesSince(card, release)) {
        const auto settings = " " + std::string(change.old) + " ";
        if (const auto found = settings.find(key); found != std::string::npos) {
            const auto from = found + key.size();
            const auto text = settings.substr(from, settings.find(' ', from) - from);
            return parseParameter(card, parameter.name, text).value();
        }
    }
    return parameter.byDefault;
}

} // namespace lightcone::node
