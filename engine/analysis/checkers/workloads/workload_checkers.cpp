#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/checkers/transactions/anomaly.h"
#include "engine/analysis/checkers/workloads/exact_json.h"
#include "engine/analysis/checkers/workloads/workload_checker.h"
#include "engine/language/plural.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <set>
#include <utility>

namespace lightcone::analysis::checkers {

namespace json = boost::json;
using history::OperationStatus;
using node::InvariantCard;

namespace {

bool asks(const WorkloadOperation& operation, std::string_view type)
{
    return memberOf(operation.requestBody, "type") == json::string_view(type.data(), type.size());
}

/// Returns a list of names such as "n1, n2 and n5".
std::string namesOf(const std::vector<NodeId>& nodes, const ProgramNames& names)
{
    std::string text;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        text += fmt::format("{}{}",
                            i == 0                      ? ""
                                : i + 1 == nodes.size() ? " and "
                                                        : ", ",
                            names.nameOf(nodes[i]));
    }
    return text;
}

class EchoChecker final : public WorkloadChecker
{
public:
    using WorkloadChecker::WorkloadChecker;

    [[nodiscard]] std::vector<InvariantCard> rules() const override
    {
        return {{"the answer is the question", "echo_ok returns the value that was sent.", {}}};
    }

    void onCompleted(const WorkloadOperation& operation) override
    {
        const auto& sent = memberOf(operation.requestBody, "echo");
        if (operation.ending != OperationStatus::Ok) {
            if (!operation.excused) {
                addViolation("the answer is the question", operation.reply,
                             fmt::format("{} was sent {} and did not answer with echo_ok",
                                         nameOf(operation.node), jsonText(sent)));
            }
            return;
        }
        ++m_count;
        const auto& came = memberOf(operation.responseBody, "echo");
        if (sent != came) {
            addViolation("the answer is the question", operation.reply,
                         fmt::format("{} was sent {} and answered {}", nameOf(operation.node),
                                     jsonText(sent), truncatedText(jsonText(came))));
        }
    }

    [[nodiscard]] WorkloadResult verdict() const override
    {
        return {.violations = violations(),
                .summary =
                    language::counted(m_count, "response was", "responses were") + " checked",
                .examined = {{rules().front().name, m_count}}};
    }

private:
    std::uint64_t m_count = 0;
};

class UniqueIdChecker final : public WorkloadChecker
{
public:
    using WorkloadChecker::WorkloadChecker;

    [[nodiscard]] std::vector<InvariantCard> rules() const override
    {
        return {{"no id comes twice", "All IDs generated in a run are unique.", {}}};
    }

    void onCompleted(const WorkloadOperation& operation) override
    {
        if (operation.ending != OperationStatus::Ok) {
            return;
        }
        if (!operation.responseBody.contains("id")) {
            reportMalformed(operation, "an \"id\"");
            return;
        }
        const auto id = canonicalJsonText(memberOf(operation.responseBody, "id"));
        const auto [first, isNew] = m_ids.try_emplace(id, operation.reply, operation.node);
        if (!isNew) {
            addViolation("no id comes twice", operation.reply,
                         fmt::format("{} made the id {}, which {} had made at #{}",
                                     nameOf(operation.node), truncatedText(id),
                                     nameOf(first->second.second), first->second.first.value));
        }
    }

    [[nodiscard]] WorkloadResult verdict() const override
    {
        return {.violations = violations(),
                .summary = language::counted(m_ids.size(), "unique ID"),
                .examined = {{rules().front().name, m_ids.size() > 1 ? m_ids.size() : 0}}};
    }

private:
    std::map<std::string, std::pair<EventId, NodeId>> m_ids;
};

/// Checks grow-only sets that must converge on all nodes, like Jepsen's set-full checker.
class SetChecker final : public WorkloadChecker
{
public:
    SetChecker(const WorkloadSettings& given, std::string_view add, std::string_view element,
               std::string_view elements)
        : WorkloadChecker(given)
        , m_add(add)
        , m_element(element)
        , m_elements(elements)
    {
    }

    [[nodiscard]] std::vector<InvariantCard> rules() const override
    {
        return {{std::string(lostValueRule),
                 "Every value that a node has acknowledged or a client has read appears in the "
                 "final read of every node.",
                 {}},
                {std::string(invented), "A read returns only values that clients have sent.", {}}};
    }

    void onInvoked(const WorkloadOperation& operation) override
    {
        if (asks(operation, m_add)) {
            m_values[jsonText(memberOf(operation.requestBody, m_element))].request =
                operation.request;
        }
    }

