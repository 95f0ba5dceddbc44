#include "engine/analysis/history/time_order.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <fmt/format.h>
#include <map>
#include <string_view>

namespace lightcone::analysis::history {

namespace {

constexpr double endlessTime = std::numeric_limits<double>::infinity();

/// The invocation or the completion of an operation. Each is one line of the file.
struct OperationEdge
{
    std::uint32_t operation = 0;
    bool begins = false;
    bool exists = false;
};

std::vector<OperationEdge> edgesByLine(const History& history)
{
    std::vector<OperationEdge> edges(history.positionCount());
    std::uint32_t index = 0;
    for (const auto& operation : history.operations()) {
        edges[operation.invoked] = {index, true, true};
        if (operation.closed != Operation::never) {
            edges[operation.closed] = {index, false, true};
        }
        ++index;
    }
    std::erase_if(edges, [](const OperationEdge& edge) { return !edge.exists; });
    return edges;
}

/// The latest timestamp so far, and its operation. A missing timestamp (NaN) is ignored.
struct LatestTime
{
    double time = -endlessTime;
    const Operation* of = nullptr;

    void raise(double other, const Operation& operation)
    {
        if (other > time) {
            *this = {other, &operation};
        }
    }
};

/// Compares the line order with the timestamp order. Keeps the first disagreement of the most
/// severe kind.
class OrderComparison
{
public:
    void begin(const Operation& operation, FileTimestamps times)
    {
        auto& key = m_keys[operation.key.view()];
        if (times.began < key.ended.time) {
            found(Severity::OnlyByLines, *key.ended.of, operation);
        }
        key.began.raise(times.began, operation);
        m_before[operation.process] = key.beganAndEnded;
    }

    void end(const Operation& operation, FileTimestamps times)
    {
        auto& key = m_keys[operation.key.view()];
        if (const auto& before = m_before[operation.process]; times.ended < before.time) {
            found(Severity::Opposite, operation, *before.of);
        } else if (times.ended < key.began.time) {
            found(Severity::OnlyByTime, operation, *key.began.of);
        }
        key.ended.raise(times.ended, operation);
        key.beganAndEnded.raise(times.began, operation);
    }

    [[nodiscard]] const std::optional<OrderDisagreement>& gravest() const { return m_gravest; }

private:
    using Severity = OrderDisagreement::Kind;

    struct KeyTimes
    {
        LatestTime began;
        LatestTime ended;
        LatestTime beganAndEnded; ///< the latest invocation among the completed operations
    };

    /// Records a disagreement: `first` ends before `second` begins in one of the two orders, but
    /// not in the other.
    void found(Severity gravity, const Operation& first, const Operation& second)
    {
        if (m_gravest && gravity <= m_gravest->kind) {
            return;
        }
        const bool byLines = gravity == Severity::OnlyByLines;
        m_gravest = OrderDisagreement{
            gravity,
            fmt::format("timestamps and line order disagree: by {}, {} (line {}) ends before {} "
                        "(line {}) begins, but by {} {}",
                        byLines ? "line order" : ":time", describe(first), first.lineEnded,
                        &first == &second ? "it" : describe(second), second.line,
                        byLines ? ":time" : "line order",
                        gravity == Severity::Opposite ? "the order is reversed" : "it does not"),
            byLines ? second.line : first.lineEnded};
    }

    std::map<std::string_view, KeyTimes> m_keys;
    /// by process: `beganAndEnded` at its last invocation
    std::map<std::uint64_t, LatestTime> m_before;
    std::optional<OrderDisagreement> m_gravest;
};

/// Fills in missing timestamps, and raises timestamps that decrease within a process.
void completeTimes(const History& history, std::vector<FileTimestamps>& times)
{
    const auto& operations = history.operations();
    std::map<std::uint64_t, double> last;
    for (std::size_t i = 0; i < times.size(); ++i) {
        auto& time = last.try_emplace(operations[i].process, -endlessTime).first->second;
        times[i].began = time = std::fmax(time, times[i].began);
        if (!std::isnan(times[i].ended)) {
            times[i].ended = time = std::fmax(time, times[i].ended);
        }
    }
    std::map<std::uint64_t, double> next;
    for (auto i = times.size(); i-- > 0;) {
        auto& time = next.try_emplace(operations[i].process, endlessTime).first->second;
        times[i].ended = std::fmin(times[i].ended, time);
        time = times[i].began;
    }
}

} // namespace

std::optional<OrderDisagreement> disagreementOf(const History& history,
                                                const std::vector<FileTimestamps>& times)
{
    if (std::ranges::all_of(times, [](FileTimestamps each) { return std::isnan(each.ended); })) {
        return std::nullopt;
    }
    OrderComparison comparison;
    for (const auto edge : edgesByLine(history)) {
        const auto& operation = history.operations()[edge.operation];
        if (edge.begins && operation.ending != OperationStatus::Failed) {
            comparison.begin(operation, times[edge.operation]);
        } else if (operation.ending == OperationStatus::Ok) {
            comparison.end(operation, times[edge.operation]);
        }
    }
    return comparison.gravest();
}

History inTimeOrder(const History& history, std::vector<FileTimestamps> times)
{
    completeTimes(history, times);
    auto edges = edgesByLine(history);
    std::ranges::stable_sort(edges, {}, [&](OperationEdge edge) {
        return edge.begins ? times[edge.operation].began : times[edge.operation].ended;
    });
    History ordered;
    ordered.setKeyed(history.keyed());
    std::vector<std::size_t> places(times.size());
    for (const auto edge : edges) {
        const auto& operation = history.operations()[edge.operation];
        if (edge.begins) {
            places[edge.operation] = ordered.invoke(operation);
            ordered.nameProcess(operation.process, history.nameOf(operation.process));
        } else {
            ordered.end(places[edge.operation], operation.ending, operation.until, operation.value);
        }
    }
    for (const auto& mark : history.nemesisEvents()) {
        ordered.addNemesisEvent(mark.at, mark.text);
    }
    return ordered;
}

} // namespace lightcone::analysis::history
