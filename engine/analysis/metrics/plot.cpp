#include "engine/analysis/metrics/plot.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <optional>

namespace lightcone::analysis::metrics {

namespace {

constexpr double nothing = std::numeric_limits<double>::quiet_NaN();

/// The maximum number of message types that get their own line in a chart.
constexpr std::size_t maxPlottedKinds = 8;

std::int64_t countOf(Instant at)
{
    return at.time_since_epoch().count();
}

/// Returns the bucket that contains the time, or nullopt if the time is outside all buckets.
std::optional<std::size_t> bucketOf(const TimeBuckets& cut, Instant at)
{
    const auto bucket = (countOf(at) >> cut.log2Width) - cut.first;
    return bucket >= 0 && bucket < static_cast<std::int64_t>(cut.count)
        ? std::optional(static_cast<std::size_t>(bucket))
        : std::nullopt;
}

TimeWindow windowOf(const TimeBuckets& cut)
{
    return {cut.begin(0), cut.begin(cut.count)};
}

/// Returns how many seconds of each bucket the run has covered so far. A bucket that is less than a
/// quarter covered gets zero.
std::vector<double> secondsOf(const MetricsCollector& meter, const TimeBuckets& cut)
{
    const auto begin = meter.size() ? (*meter.trace())[EventId(1)].at : Instant{};
    std::vector<double> seconds(cut.count, 0);
    for (std::size_t i = 0; i < cut.count; ++i) {
        const auto from = std::max(begin, cut.begin(i));
        const auto to = std::min(meter.now(), cut.begin(i + 1));
        const auto covered = to > from ? to - from : Duration::zero();
        seconds[i] =
            4 * covered >= cut.width() ? std::chrono::duration<double>(covered).count() : 0;
    }
    return seconds;
}

std::vector<double> perSecond(std::vector<double> counts, const std::vector<double>& seconds)
{
    for (std::size_t i = 0; i < counts.size(); ++i) {
        counts[i] = seconds[i] > 0 ? counts[i] / seconds[i] : nothing;
    }
    return counts;
}

/// Sums the traffic counter's narrow buckets into the wider buckets of `cut`.
std::vector<double> gathered(const BucketCounts& counts, const TrafficCounter& traffic,
                             const TimeBuckets& cut)
{
    std::vector<double> sums(cut.count, 0);
    const auto shift = cut.log2Width - traffic.log2Width();
    for (std::size_t i = 0; i < cut.count; ++i) {
        const auto from =
            ((cut.first + static_cast<std::int64_t>(i)) << shift) - traffic.firstBucket();
        const auto to = from + (std::int64_t{1} << shift);
        const auto end = std::min(to, static_cast<std::int64_t>(counts.byBucket.size()));
        for (auto bucket = std::max<std::int64_t>(from, 0); bucket < end; ++bucket) {
            sums[i] += static_cast<double>(counts.byBucket[static_cast<std::size_t>(bucket)]);
        }
    }
    return sums;
}

/// Provides traffic counts whose buckets are no wider than those of `cut`. Uses the run's counts if
/// they are fine enough, and otherwise recounts the events in the time window.
class FineTraffic
{
public:
    FineTraffic(const MetricsCollector& meter, const TimeBuckets& cut)
        : m_traffic(&meter.traffic())
    {
        if (m_traffic->log2Width() <= cut.log2Width) {
            return;
        }
        const auto window = windowOf(cut);
        m_own.emplace(window.from, cut.log2Width);
        const auto& trace = *meter.trace();
        const auto before = eventAt(trace, window.from - Duration(1));
        const auto last = std::min(eventAt(trace, window.to - Duration(1)), meter.size());
        trace::forEach(trace, EventId(before.value + 1), last,
                       [&](EventId, const trace::Event& event) { m_own->add(event); });
        m_traffic = &*m_own;
    }

