#include "engine/describe/utf8.h"
#include "engine/real/programs/challenges/target_checker.h"
#include "engine/real/programs/maelstrom/message.h"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <set>
#include <utility>

namespace lightcone::real::programs {

namespace json = boost::json;

namespace {

/// Returns true if the response repeats the request's steps, with only the read values filled in.
bool hasTheSameSteps(const json::array& asked, const json::value* answered)
{
    const auto isSame = [](const json::value& request, const json::value& answer) {
        const auto& requested = request.as_array();
        const auto* step = answer.if_array();
        return step != nullptr && step->size() == 3 && (*step)[0] == requested[0]
            && (*step)[1] == requested[1] && (requested[0] == "r" || (*step)[2] == requested[2]);
    };
    return answered != nullptr && answered->is_array()
        && std::ranges::equal(asked, answered->get_array(), isSame);
}

/// Checks the extra targets of the transaction challenges. The weak consistency models allow any
/// stale read, and a write that a partition blocked need not be resent. So a single read suffices
/// to show that a node keeps its writes or receives another node's. If the run has no such read,
/// probes write a new key at the writer, and read it at the reader until the value appears.
class RegisterChecker final : public TargetChecker
{
public:
    using TargetChecker::TargetChecker;

    void onRequestEnded(const WorkloadOperation& operation, bool isProbe) override
    {
        const auto& asked = operation.requestBody.at("txn").as_array();
        const bool answered = operation.ending == analysis::history::OperationStatus::Ok;
        const Transaction transaction{operation.node, operation.request, operation.reply,
                                      operation.ending
                                          != analysis::history::OperationStatus::Unknown};
        for (const auto& each : asked) {
            const auto& step = each.as_array();
            m_highestKey = isProbe ? m_highestKey : std::max(m_highestKey, step[1].as_int64());
            if (step[0] != "r") {
                m_writers[{canonicalJsonText(step[1]), canonicalJsonText(step[2])}] = transaction;
                if (isProbe && answered) {
                    m_probeWriters.insert(operation.node);
                }
            }
        }
        if (!answered) {
            return;
        }
        const auto* steps = operation.responseBody.if_contains("txn");
        if (!hasTheSameSteps(asked, steps)) {
            fails(ChallengeTarget::Kind::Steps, operation.reply,
                  fmt::format("{} was asked {} and answered {}", nameOf(operation.node),
                              shortText(operation.requestBody.at("txn")),
                              shortText(steps != nullptr ? *steps : json::value())));
            return;
        }
        ++m_examined[ChallengeTarget::Kind::Steps];
        collectReads(steps->get_array(), transaction);
        for (const auto writer : nodes()) {
            const auto readsKey = [&](const json::value& step) {
                return step.at(0) == "r" && step.at(1) == probeKeyOf(writer);
            };
            if (isProbe && std::ranges::any_of(asked, readsKey)) {
                m_probeReads[{writer, operation.node}] = operation.reply;
            }
        }
    }

    Probes nextProbes() override
    {
        for (const auto& read : std::exchange(m_reads, {})) {
            checkRead(read);
        }
        ++m_rounds;
        Probes probes;
        for (const auto node : nodes()) {
            json::array steps;
            bool isWanted = false;
            for (const auto other : nodes()) {
                isWanted = isWanted || !m_seen.contains({node, other});
                if (!m_seen.contains({other, node}) && m_probeWriters.contains(other)) {
                    steps.emplace_back(json::array{"r", probeKeyOf(other), nullptr});
                }
            }
            if (isWanted && !m_probeWriters.contains(node)) {
                steps.emplace_back(json::array{"w", probeKeyOf(node), m_rounds});
            }
            if (!steps.empty()) {
                probes[node] = {{"type", "txn"}, {"txn", std::move(steps)}};
            }
        }
        return probes;
    }

    [[nodiscard]] TargetVerdicts verdicts() const override
    {
        using Of = ChallengeTarget::Kind;
        auto verdicts = m_failures;
        for (const auto& [target, lacking] :
             {std::pair{Of::Steps, "no transaction was answered"},
              {Of::WrittenValues, "no read was answered"},
              {Of::OwnWrites, "no transaction read a key after writing it"}}) {
            const auto examined = m_examined.find(target);
            verdicts.emplace(target,
                             analysis::checkers::Verdict::holds(
                                 examined != m_examined.end() ? examined->second : 0, lacking));
        }
        verdicts.emplace(Of::Storage, visibilityVerdict(Of::Storage));
        verdicts.emplace(Of::Replication, visibilityVerdict(Of::Replication));
        return verdicts;
    }

private:
    struct Transaction
    {
        NodeId node{};
        EventId request{};
        EventId reply{};
        /// True if the transaction ended at `reply`. After a timeout it may still be running.
        bool isOver = false;
    };
    struct Read
    {
        Transaction transaction;
        std::string key;
        std::string value;
        std::optional<std::string> ownWrite; ///< the transaction's last earlier write to the key
    };
    using WriterAndReader = std::pair<NodeId, NodeId>;

