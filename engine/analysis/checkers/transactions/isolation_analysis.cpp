#include "engine/analysis/checkers/transactions/isolation_analysis.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::analysis::checkers {

namespace {

std::string sentenceOf(const IsolationAnalysis& analysis, const DependencyEdge& edge,
                       const std::string& from, const std::string& to)
{
    const bool lists = analysis.history.objects() == ObjectKind::Lists;
    const auto key = analysis.keyText(edge.earlier);
    const auto earlier = analysis.valueText(edge.earlier);
    const auto later = analysis.valueText(edge.later);
    switch (edge.why) {
    case Dependency::WriteWrite:
        if (lists && analysis.unread[edge.later]) {
            return fmt::format(
                "{} appended {} to key {}, and a read has it without {}, which {} appended", from,
                earlier, key, later, to);
        }
        return lists ? fmt::format("{} appended {} to key {}, and {} appended {} after it", from,
                                   earlier, key, to, later)
                     : fmt::format("{} wrote {} to key {}, and {} replaced it with {}", from,
                                   earlier, key, to, later);
    case Dependency::WriteRead:
        return fmt::format("{}, and {} read it", analysis.describeWrite(from, edge.earlier), to);
    case Dependency::ReadWrite:
        return lists
            ? fmt::format("{} read key {} without {}, which {} appended", from, key, later, to)
            : fmt::format("{} read {} from key {}, and missed {}, which {} wrote", from, earlier,
                          key, later, to);
    case Dependency::Process:
        return fmt::format("{} ended before its process began {}", from, to);
    default:
        return fmt::format("{} ended before {} began", from, to);
    }
}

void reportCycle(IsolationAnalysis& analysis, const Cycle& cycle)
{
    std::vector<std::uint32_t> involved;
    std::vector<AnomalyStep> steps;
    for (const auto& edge : cycle.edges) {
        const auto from = involved.size();
        const auto to = (from + 1) % cycle.edges.size();
        involved.push_back(edge.from);
        steps.push_back(
            {from, to,
             sentenceOf(analysis, edge, fmt::format("T{}", from + 1), fmt::format("T{}", to + 1))});
    }
    analysis.report(cycle.name,
                    fmt::format("each of {} transactions must come before the next, in a circle",
                                involved.size()),
                    involved, std::move(steps));
}

/// Records how many dependencies each rule examined, and returns the number of data dependencies
/// (ww, wr, rw). Process order and real-time order can form a cycle only together with data
/// dependencies.
std::uint64_t countDependencies(IsolationAnalysis& analysis)
{
    using enum Dependency;
    const auto& graph = analysis.graph;
    auto& examined = analysis.findings.examined;
    examined["G0"] = graph.count(WriteWrite);
    examined["G1c"] = graph.count(WriteRead);
    examined["G-single"] = examined["G-nonadjacent"] = examined["G2"] = graph.count(ReadWrite);
    const auto data = graph.count(WriteWrite) + graph.count(WriteRead) + graph.count(ReadWrite);
    examined[processSuffix] = data > 0 ? graph.count(Process) : 0;
    examined[realTimeSuffix] = data > 0 ? graph.count(RealTime) : 0;
    return data;
}

/// Removes from `examined` the anomalies that a reported cycle may hide. After finding a cycle, the
/// search skips the less severe forms that this cycle covers.
void forgetHiddenCycles(AnomalyReport& findings)
{
    const auto found = [&](std::string_view name) { return findings.counts.contains(name); };
    findings.examined.erase(processSuffix);
    findings.examined.erase(realTimeSuffix);
    if (found("G0")) {
        findings.examined.erase("G1c");
    }
    if (found("G-single") || found("G-nonadjacent") || found("G2")) {
        for (const auto* name : {"G-single", "G-nonadjacent", "G2"}) {
            findings.examined.erase(name);
        }
    }
}

void findHoldingModels(IsolationAnalysis& analysis)
{
    using enum Isolation;
    auto& findings = analysis.findings;
    findings.holding = withoutImplying(StrictSerializable, analysis.violated);
    // A fractured read is a G-single cycle. So if a stronger model that forbids G-single holds,
    // there is no need to search for fractured reads.
    if (!implies(findings.holding, ReadAtomic)
        || implies(findings.holding, SnapshotIsolation | RepeatableRead)) {
        return;
    }
    if (auto doubt = doubtAboutAtomicReads(analysis)) {
        findings.holding = withoutImplying(findings.holding, ReadAtomic);
        if (implies(analysis.isolation, ReadAtomic) && findings.anomalies.empty()) {
            findings.remarks.push_back(std::move(*doubt));
        }
    }
}

} // namespace

