#include "engine/analysis/metrics/comparison.h"

#include <algorithm>

namespace lightcone::analysis::metrics {

namespace {

bool isOfStates(Measure measure)
{
    return measure == Measure::Standing || measure == Measure::Highest;
}

/// Returns a run's measurements for a comparison. A type of failure that occurs only in the other
/// run is listed with a count of zero.
std::vector<Measurement> readingsBeside(RunTotals totals, const RunTotals& other)
{
    for (const auto& failure : other.failures) {
        totals.failures.try_emplace(failure.first);
    }
    auto rows = measurementsOf(totals);
    std::erase_if(rows, [&](const Measurement& row) {
        return (row.measure == Measure::Succeeded && totals.failures.empty())
            || (row.measure == Measure::StaleReads && totals.staleReads + other.staleReads == 0);
    });
    return rows;
}

} // namespace

std::vector<ComparedRow> compareTotals(const RunTotals& left, const RunTotals& right)
{
    std::vector<ComparedRow> rows;
    auto mine = readingsBeside(left, right);
    const auto others = readingsBeside(right, left);
    const auto same = [](const Measurement& a) {
        return [&a](const Measurement& b) {
            return a.measure == b.measure && a.qualifier == b.qualifier;
        };
    };
    for (auto& reading : mine) {
        const auto found = std::ranges::find_if(others, same(reading));
        auto other = found == others.end() ? std::nullopt : found->value;
        rows.push_back({std::move(reading), other});
    }
    // Add the measures that only the right run has. Its message types go after those of the left
    // run, and its state metrics go to the end.
    for (const auto& other : others) {
        const auto known = [&](const ComparedRow& row) { return same(other)(row.left); };
        if (std::ranges::any_of(rows, known)) {
            continue;
        }
        auto reading = other;
        reading.value.reset();
        const auto after = isOfStates(other.measure)
            ? rows.end()
            : std::ranges::find(rows, Measure::MessagesPerOperation,
                                [](const auto& row) { return row.left.measure; });
        rows.insert(after, ComparedRow{std::move(reading), other.value});
    }
    // Leave out lists that were always empty and levels that were always zero.
    std::erase_if(rows, [](const ComparedRow& row) {
        return isOfStates(row.left.measure) && row.left.value.value_or(0) == 0
            && row.right.value_or(0) == 0;
    });
    return rows;
}

} // namespace lightcone::analysis::metrics
