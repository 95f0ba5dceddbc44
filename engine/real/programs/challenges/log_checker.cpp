#include "engine/real/programs/challenges/target_checker.h"
#include "engine/real/programs/workloads/generators.h"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <set>
#include <utility>

namespace lightcone::real::programs {

namespace json = boost::json;

namespace {

/// Returns the integer entries of the body's "offsets" object.
KafkaOffsets offsetsIn(const json::object& body)
{
    KafkaOffsets offsets;
    if (const auto* given = body.if_contains("offsets"); given != nullptr && given->is_object()) {
        for (const auto& each : given->get_object()) {
            if (const auto* offset = each.value().if_int64()) {
                offsets.emplace(each.key(), *offset);
            }
        }
    }
    return offsets;
}

/// Returns true if a listed offset is too high. A node may list either the committed offset or the
/// next offset, at which a client would resume.
bool isBeyondCommit(std::int64_t listed, std::int64_t committed)
{
    return listed > committed && listed - 1 > committed;
}

/// Checks the extra targets of the Kafka challenges. The challenge text does not say whether
/// commits can move backwards, whether they are per client, or when other nodes see them. So at
/// each node, one client commits the highest offsets of a few logs, and then lists the committed
/// offsets until they appear.
class LogChecker final : public TargetChecker
{
public:
    using TargetChecker::TargetChecker;

    void onRequestEnded(const WorkloadOperation& operation, bool isProbe) override
    {
        const auto& type = operation.requestBody.at("type");
        const bool answered = operation.ending == analysis::history::OperationStatus::Ok;
        if (isProbe) {
            probeEnded(operation);
        } else if (type == "commit_offsets") {
            for (const auto& [key, offset] : offsetsIn(operation.requestBody)) {
                raiseOffset(m_committed, key, offset);
            }
        } else if (answered && type == "send") {
            m_receivers[{std::string(operation.requestBody.at("key").as_string()),
                         canonicalJsonText(operation.requestBody.at("msg"))}] = operation.node;
            m_sentTo.insert(operation.node);
        } else if (answered && type == "poll") {
            pollEnded(operation);
        } else if (answered) {
            listEnded(operation);
        }
    }

    Probes nextProbes() override
    {
        Probes probes;
        for (const auto node : nodes()) {
            auto& probe =
                m_probes.try_emplace(node, CommitProbe{offsetsToCommit(node)}).first->second;
            if (probe.listed.size() == probe.offsets.size()) {
                continue;
            }
            json::array keys;
            for (const auto& each : probe.offsets) {
                keys.emplace_back(each.first);
            }
            probes[node] = probe.committed
                ? json::object{{"type", "list_committed_offsets"}, {"keys", std::move(keys)}}
                : withOffsets("commit_offsets", probe.offsets);
        }
        return probes;
    }

    [[nodiscard]] TargetVerdicts verdicts() const override
    {
        return {{ChallengeTarget::Kind::Commits, commitVerdict()},
                {ChallengeTarget::Kind::Replication, replicationVerdict()}};
    }

private:
    struct CommitProbe
    {
        KafkaOffsets offsets;
        bool committed = false;
        std::set<std::string> listed{}; ///< the keys whose committed offset a response has listed
        analysis::checkers::Verdict failure{}; ///< why the latest attempt failed
    };

    void pollEnded(const WorkloadOperation& poll)
    {
        if (poll.isFinalRead) {
            m_lastPolls[poll.node] = poll.reply;
        }
        for (const auto& [key, offset, parts] : polledEntriesOf(poll.responseBody)) {
            if (parts.size() != 2) {
                continue; // the workload's checker reports the malformed entry
            }
            raiseOffset(m_polled, key, offset);
            raiseOffset(m_polledAt[poll.node], key, offset);
            const auto receiver = m_receivers.find({key, canonicalJsonText(parts.back())});
            if (receiver != m_receivers.end()) {
                m_replicated.emplace(receiver->second, poll.node);
            }
        }
    }

    /// Checks that no listed offset exceeds what clients have committed. A client commits right
    /// after its poll, so every polled offset counts as possibly committed.
    void listEnded(const WorkloadOperation& list)
    {
        for (const auto& [key, listed] : offsetsIn(list.responseBody)) {
            const auto polled = m_polled.find(key);
            const auto committed = m_committed.find(key);
            if (!m_beyond && polled != m_polled.end() && committed != m_committed.end()
                && isBeyondCommit(listed, std::max(polled->second, committed->second))) {
                m_beyond = analysis::checkers::Verdict::violated(
                    fmt::format("{} listed {} for key {}, but no client had committed more than {}",
                                nameOf(list.node), listed, quoteLine(key),
                                std::max(polled->second, committed->second)),
                    list.reply);
            }
        }
    }

