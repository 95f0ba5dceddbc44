#include "engine/anomalies/inquiry.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::anomalies {

namespace {

std::string sentenceOf(const Inquiry& inquiry, const Edge& edge, const std::string& from,
                       const std::string& to)
{
    const bool lists = inquiry.history.objects() == Objects::Lists;
    const auto key = inquiry.key(edge.earlier);
    const auto earlier = inquiry.value(edge.earlier);
    const auto later = inquiry.value(edge.later);
    switch (edge.why) {
    case Dependency::WriteWrite:
        return lists ? fmt::format("{} appended {} to key {}, and {} appended {} after it", from,
                                   earlier, key, to, later)
                     : fmt::format("{} wrote {} to key {}, and {} replaced it with {}", from,
                                   earlier, key, to, later);
    case Dependency::WriteRead:
        return fmt::format("{}, and {} read it", inquiry.wrote(from, edge.earlier), to);
    case Dependency::ReadWrite:
        return lists
            ? fmt::format("{} read key {} without {}, which {} appended", from, key, later, to)
            : fmt::format("{} read {} from key {}, before {} wrote {} to it", from, earlier, key,
                          to, later);
    default:
        return fmt::format("{} ended before {} began", from, to);
    }
}

void reportCycle(Inquiry& inquiry, const Cycle& cycle)
{
    std::vector<std::uint32_t> involved;
    std::vector<Step> steps;
    for (const auto& edge : cycle.edges) {
        const auto from = involved.size();
        const auto to = (from + 1) % cycle.edges.size();
        involved.push_back(edge.from);
        steps.push_back(
            {from, to,
             sentenceOf(inquiry, edge, fmt::format("T{}", from + 1), fmt::format("T{}", to + 1))});
    }
    inquiry.report(cycle.name,
                   fmt::format("each of {} transactions must come before the next, in a circle",
                               involved.size()),
                   involved, std::move(steps));
}

} // namespace

Inquiry::Inquiry(const Transactions& transactions, Isolation wanted)
    : history(transactions)
    , isolation(wanted)
    , graph(transactions.size())
{
}

bool Inquiry::counts(std::string_view name)
{
    return kindOf(transactionAnomalies(), name).from <= isolation && findings.count(name);
}

void Inquiry::report(std::string_view name, std::string text,
                     const std::vector<std::uint32_t>& involved, std::vector<Step> steps)
{
    Anomaly anomaly{std::string(name), std::move(text), {}, std::move(steps)};
    for (const auto each : involved) {
        anomaly.witnesses.push_back(
            {each, fmt::format("T{}", anomaly.witnesses.size() + 1), history.describe(each)});
    }
    findings.anomalies.push_back(std::move(anomaly));
}

bool Inquiry::ended(std::uint32_t transaction, checking::Ending ending) const
{
    return transaction != Transactions::nobody && history.courses()[transaction].ending == ending;
}

std::string Inquiry::key(std::uint32_t version) const
{
    return briefly(history.keys()[history.versions()[version].key].text);
}

std::string Inquiry::value(std::uint32_t version) const
{
    const auto& text = history.versions()[version].text;
    return text.empty() ? "nil" : briefly(text);
}

std::string Inquiry::wrote(std::string_view who, std::uint32_t version) const
{
    return fmt::format("{} {} {} to key {}", who,
                       history.objects() == Objects::Lists ? "appended" : "wrote", value(version),
                       key(version));
}

std::string Inquiry::read(std::string_view who, const Transactions::Access& access) const
{
    return fmt::format("{} read {} from key {}", who, history.textOf(history.valuesOf(access)),
                       key(access.version));
}

Findings judge(const Transactions& history, Isolation isolation)
{
    Inquiry inquiry(history, isolation);
    examineReads(inquiry);
    if (history.objects() == Objects::Lists) {
        orderLists(inquiry);
    } else {
        orderRegisters(inquiry);
    }
    if (isolation == Isolation::StrictSerializable) {
        inquiry.graph.addRealTime(history.courses());
    }
    if (inquiry.graph.empty() && inquiry.findings.anomalies.empty()) {
        inquiry.findings.undecided = "no transaction depends on another one";
    }
    for (const auto& cycle : std::move(inquiry.graph).cycles(isolation)) {
        if (inquiry.counts(cycle.name)) {
            reportCycle(inquiry, cycle);
        }
    }
    std::ranges::stable_sort(inquiry.findings.anomalies, {}, [](const Anomaly& anomaly) {
        return &kindOf(transactionAnomalies(), anomaly.name);
    });
    return std::move(inquiry.findings);
}

} // namespace lightcone::anomalies
