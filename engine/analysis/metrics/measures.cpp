#include "engine/analysis/metrics/measures.h"

#include "engine/analysis/metrics/waits.h"

#include <cmath>
#include <limits>

namespace lightcone::analysis::metrics {
namespace {

using Figure = std::optional<double>;

constexpr double forever = std::numeric_limits<double>::infinity();

double nanosecondsIn(Duration time)
{
    return static_cast<double>(time.count());
}

Figure ratioOf(std::uint64_t sum, std::uint64_t times)
{
    return times > 0 ? Figure(static_cast<double>(sum) / static_cast<double>(times)) : std::nullopt;
}

template <auto Member>
Figure figureOf(const RunTotals& totals)
{
    return static_cast<double>(std::invoke(Member, totals));
}

template <auto Member>
Figure perAnswer(const RunTotals& totals)
{
    return ratioOf(totals.*Member, totals.done);
}

/// Returns a latency quantile of the completed requests.
template <int PerMille>
Figure latencyAt(const RunTotals& totals)
{
    return totals.latency.empty()
        ? std::nullopt
        : Figure(nanosecondsIn(totals.latency.quantile(PerMille / 1000.0)));
}

Histogram waitsOf(const RunTotals& totals)
{
    auto waits = totals.latency;
    waits.merge(totals.hanging);
    return waits;
}

template <int Percent>
Figure waitAt(const RunTotals& totals)
{
    return waitAtPercentile(totals, Percent);
}

Figure meanWait(const RunTotals& totals)
{
    const auto waits = waitsOf(totals);
    return totals.decided() > waits.count() ? Figure(forever)
        : waits.empty()                     ? std::nullopt
                                            : Figure(nanosecondsIn(waits.mean()));
}

Figure successRate(const RunTotals& totals)
{
    return totals.time > Duration::zero()
        ? Figure(static_cast<double>(totals.succeeded()) * 1e9 / nanosecondsIn(totals.time))
        : std::nullopt;
}

} // namespace

std::span<const MeasureDefinition> measureDefinitions()
{
    using enum Measure;
    using enum BetterDirection;
    static constexpr MeasureDefinition table[]{
        {Operations, "requests submitted", Unit::Count, Neither, figureOf<&RunTotals::submitted>},
        {Done, "completed requests", Unit::Count, More, figureOf<&RunTotals::done>},
        {Succeeded, "of these, succeeded", Unit::Count, More, figureOf<&RunTotals::succeeded>},
        {Failed, "of these, {failure}", Unit::Count, Less},
        {StaleReads, "stale reads", Unit::Count, Less, figureOf<&RunTotals::staleReads>},
        {Refused, "refused requests", Unit::Count, Less, figureOf<&RunTotals::refused>},
        {Unknown, "timed-out requests", Unit::Count, Less, figureOf<&RunTotals::unknown>},
        {Open, "pending at the end", Unit::Count, Less, figureOf<&RunTotals::open>},
        {Retries, "client retries", Unit::Count, Less, figureOf<&RunTotals::retries>},
        {Throughput, "responses per second", Unit::PerSecond, More,
         figureOf<&RunTotals::throughput>},
        {Errors, "error rate", Unit::Share, Less,
         [](const RunTotals& totals) { return ratioOf(totals.unsuccessful(), totals.ended()); }},
        {P50, "p50 latency (completed)", Unit::Time, Less, latencyAt<500>},
        {P90, "p90 latency (completed)", Unit::Time, Less, latencyAt<900>},
        {P99, "p99 latency (completed)", Unit::Time, Less, latencyAt<990>},
        {P999, "p99.9 latency (completed)", Unit::Time, Less, latencyAt<999>},
        {Most, "max latency (completed)", Unit::Time, Less, latencyAt<1000>},
        {RoundTrips, "round trips per request", Unit::Ratio, Less,
         [](const RunTotals& totals) {
             return totals.roundTrips > 0 ? Figure(totals.roundTrips) : std::nullopt;
         }},
        {Unavailable, "outage", Unit::Time, Less,
         [](const RunTotals& totals) { return Figure(nanosecondsIn(totals.outageTime)); }},
        {Messages, "messages sent", Unit::Count, Less, figureOf<&RunTotals::messages>},
        {MessagesOfKind, "{type} messages", Unit::Count, Neither},
        {MessagesPerOperation, "messages per request", Unit::Ratio, Less,
         perAnswer<&RunTotals::messages>},
        {Measure::Bytes, "bytes sent", Unit::Bytes, Less, figureOf<&RunTotals::bytes>},
        {BytesPerOperation, "bytes per request", Unit::Bytes, Less, perAnswer<&RunTotals::bytes>},
        {Dropped, "lost messages", Unit::Count, Neither, figureOf<&RunTotals::dropped>},
        {Forced, "forced writes", Unit::Count, Less, figureOf<&RunTotals::forcedWrites>},
        {ForcedPerOperation, "forced writes per request", Unit::Ratio, Less,
         perAnswer<&RunTotals::forcedWrites>},
        {Lazy, "lazy writes", Unit::Count, Neither, figureOf<&RunTotals::lazyWrites>},
        {Measure::Highest, "max {level}", Unit::Count, Less},
        {Standing, "time in {list}", Unit::Time, Less},
        {Unsuccessful, "failed requests", Unit::Count, Less, figureOf<&RunTotals::unsuccessful>},
        {SuccessRate, "successful requests per second", Unit::PerSecond, More, successRate},
        {FailedShare, "share of failed requests", Unit::Share, Less,
         [](const RunTotals& totals) {
             return ratioOf(totals.decided() - totals.succeeded(), totals.decided());
         }},
        {WaitP50, "p50 latency", Unit::Time, Less, waitAt<50>},
        {WaitP90, "p90 latency", Unit::Time, Less, waitAt<90>},
        {WaitP99, "p99 latency", Unit::Time, Less, waitAt<99>},
        {MeanWait, "mean latency", Unit::Time, Less, meanWait},
    };
    return table;
}

std::optional<double> waitAtPercentile(const RunTotals& totals, int percent)
{
    const auto waits = waitsOf(totals);
    const auto rank = std::ceil(static_cast<double>(totals.decided()) * percent / 100);
    const auto known = static_cast<double>(waits.count());
    return rank == 0   ? std::nullopt
        : rank > known ? Figure(forever)
                       : nanosecondsIn(waits.quantile((rank - 0.5) / known));
}

const MeasureDefinition& definitionOf(Measure measure)
{
    return measureDefinitions()[static_cast<std::size_t>(measure)];
}

std::string labelOf(std::string label, std::string_view of)
{
    const auto open = label.find('{');
    return open == std::string::npos ? label
                                     : label.replace(open, label.find('}', open) - open + 1, of);
}

std::vector<Measurement> measurementsOf(const RunTotals& totals)
{
    std::vector<Measurement> rows;
    for (const auto& row :
         measureDefinitions().first(static_cast<std::size_t>(Measure::Standing) + 1)) {
        const auto add = [&](const std::string& of, Figure value) {
            rows.push_back({row.measure, of, row.unit, row.better, value});
        };
        if (row.read != nullptr) {
            add({}, row.read(totals));
        } else if (row.measure == Measure::Failed) {
            for (const auto& [word, count] : totals.failures) {
                add(word, static_cast<double>(count));
            }
        } else if (row.measure == Measure::MessagesOfKind) {
            for (const auto& kind : totals.messageKinds) {
                add(kind.name, static_cast<double>(kind.sent.total));
            }
        } else if (row.measure == Measure::Highest) {
            for (const auto& level : totals.stateMetrics.levels) {
                add(level.path, level.peak);
                const bool isWhole = level.peak == std::floor(level.peak);
                rows.back().unit = level.isDuration ? Unit::Time
                    : isWhole                       ? Unit::Count
                                                    : Unit::Ratio;
            }
        } else {
            for (const auto& list : totals.stateMetrics.timesInLists) {
                add(list.path, nanosecondsIn(list.time));
            }
        }
    }
    return rows;
}

} // namespace lightcone::analysis::metrics