    /// Returns the last offsets of the longest logs that the node has returned up to their end.
    [[nodiscard]] KafkaOffsets offsetsToCommit(NodeId node) const
    {
        constexpr std::size_t maxKeys = 3;
        std::set<std::pair<std::int64_t, std::string>> longest;
        if (const auto served = m_polledAt.find(node); served != m_polledAt.end()) {
            for (const auto& [key, offset] : served->second) {
                const auto committed = m_committed.find(key);
                if (offset == m_polled.at(key)
                    && (committed == m_committed.end() || committed->second <= offset)) {
                    longest.emplace(offset, key);
                }
            }
        }
        KafkaOffsets offsets;
        for (auto each = longest.rbegin(); each != longest.rend() && offsets.size() < maxKeys;
             ++each) {
            offsets.emplace(each->second, each->first);
        }
        return offsets;
    }

    void probeEnded(const WorkloadOperation& operation)
    {
        auto& probe = m_probes.at(operation.node);
        const auto fails = [&](std::string how) {
            probe.failure = analysis::checkers::Verdict::violated(std::move(how), operation.reply);
        };
        const auto name = nameOf(operation.node);
        if (operation.ending != analysis::history::OperationStatus::Ok) {
            // Commit again, because the next probe may come from a different client.
            probe.committed = false;
            fails(fmt::format("{} did not answer {} with success after all faults had ended", name,
                              std::string_view(operation.requestBody.at("type").as_string())));
            return;
        }
        if (!std::exchange(probe.committed, true)) {
            return;
        }
        const auto listed = offsetsIn(operation.responseBody);
        for (const auto& [key, offset] : probe.offsets) {
            const auto found = listed.find(key);
            if (found != listed.end() && found->second >= offset
                && !isBeyondCommit(found->second, offset)) {
                probe.listed.insert(key);
            } else if (!probe.listed.contains(key)) {
                fails(
                    fmt::format("{} acknowledged the commit of {} for key {}, and then listed {}",
                                name, offset, quoteLine(key),
                                found == listed.end() ? "nothing" : std::to_string(found->second)));
            }
        }
    }

    [[nodiscard]] analysis::checkers::Verdict commitVerdict() const
    {
        std::uint64_t examined = 0;
        for (const auto& each : m_probes) {
            const auto& probe = each.second;
            if (probe.listed.size() < probe.offsets.size() && probe.failure.isViolated()) {
                return probe.failure;
            }
            examined += probe.listed.size();
        }
        return m_beyond.value_or(
            analysis::checkers::Verdict::holds(examined, "no message was polled"));
    }

    /// Checks that each node has returned a message that was sent to each other node. The final
    /// polls ask every node for all logs from the start, so each node had the chance to do so.
    [[nodiscard]] analysis::checkers::Verdict replicationVerdict() const
    {
        std::uint64_t examined = 0;
        for (const auto& [reader, reply] : m_lastPolls) {
            for (const auto receiver : m_sentTo) {
                if (receiver == reader) {
                    continue;
                }
                if (!m_replicated.contains({receiver, reader})) {
                    return analysis::checkers::Verdict::violated(
                        fmt::format("{} never returned a message that was sent to {}",
                                    nameOf(reader), nameOf(receiver)),
                        reply);
                }
                ++examined;
            }
        }
        return analysis::checkers::Verdict::holds(examined,
                                                  "no node was polled for another's messages");
    }

    /// The node to which each message was sent, by key and message.
    std::map<std::pair<std::string, std::string>, NodeId> m_receivers;
    std::set<NodeId> m_sentTo;
    std::map<NodeId, EventId> m_lastPolls;
    /// Contains (a, b) if a poll at b returned a message that was sent to a.
    std::set<std::pair<NodeId, NodeId>> m_replicated;
    KafkaOffsets m_polled; ///< the highest polled offset of each key
    std::map<NodeId, KafkaOffsets> m_polledAt;
    /// The highest offset of each key in any commit request, even one without a response.
    KafkaOffsets m_committed;
    std::map<NodeId, CommitProbe> m_probes;
    std::optional<analysis::checkers::Verdict> m_beyond;
};

} // namespace

std::unique_ptr<TargetChecker> logChecker(const std::vector<NodeId>& nodes,
                                          const ProgramNames& names)
{
    return std::make_unique<LogChecker>(nodes, names);
}

} // namespace lightcone::real::programs
