#include "engine/analysis/checkers/transactions/transactions.h"
#include "engine/analysis/checkers/workloads/exact_json.h"
#include "engine/analysis/checkers/workloads/kafka.h"
#include "engine/analysis/checkers/workloads/workload_checker.h"
#include "engine/language/plural.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <limits>
#include <map>
#include <set>
#include <utility>

// The checkers that analyse a complete history at once: transactions and Kafka.
namespace lightcone::analysis::checkers {

namespace json = boost::json;
using history::OperationStatus;

namespace {

/// A base class that records the events of each operation, and converts anomalies to violations.
class HistoryChecker : public WorkloadChecker
{
public:
    HistoryChecker(const WorkloadSettings& given, std::span<const AnomalyKind> kinds)
        : WorkloadChecker(given, AnomalyReport::maxPerName)
        , m_kinds(kinds)
    {
        const auto named = isolationOf(fmt::format("{}", fmt::join(given.consistencyModels, ",")));
        m_isolation = named ? *named : Isolation::StrictSerializable;
    }

    [[nodiscard]] std::vector<node::InvariantCard> rules() const override
    {
        std::vector<node::InvariantCard> cards;
        for (const auto& kind : m_kinds) {
            if (implies(m_isolation, kind.from)) {
                cards.push_back({std::string(kind.rule), std::string(kind.text), {}});
            }
        }
        return cards;
    }

protected:
    [[nodiscard]] Isolation isolation() const { return m_isolation; }

    /// Records the events of the history's next operation, and returns the operation's interval.
    OperationInterval enter(const WorkloadOperation& operation, OperationStatus ending)
    {
        m_events.emplace_back(operation.request, operation.reply);
        return {operation.process, ending, operation.request.value, operation.reply.value};
    }

    /// Marks the history as undecidable because a value was written to a key twice. An anomaly can
    /// be proved only if each value identifies its write.
    void repeated(std::string_view key, std::string_view value)
    {
        if (m_undecided.empty()) {
            m_undecided = fmt::format("{} is written to key {} twice: expected each value "
                                      "once for a key",
                                      truncatedText(value), truncatedText(key));
        }
    }

    template <class Find>
    [[nodiscard]] WorkloadResult verdictOf(Find find, std::string summary) const
    {
        WorkloadResult verdict{violations(), std::move(summary), {}, m_undecided};
        if (!verdict.undecided.empty()) {
            return verdict;
        }
        const AnomalyReport findings = find();
        verdict.undecided = verdict.violations.empty() ? findings.undecided : "";
        verdict.holding = verdict.violations.empty() ? findings.holding : Isolation::None;
        for (const auto& [name, count] : findings.examined) {
            verdict.examined.emplace(kindOf(m_kinds, name).rule, count);
        }
        for (const auto& anomaly : findings.anomalies) {
            verdict.violations.push_back(violationOf(anomaly));
        }
        for (const auto& [name, count] : findings.counts) {
            if (count > AnomalyReport::maxPerName) {
                verdict.remarks.push_back({fmt::format("{} was found {} times, and {} are shown",
                                                       name, count, AnomalyReport::maxPerName)});
            }
        }
        for (const auto& remark : findings.remarks) {
            verdict.remarks.push_back({remark});
        }
        return verdict;
    }

private:
    [[nodiscard]] Verdict violationOf(const Anomaly& anomaly) const
    {
        auto violation = Verdict::violated(anomaly.name + ": " + anomaly.text)
                             .forRule(kindOf(m_kinds, anomaly.name).rule);
        violation.explanation = {violation.text, anomaly.name};
        for (const auto& witness : anomaly.witnesses) {
            const auto [request, reply] = m_events[witness.operation];
            violation.event = std::max({violation.event, request, reply});
            violation.explanation.operations.push_back(
                {witness.label, witness.text, request.value, reply.value});
        }
        for (const auto& step : anomaly.steps) {
            violation.explanation.steps.push_back({step.from, step.to, step.text});
        }
        return violation;
    }

    std::span<const AnomalyKind> m_kinds;
    Isolation m_isolation = Isolation::StrictSerializable;
    std::vector<std::pair<EventId, EventId>> m_events;
    std::string m_undecided; ///< why the history cannot be checked, if known in advance
};

/// Checks transactions. Each step of a request is a triple [f, key, value].
class TransactionChecker final : public HistoryChecker
{
public:
    TransactionChecker(const WorkloadSettings& given, ObjectKind objects)
        : HistoryChecker(given, transactionAnomalies())
        , m_history(objects)
    {
    }