    void onCompleted(const WorkloadOperation& operation) override
    {
        if (operation.ending != OperationStatus::Ok) {
            return;
        }
        if (asks(operation, m_add)) {
            auto& value = m_values[jsonText(memberOf(operation.requestBody, m_element))];
            value.known = value.known.value_or(operation.until);
            value.by = operation.node;
            return;
        }
        const auto* elements = operation.responseBody.if_contains(m_elements);
        if (elements == nullptr || !(elements->is_array() || elements->is_null())) {
            reportMalformed(operation, fmt::format("a list \"{}\"", m_elements));
        } else if (elements->is_null()) {
            read(operation, {}); // Go encodes a nil slice as null
        } else {
            read(operation, elements->get_array());
        }
    }

    [[nodiscard]] WorkloadResult verdict() const override
    {
        WorkloadResult verdict{violations(), {}};
        const auto firstLoss = std::ssize(verdict.violations);
        std::size_t count = 0;
        for (const auto& [text, value] : m_values) {
            std::vector<NodeId> missing;
            for (const auto& [node, found] : m_last) {
                if (!found.contains(text)) {
                    missing.push_back(node);
                }
            }
            count += value.known ? 1 : 0;
            if (!value.known || missing.empty()) {
                continue;
            }
            const auto how = value.by ? fmt::format("{} acknowledged it", nameOf(value.by))
                                      : "a client has read it";
            auto violation = Verdict::violated(
                                 fmt::format("{} is missing in the last read of {}, although {}",
                                             text, namesOf(missing, workloadSettings().names), how),
                                 value.request)
                                 .forRule(lostValueRule);
            violation.nodes = std::move(missing);
            verdict.violations.push_back(std::move(violation));
        }
        std::ranges::stable_sort(verdict.violations.begin() + firstLoss, verdict.violations.end(),
                                 {}, &Verdict::event);
        verdict.summary = fmt::format("{} checked against the final read of {}",
                                      language::counted(count, "value was", "values were"),
                                      language::counted(m_last.size(), "node"));
        verdict.examined = {{std::string(lostValueRule), count * m_last.size()},
                            {std::string(invented), m_readCount}};
        if (m_twice) {
            verdict.remarks.push_back(*m_twice);
        }
        verdict.stable = stableLatencies();
        if (!verdict.stable && verdict.violations.empty()) {
            verdict.undecided = "no value was added and then read";
        }
        return verdict;
    }

private:
    static constexpr std::string_view invented = "no value is invented";

    struct ElementState
    {
        EventId request{};
        std::optional<Instant> known{}; ///< when the value was first acknowledged or read
        NodeId by{}; ///< the node that acknowledged the value
        EventId present{}; ///< the request of the latest read that returned the value
        EventId absent{}; ///< the request of the latest read that lacked the value
        Instant absentAt{};
    };

    void read(const WorkloadOperation& operation, const json::array& elements)
    {
        std::set<std::string> found;
        m_readCount += elements.size();
        for (const auto& element : elements) {
            auto text = jsonText(element);
            if (const auto known = m_values.find(text); known == m_values.end()) {
                addViolation(invented, operation.reply,
                             fmt::format("{} returned {}, which no client has sent",
                                         nameOf(operation.node), truncatedText(text)));
            } else {
                auto& value = known->second;
                value.known = value.known.value_or(operation.until);
                value.present = std::max(value.present, operation.request);
            }
            if (!found.insert(std::move(text)).second && !m_twice) {
                m_twice = {fmt::format("{} returned {} twice in one read, which Maelstrom allows",
                                       nameOf(operation.node), jsonText(element)),
                           operation.reply, std::string(duplicateRule)};
            }
        }
        auto next = found.begin(); // `found` and `m_values` are both sorted
        for (auto& [text, value] : m_values) {
            while (next != found.end() && *next < text) {
                ++next;
            }
            if ((next == found.end() || *next != text) && value.absent < operation.request) {
                value.absent = operation.request;
                value.absentAt = operation.at;
            }
        }
        if (operation.isFinalRead) {
            m_last[operation.node] = std::move(found);
        }
    }

    /// Returns quantiles of the time that values took to become stable. A value is stable if a read
    /// that returned it began after all reads that lacked it.
    [[nodiscard]] std::optional<StableLatencies> stableLatencies() const
    {
        std::vector<std::int64_t> latencies;
        for (const auto& each : m_values) {
            const auto& value = each.second;
            if (value.known && value.absent < value.present) {
                const auto latency = std::max(value.absentAt - *value.known, Duration::zero());
                latencies.push_back(latency / std::chrono::milliseconds(1));
            }
        }
        return quantilesOf(std::move(latencies));
    }

