#include "engine/protocols/paxos/ledger.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

// This file checks that reads are fresh: a read never returns an older value than any client had
// received before the read began.
namespace lightcone::protocols::paxos {
namespace {

/// Returns true if the node has sent its response for `slot`. An acceptor sends a response only
/// once its votes are on disk, so a crash before then discards the response.
bool hasLeft(const Step& step, NodeId node, Slot slot)
{
    const auto* machine = step.machineOf(node);
    const auto* disk = step.diskOf(node);
    const bool waits = machine != nullptr && machine->topology().acceptors.contains(node);
    return !waits || slot == 0
        || (disk != nullptr && (slot < disk->logStart || disk->at(slot) != nullptr));
}

/// Checks the reads that a leader serves locally in mode=multi, because of its lease or an injected
/// bug. Reads through the log are ordinary commands.
class FreshValues
{
public:
    Verdict observe(const Step& step)
    {
        const auto& machine = step.machine();
        const auto& parameters = machine.parameters();
        if (parameters.reads != ReadMode::Lease && parameters.mistake != Mistake::StaleReads) {
            return std::nullopt;
        }
        recordSentResponses(step);
        auto& place = m_replicas[step.place()];
        if (step.restarted() || !std::exchange(place.looked, true)) {
            place.waiting.clear();
            place.applied = machine.lastApplied();
        }
        noteExecuted(step, place.applied);
        place.applied = machine.lastApplied();
        step.forEachAnswer(
            [&](RequestId request, node::Answer, const Reply*) { recordRequest(request); });
        Verdict verdict;
        step.forEachReply<kv::Result>([&](RequestId request, const kv::Result& result) {
            const auto command = m_newest.find(request.client);
            // The response comes from the log only if this node has executed that slot.
            if (command != m_newest.end() && command->second.sequence == request.sequence
                && command->second.response.slot <= machine.lastApplied()) {
                place.waiting.push_back({machine.lastApplied(), command->second.response});
            } else if (isAnsweredAlone(machine, request, result) && isWaitedFor(request)) {
                verdict = verdict ? verdict : checkRead(step, request, result.value);
                place.waiting.push_back({machine.lastApplied(),
                                         {machine.readKey(), machine.lastApplied(), result.value}});
            }
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_replicas, m_asks, m_newest, m_reported);
    }

private:
    /// A value that a client has seen in a response. In every state from `slot` on, the key has
    /// this value or a newer value.
    struct SeenValue
    {
        std::string key{};
        Slot slot = 0;
        std::optional<std::string> value{};
    };
    struct UnsentResponse
    {
        Slot executed = 0; ///< the response is sent once this slot is on the node's disk
        SeenValue response{};
    };
    struct ReplicaProgress
    {
        bool looked = false;
        Slot applied = 0;
        std::vector<UnsentResponse> waiting{};
    };
    struct ExecutedCommand
    {
        std::uint32_t sequence = 0;
        SeenValue response{};
    };

    static constexpr std::size_t maxKeys = 4096;

    static bool isAnsweredAlone(const Paxos& machine, RequestId request, const kv::Result& result)
    {
        return !machine.store().isPast(request) && result.outcome != kv::Outcome::Stale
            && result.outcome != kv::Outcome::Expired;
    }

    void recordRequest(RequestId request)
    {
        auto& newest = m_asks[request.client];
        newest = std::max(newest, request.sequence);
    }

    /// Returns false if the client has already sent a newer request. A duplicate of an old request
    /// may still arrive, but no client receives its response.
    [[nodiscard]] bool isWaitedFor(RequestId request) const
    {
        return request.sequence >= m_asks.at(request.client);
    }

    /// Records each client's newest command at its first execution. Repeated executions change
    /// nothing.
    void noteExecuted(const Step& step, Slot before)
    {
        const auto& machine = step.machine();
        for (auto slot = before + 1; slot <= machine.lastApplied(); ++slot) {
            const auto* here = machine.entryAt(slot);
            const auto* entry = here != nullptr ? here : step.disk().at(slot);
            const auto* key = entry != nullptr ? keyIn(entry->command) : nullptr;
            if (key == nullptr) {
                continue;
            }
            auto& newest = m_newest[entry->request.client];
            if (newest.sequence < entry->request.sequence) {
                newest = {entry->request.sequence, {*key, slot, machine.store().get(*key).value}};
            }
        }
    }

    /// Returns nullptr if the command has no key.
    static const std::string* keyIn(const Command& command)
    {
        return std::visit(
            [](const auto& held) -> const std::string* {
                if constexpr (requires { held.key; }) {
                    return &held.key;
                } else {
                    return nullptr;
                }
            },
            command);
    }

    /// Moves the responses that have been sent since the last step to m_reported.
    void recordSentResponses(const Step& step)
    {
        for (std::size_t number = 0; number < step.nodes().size(); ++number) {
            auto& waiting = m_replicas[number].waiting;
            std::erase_if(waiting, [&](const UnsentResponse& each) {
                if (!hasLeft(step, step.nodes()[number].id, each.executed)) {
                    return false;
                }
                auto& known = m_reported[each.response.key];
                if (known.slot < each.response.slot) {
                    known = each.response;
                }
                return true;
            });
        }
        // If there are too many keys, remove the keys whose last reported value is from an old
        // slot.
        if (m_reported.size() > maxKeys) {
            const auto oldest = m_reported.begin()->second.slot;
            const auto newest = step.machine().lastApplied();
            std::erase_if(m_reported, [&](const auto& each) {
                return each.second.slot <= oldest || each.second.slot + maxKeys / 2 < newest;
            });
        }
    }

    Verdict checkRead(const Step& step, RequestId request, const std::optional<std::string>& value)
    {
        const auto& machine = step.machine();
        const auto found = m_reported.find(machine.readKey());
        if (found == m_reported.end() || machine.lastApplied() >= found->second.slot
            || value == found->second.value) {
            return std::nullopt;
        }
        const auto& reported = found->second;
        const bool holdsAgain =
            std::any_of(step.nodes().begin(), step.nodes().end(), [&](const auto& sight) {
                const auto* other = step.machineOf(sight.id);
                return other != nullptr && other->lastApplied() >= reported.slot
                    && other->store().get(reported.key).value == value;
            });
        if (holdsAgain) {
            return std::nullopt;
        }
        return fmt::format("{} answers c{} that {} is {}, from the state after slot {}; after slot "
                           "{} somebody was told that it is {}",
                           nameOf(step.node()), request.client.value - firstClient, reported.key,
                           value.value_or("not there"), machine.lastApplied(), reported.slot,
                           reported.value.value_or("not there"));
    }

    PerPlace<ReplicaProgress> m_replicas;
    std::map<NodeId, std::uint32_t> m_asks; ///< the newest request of each client
    std::map<NodeId, ExecutedCommand> m_newest;
    std::map<std::string, SeenValue> m_reported;
};

/// Checks inquiries for a single decree: a client must not get an empty Decision after another
/// client has received a value.
class FreshDecisions
{
public:
    Verdict observe(const Step& step)
    {
        for (std::size_t number = 0; number < step.nodes().size() && !m_isReported; ++number) {
            m_isReported = m_replicas[number].tells && hasLeft(step, step.nodes()[number].id, 1);
        }
        if (step.restarted()) {
            m_replicas[step.place()].tells = false;
        }
        Verdict verdict;
        step.forEachReply<Decision>([&](RequestId request, const Decision& decision) {
            if (decision.value) {
                m_replicas[step.place()].tells = true;
            } else if (m_isReported && !m_early.contains(request) && !verdict) {
                verdict = fmt::format("{} answers c{} that nothing was chosen, and somebody was "
                                      "told of a value before",
                                      nameOf(step.node()), request.client.value - firstClient);
            }
        });
        if (!m_isReported) {
            for (const auto& want : step.machine().pendingRequests()) {
                m_early.insert(want.request);
            }
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_replicas, m_isReported, m_early); }

private:
    struct AnswerProgress
    {
        bool tells = false; ///< true after a reply with a value, which may not have been sent yet
    };

    PerPlace<AnswerProgress> m_replicas;
    bool m_isReported = false;
    std::set<RequestId> m_early; ///< the requests from before the first reply with a value
};

class FreshReads
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        return step.machine().parameters().mode == Mode::Single ? m_decisions.observe(step)
                                                                : m_values.observe(step);
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_values, m_decisions); }

private:
    FreshValues m_values;
    FreshDecisions m_decisions;
};

} // namespace

void addReadInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<FreshReads>(list, "fresh reads",
                             "A read never returns an older value than any client had seen before "
                             "the read began. Checked with mode=single, and with reads=lease, "
                             "which needs clock drift within leaseDriftBound.",
                             "Paxos Made Simple, §3; Gray and Cheriton, Leases, SOSP 1989");
}

} // namespace lightcone::protocols::paxos