    [[nodiscard]] std::vector<node::InvariantCard> rules() const override
    {
        auto cards = HistoryChecker::rules();
        auto others = m_history.objects() == ObjectKind::Lists
            ? std::vector{"cyclic-versions"}
            : std::vector{"duplicate-elements", "garbage-read", "dirty-update",
                          "incompatible-order", "future-read"};
        if (!followsOrder(isolation(), CycleOrder::Process)) {
            others.push_back(processSuffix.data());
        }
        for (const auto* name : others) {
            std::erase_if(cards,
                          [rule = kindOf(transactionAnomalies(), name).rule](const auto& card) {
                              return card.name == rule;
                          });
        }
        // Several models share the rule for process order or real-time order, so the rule's card
        // names the model that is checked.
        for (auto& card : cards) {
            for (const auto& [ending, order] : {std::pair(processSuffix, CycleOrder::Process),
                                                std::pair(realTimeSuffix, CycleOrder::RealTime)}) {
                if (card.name == kindOf(transactionAnomalies(), ending).rule
                    && isolation() != Isolation::StrictSerializable) {
                    card.source = checkers::nameOf(modelOfOrder(isolation(), order));
                }
            }
        }
        return cards;
    }

    void onCompleted(const WorkloadOperation& operation) override
    {
        const auto& asked = operation.requestBody.at("txn").as_array();
        const auto* steps = &asked;
        auto ending = operation.ending;
        if (ending == OperationStatus::Ok) {
            steps = memberOf(operation.responseBody, "txn").if_array();
            if (steps == nullptr || !answers(*steps, asked)) {
                reportMalformed(operation,
                                fmt::format("\"txn\": {}, with {} for each read",
                                            truncatedText(jsonText(json::value(asked))),
                                            m_history.objects() == ObjectKind::Lists
                                                ? "a list or null"
                                                : "a value or null"));
                steps = &asked;
                ending = OperationStatus::Unknown;
            }
        }
        m_history.begin(enter(operation, ending));
        for (const auto& each : *steps) {
            take(each.as_array());
        }
    }

    [[nodiscard]] WorkloadResult verdict() const override
    {
        return verdictOf([&] { return checkIsolation(m_history, isolation()); },
                         fmt::format("checked {} on {} against {}",
                                     language::counted(m_history.size(), "transaction"),
                                     language::counted(m_history.keys().size(), "key"),
                                     checkers::nameOf(isolation())));
    }

private:
    /// Returns whether the response's steps are acceptable for the request. Maelstrom trusts the
    /// steps of the response, so their order and the key of a read may differ from the request. A
    /// write that was not requested is rejected.
    [[nodiscard]] bool answers(const json::array& steps, const json::array& asked) const
    {
        std::multiset<std::string> writes;
        for (const auto& each : asked) {
            if (each.as_array()[0] != "r") {
                writes.insert(canonicalJsonText(each));
            }
        }
        return std::ranges::all_of(steps, [&](const json::value& each) {
            const auto* step = each.if_array();
            if (step == nullptr || step->size() != 3) {
                return false;
            }
            if ((*step)[0] == "r") {
                return m_history.objects() == ObjectKind::Registers || (*step)[2].is_null()
                    || (*step)[2].is_array();
            }
            return !writes.extract(canonicalJsonText(each)).empty();
        });
    }

    void take(const json::array& step)
    {
        const auto key = canonicalJsonText(step[1]);
        if (step[0] != "r") {
            const auto value = canonicalJsonText(step[2]);
            if (m_history.write(key, value) != TransactionHistory::nobody) {
                repeated(key, value);
            }
            return;
        }
        m_values.clear();
        if (m_history.objects() == ObjectKind::Lists && step[2].is_array()) {
            for (const auto& element : step[2].get_array()) {
                m_values.push_back(canonicalJsonText(element));
            }
        } else if (!step[2].is_null()) {
            m_values.push_back(canonicalJsonText(step[2]));
        }
        m_history.read(key, m_values);
    }

    TransactionHistory m_history;
    std::vector<std::string> m_values;
};

class KafkaChecker final : public HistoryChecker
{
public:
    explicit KafkaChecker(const WorkloadSettings& given)
        : HistoryChecker(given, kafkaAnomalies())
    {
    }