    std::string m_add;
    std::string m_element;
    std::string m_elements;
    std::map<std::string, ElementState> m_values;
    std::map<NodeId, std::set<std::string>> m_last;
    std::optional<Remark> m_twice;
    std::uint64_t m_readCount = 0; ///< the number of values that all reads returned
};

class CounterChecker final : public WorkloadChecker
{
public:
    using WorkloadChecker::WorkloadChecker;

    [[nodiscard]] std::vector<InvariantCard> rules() const override
    {
        return {{std::string(lostAdditionRule),
                 "The final read of every node equals the sum of all acknowledged additions, plus "
                 "any of the additions whose outcome is unknown.",
                 {}}};
    }

    void onCompleted(const WorkloadOperation& operation) override
    {
        if (asks(operation, "add")) {
            const auto delta = memberOf(operation.requestBody, "delta").as_int64();
            if (operation.ending == OperationStatus::Ok) {
                m_sum += delta;
                ++m_count;
            } else if (operation.ending == OperationStatus::Unknown) {
                m_unknown.push_back(delta);
            }
            return;
        }
        if (operation.ending != OperationStatus::Ok) {
            return;
        }
        const auto* value = memberOf(operation.responseBody, "value").if_int64();
        if (value == nullptr) {
            reportMalformed(operation, "a whole number \"value\"");
        } else if (operation.isFinalRead) {
            m_last[operation.node] = {operation.reply, *value};
        }
    }

    [[nodiscard]] WorkloadResult verdict() const override
    {
        std::set<std::int64_t> sums{m_sum};
        for (const auto delta : m_unknown) {
            constexpr std::size_t maxSums = 1'000'000;
            if (sums.size() > maxSums) {
                return {violations(), {}, {}, "too many additions have an unknown end"};
            }
            const auto before = sums;
            for (const auto each : before) {
                sums.insert(each + delta);
            }
        }
        WorkloadResult verdict{violations(), {}};
        const auto expected = sums.size() == 1
            ? fmt::format("{}", m_sum)
            : fmt::format("{}, and those with an unknown end do not explain the difference", m_sum);
        for (const auto& [node, read] : m_last) {
            if (!sums.contains(read.second)) {
                verdict.violations.push_back(
                    Verdict::violated(
                        fmt::format("{} returned {} at the end; the acknowledged additions give {}",
                                    nameOf(node), read.second, expected),
                        read.first)
                        .forRule(lostAdditionRule));
            }
        }
        verdict.summary = fmt::format("{} checked against the final read of {}",
                                      language::counted(m_count, "addition was", "additions were"),
                                      language::counted(m_last.size(), "node"));
        verdict.examined[std::string(lostAdditionRule)] = m_last.size();
        return verdict;
    }

private:
    std::int64_t m_sum = 0;
    std::uint64_t m_count = 0;
    std::vector<std::int64_t> m_unknown;
    std::map<NodeId, std::pair<EventId, std::int64_t>> m_last;
};

class KvStoreChecker final : public WorkloadChecker
{
public:
    using WorkloadChecker::WorkloadChecker;

    [[nodiscard]] std::vector<InvariantCard> rules() const override
    {
        return {{std::string(linearizable),
                 "The operations on each key can be put in one order that explains every response, "
                 "and in which each operation takes effect between its request and its response.",
                 "Herlihy and Wing 1990"}};
    }

    void onInvoked(const WorkloadOperation& operation) override
    {
        const history::Operation& common = operation;
        auto begun = common;
        begun.key = history::toDatum(jsonText(memberOf(operation.requestBody, "key")));
        if (asks(operation, "write")) {
            begun.name = "write";
            begun.action = history::Action::Write;
            begun.value = history::toDatum(jsonText(memberOf(operation.requestBody, "value")));
        } else if (asks(operation, "cas")) {
            begun.name = "cas";
            begun.action = history::Action::Cas;
            begun.expected = history::toDatum(jsonText(memberOf(operation.requestBody, "from")));
            begun.value = history::toDatum(jsonText(memberOf(operation.requestBody, "to")));
        } else {
            begun.name = "read";
        }
        m_open[operation.process] = m_history.invoke(std::move(begun));
    }

    void onCompleted(const WorkloadOperation& operation) override
    {
        const auto place = m_open.at(operation.process);
        m_history.operation(place).reply = operation.reply;
        history::Datum read;
        if (operation.ending == OperationStatus::Ok && asks(operation, "read")) {
            if (!operation.responseBody.contains("value")) {
                reportMalformed(operation, "a \"value\"");
            }
            const auto& value = memberOf(operation.responseBody, "value");
            if (!value.is_null()) {
                read = history::toDatum(jsonText(value));
            }
        }
        m_history.end(place, operation.ending, operation.until, std::move(read));
    }