IsolationAnalysis::IsolationAnalysis(const TransactionHistory& transactions, Isolation expected)
    : history(transactions)
    , isolation(expected)
    , graph(transactions.size())
{
}

bool IsolationAnalysis::countAnomaly(std::string_view name)
{
    const auto from = kindOf(transactionAnomalies(), name).from;
    violated = violated | from;
    return implies(isolation, from) && findings.count(name);
}

void IsolationAnalysis::report(std::string_view name, std::string text,
                               const std::vector<std::uint32_t>& involved,
                               std::vector<AnomalyStep> steps)
{
    Anomaly anomaly{std::string(name), std::move(text), {}, std::move(steps)};
    for (const auto each : involved) {
        anomaly.witnesses.push_back(
            {each, fmt::format("T{}", anomaly.witnesses.size() + 1), history.describe(each)});
    }
    findings.anomalies.push_back(std::move(anomaly));
}

bool IsolationAnalysis::endedAs(std::uint32_t transaction, history::OperationStatus ending) const
{
    return transaction != TransactionHistory::nobody
        && history.intervals()[transaction].ending == ending;
}

std::string IsolationAnalysis::keyText(std::uint32_t version) const
{
    return truncatedText(history.keys()[history.versions()[version].key].text);
}

std::string IsolationAnalysis::valueText(std::uint32_t version) const
{
    const auto& text = history.versions()[version].text;
    return text.empty() ? "nil" : truncatedText(text);
}

std::string IsolationAnalysis::describeWrite(std::string_view who, std::uint32_t version) const
{
    return fmt::format("{} {} {} to key {}", who,
                       history.objects() == ObjectKind::Lists ? "appended" : "wrote",
                       valueText(version), keyText(version));
}

std::string IsolationAnalysis::describeRead(std::string_view who,
                                            const TransactionHistory::Access& access) const
{
    return fmt::format("{} read {} from key {}", who, history.textOf(history.valuesOf(access)),
                       keyText(access.version));
}

AnomalyReport checkIsolation(const TransactionHistory& history, Isolation isolation)
{
    IsolationAnalysis analysis(history, isolation);
    examineReads(analysis);
    if (history.objects() == ObjectKind::Lists) {
        orderLists(analysis);
    } else {
        orderRegisters(analysis);
    }
    auto& graph = analysis.graph;
    auto& findings = analysis.findings;
    graph.addRealTime(history.intervals());
    graph.addProcessOrder(history.intervals());
    const bool depends = countDependencies(analysis) > 0;
    const bool ordered = (implies(isolation, Isolation::StrongReadUncommitted)
                          && graph.count(Dependency::RealTime) > 0)
        || (implies(isolation, Isolation::StrongSessionReadUncommitted)
            && graph.count(Dependency::Process) > 0);
    if (!depends && !ordered && findings.anomalies.empty()) {
        findings.undecided = "no transaction depends on another one";
    }
    const auto withoutCycle = std::ssize(findings.anomalies);
    const auto cycles = std::move(graph).findCycles(isolation);
    analysis.violated = analysis.violated | cycles.violated;
    for (const auto& cycle : cycles.forbidden) {
        if (findings.count(cycle.name)) {
            reportCycle(analysis, cycle);
        }
    }
    if (!cycles.forbidden.empty()) {
        forgetHiddenCycles(findings);
    }
    if (depends) {
        findHoldingModels(analysis);
    }
    // List the anomalies without a cycle first, because they are easier to understand.
    const auto simplicity = [](const Anomaly& anomaly) {
        return std::pair(anomaly.witnesses.size(), &kindOf(transactionAnomalies(), anomaly.name));
    };
    const auto firstCycle = findings.anomalies.begin() + withoutCycle;
    std::ranges::stable_sort(findings.anomalies.begin(), firstCycle, {}, simplicity);
    std::ranges::stable_sort(firstCycle, findings.anomalies.end(), {}, simplicity);
    return std::move(analysis.findings);
}

} // namespace lightcone::analysis::checkers