    /// Returns an unused key for the node's probe. The addition is unsigned and may wrap around,
    /// because a manual request can use the largest integer as a key.
    [[nodiscard]] std::int64_t probeKeyOf(NodeId node) const
    {
        return static_cast<std::int64_t>(static_cast<std::uint64_t>(m_highestKey) + node.value);
    }

    void fails(ChallengeTarget::Kind target, EventId event, std::string how)
    {
        m_failures.emplace(target, analysis::checkers::Verdict::violated(std::move(how), event));
    }

    /// Stores the transaction's reads for checking later, because a read may complete before the
    /// write whose value it returns.
    void collectReads(const json::array& steps, const Transaction& transaction)
    {
        std::map<std::string, std::string> written;
        for (const auto& step : steps) {
            auto key = canonicalJsonText(step.at(1));
            auto value = canonicalJsonText(step.at(2));
            if (step.at(0) != "r") {
                written[key] = std::move(value);
                continue;
            }
            const auto own = written.find(key);
            m_reads.push_back({transaction, std::move(key), std::move(value),
                               own != written.end() ? std::optional(own->second) : std::nullopt});
        }
    }

    void checkRead(const Read& read)
    {
        const auto& reader = read.transaction;
        const auto shown = describe::utf8Prefix(read.value, 60);
        const auto found = m_writers.find({read.key, read.value});
        const auto* writer = found != m_writers.end() ? &found->second : nullptr;
        const bool isForeign = writer != nullptr && writer->request != reader.request;
        if (isForeign) {
            m_seen.emplace(writer->node, reader.node);
        }
        ++m_examined[ChallengeTarget::Kind::WrittenValues];
        if (writer == nullptr && read.value != "null") {
            fails(ChallengeTarget::Kind::WrittenValues, reader.reply,
                  fmt::format("{} read {} from key {}, which no client has written: expected null "
                              "for a key without a value",
                              nameOf(reader.node), shown, read.key));
        }
        if (!read.ownWrite) {
            return;
        }
        // Without isolation, another transaction can overwrite the key between the write and the
        // read.
        const bool mayInterleave = isForeign
            && (writer->node != reader.node || !writer->isOver || writer->reply > reader.request);
        ++m_examined[ChallengeTarget::Kind::OwnWrites];
        if (read.value != *read.ownWrite && !mayInterleave) {
            fails(ChallengeTarget::Kind::OwnWrites, reader.reply,
                  fmt::format("{} wrote {} to key {}, and then read {} in the same transaction",
                              nameOf(reader.node), *read.ownWrite, read.key, shown));
        }
    }

    /// Returns the verdict for Storage or Replication. Storage requires that each node shows its
    /// own writes to later transactions, and Replication that it shows the other nodes' writes.
    [[nodiscard]] analysis::checkers::Verdict visibilityVerdict(ChallengeTarget::Kind target) const
    {
        const bool ofOthers = target == ChallengeTarget::Kind::Replication;
        std::uint64_t examined = 0;
        bool isComplete = true;
        for (const auto writer : nodes()) {
            for (const auto reader : nodes()) {
                if ((writer != reader) != ofOthers) {
                    continue;
                }
                const auto probe = m_probeReads.find({writer, reader});
                if (m_seen.contains({writer, reader})) {
                    ++examined;
                } else if (probe == m_probeReads.end()) {
                    isComplete = false;
                } else {
                    return analysis::checkers::Verdict::violated(
                        fmt::format("{} never read what another transaction wrote at {}, not even "
                                    "key {} after all faults had ended",
                                    nameOf(reader), nameOf(writer), probeKeyOf(writer)),
                        probe->second);
                }
            }
        }
        return analysis::checkers::Verdict::holds(isComplete ? examined : 0,
                                                  "no write and later read of it were answered");
    }

    /// The transaction that wrote each pair of key and value.
    std::map<std::pair<std::string, std::string>, Transaction> m_writers;
    std::vector<Read> m_reads; ///< the reads that have not been checked yet
    std::set<WriterAndReader> m_seen;
    std::int64_t m_highestKey = 0;
    std::int64_t m_rounds = 0;
    std::set<NodeId> m_probeWriters; ///< the nodes that have acknowledged their probe write
    std::map<WriterAndReader, EventId> m_probeReads; ///< the latest probe read of each pair
    std::map<ChallengeTarget::Kind, std::uint64_t> m_examined;
    TargetVerdicts m_failures; ///< the first violation of each target
};

} // namespace

std::unique_ptr<TargetChecker> registerChecker(const std::vector<NodeId>& nodes,
                                               const ProgramNames& names)
{
    return std::make_unique<RegisterChecker>(nodes, names);
}

} // namespace lightcone::real::programs