    void onCompleted(const WorkloadOperation& operation) override
    {
        const auto& type = operation.requestBody.at("type");
        const bool answered = operation.ending == OperationStatus::Ok;
        LogOperation taken;
        bool fits = true;
        if (type == "send") {
            taken.key = operation.requestBody.at("key").as_string();
            taken.sent.message = canonicalJsonText(operation.requestBody.at("msg"));
            if (!m_sent.emplace(taken.key, taken.sent.message).second) {
                repeated(taken.key, taken.sent.message);
            }
            const auto* offset = memberOf(operation.responseBody, "offset").if_int64();
            taken.sent.offset = offset != nullptr ? *offset : 0;
            if (answered && offset == nullptr) {
                fits = false;
                reportMalformed(operation, "a whole number \"offset\"");
            }
        } else if (type == "poll") {
            taken.kind = LogOperation::Kind::Poll;
            if (answered && !takePoll(operation, taken)) {
                fits = false;
                reportMalformed(operation,
                                "\"msgs\" with a list of [offset, message] for each key");
            }
        } else if (type == "list_committed_offsets") {
            taken.kind = LogOperation::Kind::Assign;
            for (const auto& key : operation.requestBody.at("keys").as_array()) {
                taken.assigned.emplace_back(key.as_string());
            }
        } else {
            return;
        }
        taken.interval = enter(operation, fits ? operation.ending : OperationStatus::Unknown);
        m_history.push_back(std::move(taken));
    }

    [[nodiscard]] WorkloadResult verdict() const override
    {
        const auto polls =
            std::ranges::count(m_history, LogOperation::Kind::Poll, &LogOperation::kind);
        return verdictOf([&] { return checkKafkaLogs(m_history); },
                         fmt::format("checked {} against {}",
                                     language::counted(m_sent.size(), "send"),
                                     language::counted(polls, "poll")));
    }

private:
    /// Adds a poll's messages to `taken`, and returns false if the response is malformed. A poll
    /// continues a key if it asks for the offset after the last one that its client received.
    /// History files do not record the requested offsets, so their polls always count as
    /// continuing.
    bool takePoll(const WorkloadOperation& operation, LogOperation& taken)
    {
        const auto* keys = memberOf(operation.responseBody, "msgs").if_object();
        if (keys == nullptr) {
            return operation.responseBody.contains("msgs")
                && operation.responseBody.at("msgs").is_null();
        }
        const auto* asked = memberOf(operation.requestBody, "offsets").if_object();
        for (const auto& each : *keys) {
            PolledKey polled{std::string(each.key())};
            auto& last =
                m_lastPolled.try_emplace({operation.process, polled.key}, -1).first->second;
            if (asked != nullptr) {
                const auto* from = memberOf(*asked, polled.key).if_int64();
                polled.continues = from != nullptr && *from > last && *from - 1 == last;
                last = polled.continues ? last : -1;
            }
            static const json::array none;
            const auto* pairs = each.value().is_null() ? &none : each.value().if_array();
            if (pairs == nullptr) {
                return false;
            }
            for (const auto& entry : *pairs) {
                const auto* pair = entry.if_array();
                if (pair == nullptr || pair->size() != 2 || !(*pair)[0].is_int64()) {
                    return false;
                }
                polled.entries.push_back({(*pair)[0].get_int64(), canonicalJsonText((*pair)[1])});
                last = std::max(last, polled.entries.back().offset);
            }
            taken.polled.push_back(std::move(polled));
        }
        return true;
    }

    std::vector<LogOperation> m_history;
    std::set<std::pair<std::string, std::string>> m_sent;
    std::map<std::pair<std::uint64_t, std::string>, std::int64_t> m_lastPolled;
};

} // namespace

std::unique_ptr<WorkloadChecker> makeKafkaChecker(const WorkloadSettings& terms)
{
    return std::make_unique<KafkaChecker>(terms);
}

std::unique_ptr<WorkloadChecker> makeListAppendChecker(const WorkloadSettings& terms)
{
    return std::make_unique<TransactionChecker>(terms, ObjectKind::Lists);
}

std::unique_ptr<WorkloadChecker> makeRwRegisterChecker(const WorkloadSettings& terms)
{
    return std::make_unique<TransactionChecker>(terms, ObjectKind::Registers);
}

} // namespace lightcone::analysis::checkers