    [[nodiscard]] const TrafficCounter& get() const { return *m_traffic; }

private:
    std::optional<TrafficCounter> m_own;
    const TrafficCounter* m_traffic;
};

double quantileOf(std::vector<std::int64_t>& values, double share)
{
    const auto rank = std::ceil(share * static_cast<double>(values.size()));
    const auto index = static_cast<std::ptrdiff_t>(std::max(rank, 1.0)) - 1;
    std::nth_element(values.begin(), values.begin() + index, values.end());
    return static_cast<double>(values[static_cast<std::size_t>(index)]);
}

std::vector<PlotSeries> latencies(const MetricsCollector& meter, const TimeBuckets& cut)
{
    struct Quantile
    {
        const char* name;
        double share;
    };
    static constexpr std::array<Quantile, 5> quantiles{
        {{"p50", 0.5}, {"p90", 0.9}, {"p99", 0.99}, {"p99.9", 0.999}, {"most", 1}}};
    std::vector<PlotSeries> lines;
    for (const auto& each : quantiles) {
        lines.push_back({each.name, std::vector<double>(cut.count, nothing)});
    }
    std::vector<std::int64_t> values;
    std::optional<std::size_t> bucket;
    const auto close = [&] {
        for (std::size_t i = 0; bucket && !values.empty() && i < quantiles.size(); ++i) {
            lines[i].values[*bucket] = quantileOf(values, quantiles[i].share);
        }
        values.clear();
    };
    const auto window = windowOf(cut);
    for (const auto& request : meter.model().endedIn(window.from, window.to)) {
        const auto here = bucketOf(cut, request.ended);
        if (here != bucket) {
            close();
            bucket = here;
        }
        if (request.isDone()) {
            values.push_back(request.latency().count());
        }
    }
    close();
    return lines;
}

std::vector<PlotSeries> throughput(const MetricsCollector& meter, const TimeBuckets& cut)
{
    std::vector<PlotSeries> lines;
    const auto placeOf = [&](const std::string& name) {
        const auto place = static_cast<std::size_t>(
            std::ranges::find(lines, name, &PlotSeries::name) - lines.begin());
        if (place == lines.size()) {
            lines.push_back({name, std::vector<double>(cut.count, 0)});
        }
        return place;
    };
    const auto done = placeOf("done");
    const auto refused = placeOf("refused");
    const auto unknown = placeOf("unknown");
    const auto& rows = meter.trace()->about().card.pictures.failures;
    const auto succeeded = rows.empty() ? done : placeOf(succeededRequests);
    std::vector<std::size_t> failed;
    for (const auto& row : rows) {
        failed.push_back(placeOf(row.words));
    }
    for (const auto& request : meter.model().endedIn(cut.begin(0), cut.begin(cut.count))) {
        const auto bucket = bucketOf(cut, request.ended);
        if (!bucket) {
            continue;
        }
        ++lines[request.isDone()            ? done
                    : request.hasResponse() ? refused
                                            : unknown]
              .values[*bucket];
        if (request.isDone() && !rows.empty()) {
            const bool hasFailed = request.outcome == requests::Outcome::Failed;
            ++lines[hasFailed ? failed[request.failure] : succeeded].values[*bucket];
        }
    }
    const auto seconds = secondsOf(meter, cut);
    for (auto& line : lines) {
        line.values = perSecond(std::move(line.values), seconds);
    }
    return lines;
}

std::vector<PlotSeries> waiting(const MetricsCollector& meter, const TimeBuckets& cut)
{
    const auto& model = meter.model();
    PlotSeries open{runningOperations, std::vector<double>(cut.count, nothing)};
    PlotSeries inLine{queuedOperations, std::vector<double>(cut.count, nothing)};
    for (std::size_t i = 0; i < cut.count; ++i) {
        const auto end = cut.begin(i + 1);
        if (cut.begin(i) > meter.now()) {
            break;
        }
        const auto expected =
            std::ranges::upper_bound(model.submitted(), eventAt(model.trace(), end - Duration(1)))
            - model.submitted().begin();
        const auto begun = std::ssize(model.begun()) - std::ssize(model.begunSince(end));
        const auto ended = std::ssize(model.endedIn(Instant::min(), end));
        open.values[i] = static_cast<double>(expected - ended);
        inLine.values[i] = static_cast<double>(expected - begun);
    }
    return {std::move(open), std::move(inLine)};
}

std::vector<PlotSeries> byKind(const MetricsCollector& meter, const TimeBuckets& cut,
                               BucketCounts MessageTypeTraffic::* which)
{
    const FineTraffic narrow(meter, cut);
    const auto& traffic = narrow.get();
    std::vector<std::pair<double, PlotSeries>> lines;
    const auto seconds = secondsOf(meter, cut);
    for (const auto& kind : traffic.kinds()) {
        auto counts = gathered(kind.*which, traffic, cut);
        double sum = 0;
        for (const auto each : counts) {
            sum += each;
        }
        if (sum > 0) {
            lines.emplace_back(sum, PlotSeries{kind.name, std::move(counts)});
        }
    }
    std::ranges::stable_sort(lines, [](const auto& a, const auto& b) { return a.first > b.first; });
    std::vector<PlotSeries> result;
    PlotSeries others{otherKinds, std::vector<double>(cut.count, 0)};
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (i < maxPlottedKinds) {
            result.push_back(std::move(lines[i].second));
            continue;
        }
        for (std::size_t bucket = 0; bucket < cut.count; ++bucket) {
            others.values[bucket] += lines[i].second.values[bucket];
        }
    }
    if (lines.size() > maxPlottedKinds) {
        result.push_back(std::move(others));
    }
    for (auto& line : result) {
        line.values = perSecond(std::move(line.values), seconds);
    }
    return result;
}

/// Returns one series per member. A member without any activity gets a series of zeros.
template <class Sum>
std::vector<PlotSeries> byNode(const MetricsCollector& meter, const TimeBuckets& cut, Sum sum)
{
    const FineTraffic narrow(meter, cut);
    const auto& traffic = narrow.get();
    const auto seconds = secondsOf(meter, cut);
    std::vector<PlotSeries> lines;
    for (const auto& member : meter.trace()->about().members) {
        const auto found = std::ranges::find(traffic.nodes(), member.id, &NodeWork::node);
        auto counts = found == traffic.nodes().end() ? std::vector<double>(cut.count, 0)
                                                     : sum(*found, traffic);
        lines.push_back({member.name, perSecond(std::move(counts), seconds)});
    }
    return lines;
}

std::vector<PlotSeries> byNode(const MetricsCollector& meter, const TimeBuckets& cut,
                               BucketCounts NodeWork::* which)
{
    return byNode(meter, cut, [&](const NodeWork& work, const TrafficCounter& traffic) {
        return gathered(work.*which, traffic, cut);
    });
}

} // namespace

