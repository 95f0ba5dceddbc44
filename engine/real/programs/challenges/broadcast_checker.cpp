#include "engine/describe/utf8.h"
#include "engine/real/programs/challenges/target_checker.h"

#include <fmt/format.h>
#include <set>
#include <utility>

namespace lightcone::real::programs {

namespace {

/// Checks that each node keeps its own copy of the broadcast values. Each node is read once while
/// it is isolated from the others, just before the final reads. The isolated read must return every
/// value that the node's final read returns.
class BroadcastChecker final : public TargetChecker
{
public:
    using TargetChecker::TargetChecker;

    void onRequestEnded(const WorkloadOperation& operation, bool isProbe) override
    {
        if (!isProbe && !operation.isFinalRead) {
            return;
        }
        auto& read = (isProbe ? m_isolatedReads : m_lastReads)[operation.node];
        read = {operation.reply, operation.ending == analysis::history::OperationStatus::Ok};
        const auto* values = operation.responseBody.if_contains("messages");
        if (values != nullptr && values->is_array()) {
            for (const auto& value : values->get_array()) {
                read.values.insert(canonicalJsonText(value));
            }
        }
    }

    Probes nextProbes() override
    {
        Probes probes;
        if (m_isolatedReads.empty()) {
            for (const auto node : nodes()) {
                probes[node] = {{"type", "read"}};
            }
        }
        return probes;
    }

    [[nodiscard]] bool isolatesNodes() const override { return true; }

    [[nodiscard]] TargetVerdicts verdicts() const override
    {
        return {{ChallengeTarget::Kind::OwnCopy, verdict()}};
    }

private:
    struct Read
    {
        EventId reply{};
        bool answered = false;
        std::set<std::string> values{};
    };

    [[nodiscard]] analysis::checkers::Verdict verdict() const
    {
        std::uint64_t examined = 0;
        for (const auto& [node, isolated] : m_isolatedReads) {
            const auto last = m_lastReads.find(node);
            if (last == m_lastReads.end() || !last->second.answered) {
                continue;
            }
            if (!isolated.answered) {
                return analysis::checkers::Verdict::violated(
                    fmt::format("{} did not answer a read while it heard no other node",
                                nameOf(node)),
                    isolated.reply);
            }
            for (const auto& value : last->second.values) {
                if (!isolated.values.contains(value)) {
                    return analysis::checkers::Verdict::violated(
                        fmt::format("{} returned {} only when it heard other nodes again",
                                    nameOf(node), describe::utf8Prefix(value, 60)),
                        isolated.reply);
                }
                ++examined;
            }
        }
        return analysis::checkers::Verdict::holds(examined, "no last read has a value");
    }

    std::map<NodeId, Read> m_isolatedReads;
    std::map<NodeId, Read> m_lastReads;
};

} // namespace

std::unique_ptr<TargetChecker> broadcastChecker(const std::vector<NodeId>& nodes,
                                                const ProgramNames& names)
{
    return std::make_unique<BroadcastChecker>(nodes, names);
}

} // namespace lightcone::real::programs
