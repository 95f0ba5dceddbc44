#pragma once

#include "engine/trace/losses.h"
#include "tests/engine/analysis/requests/trials.h"

/// A reference implementation that counts the metrics of a time range from the events, without the
/// product's code.
namespace lightcone::test {

/// Metrics, keyed by the names of outcomes and of the cost table's columns. The outage is in
/// nanoseconds.
using Figures = std::map<std::string, std::int64_t>;

/// Returns the metrics of [from, to] in a run that ends at `end`.
inline Figures figuresOf(const trace::Trace& trace, Instant from, Instant to, Duration slowAfter,
                         Instant end)
{
    Figures figures{{"unknown", 0},     {"refused", 0}, {"failed", 0},
                    {"succeeded", 0},   {"slow", 0},    {"waiting", 0},
                    {"stale reads", 0}, {"outage", 0},  {"lost writes", 0}};
    const auto all = askedIn(trace, end);
    for (const auto& asked : all) {
        const bool hasEnded = asked.end != Asked::never && asked.ended <= to;
        if (hasEnded && asked.ended >= from) {
            ++figures[std::string(asked.outcome)];
            figures["slow"] += asked.succeeded() && asked.latency() > slowAfter ? 1 : 0;
            figures["stale reads"] += asked.isStale ? 1 : 0;
        }
        figures["waiting"] += !hasEnded && to - asked.wanted > slowAfter ? 1 : 0;
    }
    for (const auto& outage : outagesOf(all, slowAfter)) {
        figures["outage"] +=
            std::max(std::min(outage.to, to) - std::max(outage.from, from), Duration::zero())
                .count();
    }
    for (const auto& loss : trace.losses().upTo(EventId(trace.size()))) {
        const auto at = trace[loss.at].at;
        figures["lost writes"] +=
            at >= from && at <= to ? std::max<std::int64_t>(std::ssize(loss.writes), 1) : 0;
    }
    figures["errors"] = figures["unknown"] + figures["refused"] + figures["failed"];
    figures["successes"] = figures["succeeded"];
    return figures;
}

/// Runs the trial without the lines at the `omitted` instants, and without the lines that the
/// simulator then refuses. If `seed` is not 0, the run is reseeded with it at `begin`.
inline session::Recording rerunOf(const Trial& trial, const std::set<Instant>& omitted,
                                  Instant begin, std::uint64_t seed, Instant until)
{
    std::multimap<Instant, std::string> lines;
    if (seed != 0) {
        lines.emplace(begin, fmt::format("reseed {}", seed));
    }
    for (const auto& fault : trial.faults) {
        for (const auto& line : fault) {
            if (!omitted.contains(line.first) && line.first <= until) {
                lines.insert(line);
            }
        }
    }
    while (true) {
        auto text = trial.opening;
        for (const auto& [at, line] : lines) {
            text += fmt::format("at {}ns {}\n", at.time_since_epoch().count(), line);
        }
        auto run =
            recorded(text + fmt::format("at {}ns stop\n", until.time_since_epoch().count() + 1));
        const auto refused = refusedLineOf(*run.run);
        if (!refused) {
            return run;
        }
        lines.erase(std::next(lines.begin(),
                              static_cast<std::ptrdiff_t>(*refused) - 1
                                  - std::ranges::count(trial.opening, '\n')));
    }
}

inline bool hasHad(const trace::Trace& trace, trace::Kind kind, const std::string& node,
                   Instant until)
{
    for (EventId id(1); id.value <= trace.size() && trace[id].at <= until; ++id.value) {
        if (trace[id].kind == kind && trace.about().nameOf(trace[id].node) == node) {
            return true;
        }
    }
    return false;
}

} // namespace lightcone::test