TimeBuckets TimeBuckets::covering(const TimeWindow& window, std::size_t maximum)
{
    const auto from = countOf(window.from);
    const auto to = std::max(countOf(window.to), from + 1);
    TimeBuckets cut;
    const auto buckets = [&] { return ((to - 1) >> cut.log2Width) - (from >> cut.log2Width) + 1; };
    while (buckets() > static_cast<std::int64_t>(std::max<std::size_t>(maximum, 1))
           && cut.log2Width < 62) {
        ++cut.log2Width;
    }
    cut.first = from >> cut.log2Width;
    cut.count = static_cast<std::size_t>(buckets());
    return cut;
}

Instant TimeBuckets::begin(std::size_t bucket) const
{
    return Instant(Duration((first + static_cast<std::int64_t>(bucket)) << log2Width));
}

Instant TimeBuckets::middle(std::size_t bucket) const
{
    return begin(bucket) + width() / 2;
}

Plot plotOf(const MetricsCollector& meter, Chart chart, const TimeBuckets& cut)
{
    switch (chart) {
    case Chart::Latency:
        return {chart, cut, latencies(meter, cut)};
    case Chart::Throughput:
        return {chart, cut, throughput(meter, cut)};
    case Chart::Waiting:
        return {chart, cut, waiting(meter, cut)};
    case Chart::Messages:
        return {chart, cut, byKind(meter, cut, &MessageTypeTraffic::sent)};
    case Chart::Bytes:
        return {chart, cut, byKind(meter, cut, &MessageTypeTraffic::bytes)};
    case Chart::Work:
        return {chart, cut, byNode(meter, cut, &NodeWork::steps)};
    case Chart::Writes:
        return {chart, cut, byNode(meter, cut, &NodeWork::forced)};
    case Chart::Load:
        break;
    }
    const auto taken = [&](const NodeWork& work, const TrafficCounter& traffic) {
        auto sums = gathered(work.messages, traffic, cut);
        const auto requests = gathered(work.requests, traffic, cut);
        for (std::size_t i = 0; i < sums.size(); ++i) {
            sums[i] += requests[i];
        }
        return sums;
    };
    return {chart, cut, byNode(meter, cut, taken)};
}

Histogram latencyIn(const MetricsCollector& meter, const TimeWindow& window)
{
    Histogram latency;
    for (const auto& request : meter.model().endedIn(window.from, window.to)) {
        if (request.isDone()) {
            latency.record(request.latency());
        }
    }
    return latency;
}

std::vector<NodeWorkShare> workSharesIn(const MetricsCollector& meter, const TimeWindow& window)
{
    // 1024 buckets are more precise than a bar can show, and cost no more than a chart.
    const auto cut = TimeBuckets::covering(window, 1024);
    const FineTraffic narrow(meter, cut);
    const auto& traffic = narrow.get();
    const auto sum = [&](const BucketCounts& counts) {
        double all = 0;
        for (const auto each : gathered(counts, traffic, cut)) {
            all += each;
        }
        return static_cast<std::uint64_t>(all);
    };
    std::map<NodeId, std::uint64_t> answered;
    for (const auto& request : meter.model().endedIn(window.from, window.to)) {
        answered[request.responder] += request.isDone() ? 1 : 0;
    }
    std::vector<NodeWorkShare> shares;
    for (const auto& member : meter.trace()->about().members) {
        NodeWorkShare share{member.id};
        const auto found = std::ranges::find(traffic.nodes(), member.id, &NodeWork::node);
        if (found != traffic.nodes().end()) {
            share.received = sum(found->messages) + sum(found->requests);
            share.steps = sum(found->steps);
        }
        share.answered = answered[member.id];
        shares.push_back(share);
    }
    return shares;
}

} // namespace lightcone::analysis::metrics
