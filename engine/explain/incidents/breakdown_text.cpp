/// Formats the causes of waits and failures.

#include "engine/analysis/requests/failure_label.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/explain/incidents/incident_text.h"

#include <array>
#include <cmath>

namespace lightcone::explain::incidents {

namespace {

/// Returns the pattern for two root causes that are the two directions of one link, or nullptr for
/// any other root causes.
const char* patternOfWholeLink(const std::vector<analysis::requests::RootCause>& all)
{
    using Kind = analysis::requests::RootCause::Kind;
    if (all.size() != 2 || all[0].kind != all[1].kind || all[0].node != all[1].peer
        || all[0].peer != all[1].node) {
        return nullptr;
    }
    return all[0].kind == Kind::Late ? "messages between {who} were delayed"
                                     : "messages between {who} did not arrive";
}

std::string bottleneckClause(const analysis::requests::Bottleneck& bottleneck,
                             const episodes::EpisodeFormatter& formatter,
                             const trace::RunInfo& about)
{
    using Kind = analysis::requests::Bottleneck::Kind;
    const auto fill = [&](const char* pattern) {
        return formatter.formatPattern(pattern,
                                       {{"who", about.nameOf(bottleneck.node)},
                                        {"to", about.nameOf(bottleneck.peer)},
                                        {"key", bottleneck.key}});
    };
    switch (bottleneck.kind) {
    case Kind::RootCauses:
        if (const auto* pattern = patternOfWholeLink(bottleneck.cause->rootCauses)) {
            const auto& link = bottleneck.cause->rootCauses.front();
            const std::array ends{std::min(link.node, link.peer), std::max(link.node, link.peer)};
            return formatter.formatPattern(pattern, {{"who", formatter.joinNodeNames(ends)}});
        }
        return formatter.causeClause(*bottleneck.cause);
    case Kind::Wait: {
        // If the text has the number of a transaction or saga, it describes only the first request,
        // so present it as an example.
        auto anonymous = *bottleneck.cause;
        anonymous.waits.front().subject = anonymous.waits.front().other = 0;
        const auto text = formatter.causeClause(*bottleneck.cause);
        return text == formatter.causeClause(anonymous)
            ? text
            : formatter.formatPattern("for example, {why}", {{"why", text}});
    }
    case Kind::Cpu:
        return fill(bottleneck.cause ? "the CPU of {who} was overloaded"
                                     : "the CPU of {who} was busy");
    case Kind::Uplink:
        return fill("the uplink of {who} was busy");
    case Kind::Link:
        return fill("the link from {who} to {to} was busy");
    case Kind::Network:
        return fill("messages were in flight");
    case Kind::Disk:
        return fill("{who} waited for its disk");
    case Kind::Lock:
        return fill(bottleneck.key.empty() ? "locks on {who} were held"
                                           : "the lock on {key} was held");
    case Kind::Work:
        return fill("{who} processed the request");
    case Kind::Queue:
        return fill("{who} was busy with other requests");
    case Kind::Retry:
        return fill(bottleneck.node ? "{who} waited to retry" : "clients waited to retry");
    case Kind::ClientQueue:
        return fill("no client was free");
    case Kind::Unread:
        return fill("requests were in flight while {who} was down or paused");
    case Kind::Unknown:
        break;
    }
    return fill("the trace does not show why");
}

} // namespace

std::string causeClauseOf(const CauseShare& share, const trace::RunInfo& about,
                          const render::Vocabulary& vocabulary)
{
    const episodes::Episode none;
    const episodes::EpisodeFormatter formatter(none, about, vocabulary);
    auto why = share.response.empty()
        ? bottleneckClause(share.bottleneck, formatter, about)
        : formatter.formatPattern("the response was “{why}”",
                                  {{"why", vocabulary.translate(share.response)}});
    return share.isAtLock
        ? formatter.formatPattern("locks were held, because {why}", {{"why", why}})
        : why;
}

std::string textOf(const CauseShare& share, const trace::RunInfo& about,
                   const render::Vocabulary& vocabulary)
{
    using analysis::requests::Outcome;
    const episodes::Episode none;
    const episodes::EpisodeFormatter formatter(none, about, vocabulary);
    auto why = causeClauseOf(share, about, vocabulary);
    if (share.outcome == Outcome::Pending) {
        return why;
    }
    const auto what = share.outcome == Outcome::Failed
        ? analysis::requests::failureLabel(about.card.pictures.failures.at(share.failure).words)
        : share.outcome == Outcome::Refused ? "refused"
        : share.outcome == Outcome::Unknown ? "timed out"
                                            : "stale";
    return formatter.formatPattern("{what}: {why}",
                                   {{"what", vocabulary.translate(what)}, {"why", why}});
}

std::vector<CauseListText> textOf(const Breakdown& breakdown, const trace::RunInfo& about,
                                  const render::Vocabulary& vocabulary, std::size_t maxRows)
{
    constexpr double minShare = 0.05;
    std::vector<CauseListText> lists;
    for (const auto* shares : {&breakdown.waits, &breakdown.failures}) {
        const bool areWaits = shares == &breakdown.waits;
        double total = 0;
        for (const auto& each : *shares) {
            total += static_cast<double>(each.amount);
        }
        CauseListText list{
            vocabulary.translate(areWaits ? "Why requests waited" : "Why requests failed")};
        for (const auto& each : *shares) {
            const auto share = static_cast<double>(each.amount) / total;
            // Every request spends some time in flight, so list the network only if it is the
            // largest share.
            const bool isOrdinary =
                areWaits && each.bottleneck.kind == analysis::requests::Bottleneck::Kind::Network;
            if (list.rows.empty()
                || (list.rows.size() < maxRows && share >= minShare && !isOrdinary)) {
                list.rows.push_back({areWaits ? std::to_string(std::lround(100 * share)) + " %"
                                              : render::withThousandsSeparators(
                                                    static_cast<std::uint64_t>(each.amount)),
                                     textOf(each, about, vocabulary), share, each.examples});
            }
        }
        // A history or a log has no causes, and a list of only "unknown" would say nothing.
        const bool isUnknown = areWaits && shares->size() == 1
            && shares->front().bottleneck.kind == analysis::requests::Bottleneck::Kind::Unknown;
        if (!list.rows.empty() && !isUnknown) {
            lists.push_back(std::move(list));
        }
    }
    return lists;
}

} // namespace lightcone::explain::incidents