    [[nodiscard]] WorkloadResult verdict() const override
    {
        WorkloadResult verdict{violations(), {}};
        if (checkers::whyNothingToCheck(m_history)) {
            return verdict; // another rule reports this case
        }
        checkers::SearchLimits limits;
        limits.steps = 50'000'000;
        limits.memory = std::size_t{1} << 30;
        const auto checked =
            checkers::checkLinearizability(m_history, checkers::ObjectModel::CasRegister, limits);
        if (!checked) {
            verdict.violations.push_back(
                Verdict::violated(checked.error().text()).forRule(linearizable));
            return verdict;
        }
        for (const auto& key : checked->keys) {
            if (key.status == checkers::VerdictStatus::NotChecked) {
                verdict.undecided =
                    fmt::format("key {} could not be judged: its history is too hard", key.key);
            } else if (key.status == checkers::VerdictStatus::Violated) {
                const auto event =
                    key.culprit ? m_history.operations()[*key.culprit].reply : EventId{};
                verdict.violations.push_back(
                    Verdict::violated(violationText(m_history, key), event).forRule(linearizable));
            }
        }
        verdict.summary = fmt::format("checked {} on {} for linearizability",
                                      language::counted(m_history.operations().size(), "operation"),
                                      language::counted(checked->keys.size(), "key"));
        verdict.examined[std::string(linearizable)] =
            observesAnyValue(m_history) ? m_history.operations().size() : 0;
        return verdict;
    }

private:
    static constexpr std::string_view linearizable = "linearizability";

    history::History m_history;
    std::map<std::uint64_t, std::size_t> m_open; ///< each process's pending operation
};

template <class ConcreteChecker>
std::unique_ptr<WorkloadChecker> newChecker(const WorkloadSettings& terms)
{
    return std::make_unique<ConcreteChecker>(terms);
}

std::unique_ptr<WorkloadChecker> makeBroadcastChecker(const WorkloadSettings& terms)
{
    return std::make_unique<SetChecker>(terms, "broadcast", "message", "messages");
}

std::unique_ptr<WorkloadChecker> makeSetChecker(const WorkloadSettings& terms)
{
    return std::make_unique<SetChecker>(terms, "add", "element", "value");
}

constexpr std::array workloadDefinitions{
    WorkloadDefinition{"echo", &newChecker<EchoChecker>},
    WorkloadDefinition{"unique-ids", &newChecker<UniqueIdChecker>},
    WorkloadDefinition{"broadcast", &makeBroadcastChecker, true},
    WorkloadDefinition{"g-set", &makeSetChecker, true},
    WorkloadDefinition{"g-counter", &newChecker<CounterChecker>, true},
    WorkloadDefinition{"pn-counter", &newChecker<CounterChecker>, true},
    WorkloadDefinition{linearizableWorkload, &newChecker<KvStoreChecker>},
    WorkloadDefinition{"kafka", &makeKafkaChecker},
    WorkloadDefinition{"txn-rw-register", &makeRwRegisterChecker},
    WorkloadDefinition{"txn-list-append", &makeListAppendChecker},
};

} // namespace

std::optional<StableLatencies> quantilesOf(std::vector<std::int64_t> milliseconds)
{
    if (milliseconds.empty()) {
        return std::nullopt;
    }
    std::ranges::sort(milliseconds);
    const auto at = [&](std::size_t percent) {
        return milliseconds[std::min(milliseconds.size() - 1, milliseconds.size() * percent / 100)];
    };
    return StableLatencies{at(0), at(50), at(95), at(99), at(100)};
}

InvariantCard WorkloadChecker::formCard()
{
    return {std::string(formRule),
            "Responses have the type and the fields that the workload specifies.",
            {}};
}

void WorkloadChecker::addViolation(std::string_view rule, EventId event, std::string text)
{
    if (m_violations.size() < m_maxViolations) {
        m_violations.push_back(Verdict::violated(std::move(text), event).forRule(rule));
    }
}

void WorkloadChecker::reportMalformed(const WorkloadOperation& operation, std::string_view expected)
{
    addViolation(formRule, operation.reply,
                 fmt::format("{} answered {}; expected {}", nameOf(operation.node),
                             quoteLine(jsonText(operation.responseBody)), expected));
}

Result<const WorkloadDefinition*> findWorkloadDefinition(std::string_view name)
{
    std::vector<std::string_view> names;
    for (const auto& each : workloadDefinitions) {
        if (each.name == name) {
            return &each;
        }
        names.push_back(each.name);
    }
    return fail(fmt::format("unknown workload {}: expected one of {}", truncatedText(name),
                            fmt::join(names, ", ")));
}

std::optional<std::int64_t> lostValueIn(std::string_view violation)
{
    return trace::parsedNumber<std::int64_t>(violation.substr(0, violation.find(' ')));
}

} // namespace lightcone::analysis::checkers
