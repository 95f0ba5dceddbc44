#include "engine/explain/incidents/cost_table.h"

#include <algorithm>

namespace lightcone::explain::incidents {

namespace {

using SeedRows = std::vector<Impact>;

/// How much worse a row is than the one without any suspect.
std::int64_t excessOf(const SeedRows& rows, std::size_t row, ImpactMetric column)
{
    const auto difference = rows[row].valueOf(column) - rows.back().valueOf(column);
    return column == ImpactMetric::Successes ? -difference : difference;
}

/// The suspects without which less than a quarter of the excess is left. Nothing without an excess.
std::optional<std::vector<std::size_t>> neededIn(const SeedRows& rows, const CostTable& table,
                                                 ImpactMetric column)
{
    const auto whole = excessOf(rows, 0, column);
    if (whole <= 0) {
        return std::nullopt;
    }
    std::vector<std::size_t> needed;
    for (std::size_t row = 1; row < rows.size(); ++row) {
        if (table.rows[row].size() == 1 && 4 * excessOf(rows, row, column) < whole) {
            needed.push_back(table.rows[row].front());
        }
    }
    return needed;
}

/// Chance makes a figure better as often as worse, and also brings harm without any suspect.
bool isBeyondChance(const CostTable& table, ImpactMetric column)
{
    const auto others = std::span(table.seeds).subspan(1);
    const auto noWorse = std::ranges::count_if(
        others, [&](const SeedRows& rows) { return excessOf(rows, 0, column) <= 0; });
    const auto isFree = [&](const SeedRows& rows) { return rows.back().valueOf(column) == 0; };
    return noWorse <= (others.size() == otherSeeds ? 1 : 0)
        || (column != ImpactMetric::Successes && std::ranges::all_of(table.seeds, isFree));
}

} // namespace

std::vector<ImpactMetric> columnsOf(const Incident& incident, const CostTable& table)
{
    std::vector<ImpactMetric> columns;
    for (const auto column : allImpactMetrics) {
        const auto hasSome = [&](const Impact& row) { return row.valueOf(column) > 0; };
        if (column == ImpactMetric::Successes ? columns.empty() || incident.hasClosedLoad
                                              : std::ranges::any_of(table.seeds.front(), hasSome)) {
            columns.push_back(column);
        }
    }
    return columns;
}

CostConclusion conclusionOf(const Incident& incident, const CostTable& table)
{
    const auto& own = table.seeds.front();
    const auto others = std::span(table.seeds).subspan(1);
    const auto showsHarm = [&](const SeedRows& rows, ImpactMetric column) {
        // Under an open load, each missing success is an error or a wait.
        return excessOf(rows, 0, column) > 0
            && (column != ImpactMetric::Successes || incident.hasClosedLoad);
    };
    std::vector<ImpactMetric> harmed;
    std::ranges::copy_if(allImpactMetrics, std::back_inserter(harmed),
                         [&](ImpactMetric each) { return showsHarm(own, each); });
    if (harmed.empty()) {
        const auto agreeing = std::ranges::count_if(others, [&](const SeedRows& rows) {
            return std::ranges::none_of(allImpactMetrics,
                                        [&](ImpactMetric each) { return showsHarm(rows, each); });
        });
        return {.agreeing = static_cast<std::size_t>(agreeing)};
    }
    CostConclusion conclusion{CostConclusion::Kind::Chance, harmed.front()};
    std::erase_if(harmed, [&](ImpactMetric each) { return !isBeyondChance(table, each); });
    if (harmed.empty()) {
        const auto agreeing = std::ranges::count_if(
            others, [&](const SeedRows& rows) { return showsHarm(rows, conclusion.column); });
        conclusion.agreeing = static_cast<std::size_t>(agreeing);
        return conclusion;
    }
    // The headline chooses between outage and errors, unless only the other one needs a suspect.
    if (harmed.size() > 1 && harmed[0] == ImpactMetric::Outage
        && harmed[1] == ImpactMetric::Errors) {
        const auto needsSome = [&](ImpactMetric each) {
            return !neededIn(own, table, each)->empty();
        };
        if (needsSome(harmed[0]) != needsSome(harmed[1]) ? needsSome(harmed[1])
                                                         : !incident.isOutageDominant) {
            std::swap(harmed[0], harmed[1]);
        }
    }
    const auto column = conclusion.column = harmed.front();
    const auto needed = neededIn(own, table, column);
    conclusion.needed = needed.value_or(std::vector<std::size_t>());
    conclusion.kind = incident.suspects.size() > maxSuspectRows ? CostConclusion::Kind::Together
        : conclusion.needed.empty()                             ? CostConclusion::Kind::NoneNeeded
                                                                : CostConclusion::Kind::Needed;
    conclusion.coversAllImpact = column != ImpactMetric::Successes
        && 4 * own.back().valueOf(column) < own.front().valueOf(column)
        && std::ranges::all_of(harmed, [&](ImpactMetric each) {
                                     return neededIn(own, table, each) == needed;
                                 });
    conclusion.agreeing = static_cast<std::size_t>(std::ranges::count_if(
        others, [&](const SeedRows& rows) { return neededIn(rows, table, column) == needed; }));
    return conclusion;
}

} // namespace lightcone::explain::incidents
