#include "engine/explain/episodes/episode_collector.h"
#include "engine/explain/incidents/incident_events.h"
#include "engine/explain/incidents/intervals.h"
#include "engine/node/catalog.h"

#include <algorithm>

namespace lightcone::explain::incidents {

namespace {

using analysis::requests::Outcome;
using analysis::requests::Request;
using episodes::Episode;
using episodes::EpisodeType;

/// Of an even number, the later one of the middle two.
const Request* middleOf(std::vector<const Request*> all, Instant now)
{
    const auto middle = all.begin() + std::ssize(all) / 2;
    std::ranges::nth_element(all, middle, {}, [&](const Request* each) {
        return std::pair(each->latency(now), each->number);
    });
    return all.empty() ? nullptr : *middle;
}

/// The time of the legs that end in the same kind of wait as the cause, and for the same nodes.
Duration timeOfWait(const analysis::requests::CauseChain& cause,
                    const analysis::requests::CriticalPath& path)
{
    Duration time{};
    for (const auto& segment : path.segments) {
        if (segment.cause && !segment.cause->waits.empty() && !cause.waits.empty()) {
            const auto& own = segment.cause->waits.back();
            const auto& reported = cause.waits.back();
            const bool isSame =
                own.row == reported.row && (own.row != 0 || own.peers == reported.peers);
            time += isSame ? segment.length() : Duration::zero();
        }
    }
    return time;
}

class IncidentFinder
{
public:
    IncidentFinder(const analysis::requests::RequestAnalysis& facts,
                   const episodes::EpisodeLog& episodeLog)
        : m_facts(facts)
        , m_requests(facts.requests())
        , m_episodeLog(episodeLog)
        , m_source(trace::capabilitiesOf(facts.trace().about()))
    {
    }

    std::vector<Incident> find()
    {
        std::vector<Incident> all;
        const auto intervals = incidentIntervalsOf(m_facts, m_episodeLog);
        const auto digest =
            std::ranges::find(m_episodeLog.episodes, EpisodeType::Earlier, &Episode::type);
        auto earliest = Instant::min();
        for (const auto& interval : intervals) {
            const bool isInDigest =
                digest != m_episodeLog.episodes.end() && interval.to <= digest->to;
            if (!isInDigest && (interval.repaired || hasCostEpisode(interval))) {
                if (auto incident = incidentOf(interval, earliest, &interval == &intervals.back());
                    isKnown(incident)) {
                    all.push_back(std::move(incident));
                }
            }
            // The wait for the first leader is no incident, and does not keep a load from being
            // one.
            earliest = isInDigest || !all.empty() ? interval.to + Duration(1) : earliest;
        }
        return all;
    }

private:
    /// Episodes leave out what is routine, such as the wait for the first leader.
    [[nodiscard]] bool hasCostEpisode(const IncidentInterval& interval) const
    {
        return std::ranges::any_of(m_episodeLog.episodes, [&](const Episode& each) {
            return isClientImpact(each) && each.from <= interval.to && each.to >= interval.from;
        });
    }

    /// Nothing is known of clients if none asked. A wait at real nodes counts only if the findings
    /// have it, because a node that is not heard may have answered.
    [[nodiscard]] bool isKnown(const Incident& incident) const
    {
        const auto isFound = [&](auto... types) {
            return m_source.seesStart
                || std::ranges::any_of(m_episodeLog.findings, [&](const Episode& each) {
                       return each.is(types...) && each.from <= incident.range.to
                           && each.to >= incident.range.from;
                   });
        };
        const auto& impact = incident.impact;
        return impact != Impact{} && (incident.outages.empty() || isFound(EpisodeType::Outage))
            && (impact.slow + impact.waiting == 0
                || isFound(EpisodeType::Slow, EpisodeType::Hanging, EpisodeType::Overload,
                           EpisodeType::Backlog));
    }

    /// `earliest` is just after the incident before it.
    Incident incidentOf(const IncidentInterval& interval, Instant earliest, bool isLast)
    {
        if (!m_loads) {
            m_loads = loadChangesOf(m_facts.trace(), m_episodeLog.last);
        }
        const auto& about = m_facts.trace().about();
        Incident incident{.event = interval.event, .begins = interval.from};
        const auto later = std::ranges::upper_bound(*m_loads, interval.from, {},
                                                    [](const auto& each) { return each.line.at; });
        if (later != m_loads->begin()) {
            const auto& [line, changesRate, isClosed] = *std::prev(later);
            incident.hasClosedLoad = isClosed;
            if (changesRate && line.kind == IncidentEvent::Kind::LoadRise && line.at >= earliest
                && !beginsWithFault(interval)) {
                incident.event = line.event;
                incident.begins = line.at;
            }
        }
        const auto from = std::min(
            incident.begins, std::max(interval.outageFrom.value_or(incident.begins), earliest));
        incident.range = {from, interval.to, slowThresholdOf(m_facts)};
        incident.open =
            interval.hasOpenFault || (isLast && m_episodeLog.now - interval.to < settlingTime);
        incident.isSimulated = !about.scenario.empty() && m_source.seesEachState
            && m_source.seesCauses && !m_source.hasWorkload
            && node::findProtocol(about.card.id) != nullptr;
        addFigures(incident);
        addEventsAndSuspects(incident, m_facts, m_episodeLog, *m_loads);
        addEnd(incident, interval);
        incident.typical = typicalOf(incident);
        return incident;
    }

    [[nodiscard]] bool beginsWithFault(const IncidentInterval& interval) const
    {
        return std::ranges::any_of(m_episodeLog.findings, [&](const Episode& each) {
            return each.kind == episodes::EpisodeKind::Fault && each.id() == interval.event;
        });
    }

    void addFigures(Incident& incident) const
    {
        const auto& range = incident.range;
        auto& impact = incident.impact;
        impact = impactOf(m_facts.trace(), m_requests, m_episodeLog.stale, range, m_episodeLog.now);
        // Without marks, only states show a loss.
        for (const auto& each : m_episodeLog.findings) {
            if (!m_facts.hasMarks() && each.is(EpisodeType::LostWrite) && each.from >= range.from
                && each.from <= range.to) {
                impact.lostWrites = std::max(impact.lostWrites, each.amount);
            }
        }
        addRanking(incident);
        const auto* middle = middleOf(
            endedIn(range, [](const Request& each) { return each.outcome == Outcome::Succeeded; }),
            {});
        incident.median = middle != nullptr ? middle->latency() : Duration::zero();
        incident.baselineLatency = m_facts.baselineLatency();
        incident.keysRequested = m_episodeLog.keysRequested;
    }

    /// An outage leads, unless more requests failed outside of it than it has hit. Failures count
    /// only beyond their share before any fault.
    void addRanking(Incident& incident) const
    {
        const auto& range = incident.range;
        const auto& impact = incident.impact;
        std::uint64_t inOutages = 0;
        for (const auto& outage : m_episodeLog.outages) {
            if (outage.from < range.to && outage.to > range.from) {
                incident.outages.push_back(outage);
                inOutages += endedIn({outage.from, outage.to}, [](const Request& each) {
                                 return each.outcome != Outcome::Succeeded;
                             }).size();
            }
        }
        const auto fault =
            std::ranges::find(m_episodeLog.findings, episodes::EpisodeKind::Fault, &Episode::kind);
        if ((m_source.readsLines ? impact.tally.errors() : impact.tally.failed) > 0
            && fault != m_episodeLog.findings.end() && fault->from <= incident.begins) {
            incident.before = analysis::metrics::countOutcomes(
                m_requests, {}, fault->from - Duration(1), m_episodeLog.now);
        }
        const auto usual = incident.before.failed * (impact.tally.succeeded + impact.tally.errors())
            / std::max<std::uint64_t>(incident.before.succeeded + incident.before.errors(), 1);
        incident.areFailuresUsual = impact.tally.failed <= usual;
        auto unusual = impact.tally.errors();
        for (const auto errors : {&analysis::metrics::OutcomeCounts::refused,
                                  &analysis::metrics::OutcomeCounts::timedOut}) {
            unusual -=
                isAtBaseline(incident, errors, m_facts.trace().about()) ? impact.tally.*errors : 0;
        }
        incident.isOutageDominant = unusual <= usual + 2 * inOutages + impact.slow + impact.waiting;
    }

    void addEnd(Incident& incident, const IncidentInterval& interval) const
    {
        const bool endsWithRepair =
            std::ranges::any_of(incident.lines, [&](const IncidentEvent& each) {
                return each.episode.kind == episodes::EpisodeKind::Recovery
                    && each.at == interval.repaired;
            });
        // Harm under a load that is still higher may be that of the load.
        bool isLoadHigher = false;
        for (const auto& line : incident.lines) {
            isLoadHigher = line.kind == IncidentEvent::Kind::LoadRise
                || (isLoadHigher && line.kind != IncidentEvent::Kind::LoadFall);
        }
        if (endsWithRepair && !interval.hasOpenFault && !isLoadHigher
            && interval.to > *interval.repaired + settlingTime) {
            const bool hasErrors = interval.lastError > *interval.repaired + settlingTime;
            const auto errors = endedIn(incident.range, [](const Request& each) {
                return each.outcome != Outcome::Succeeded;
            });
            incident.aftermath = {
                (hasErrors ? errors.back()->ended : interval.to) - *interval.repaired, hasErrors};
        }
        // Only an answer to a later request shows that, and clients of real nodes wait unseen.
        const auto later =
            endedIn({interval.to, interval.to + settlingTime}, [&](const Request& each) {
                return each.outcome == Outcome::Succeeded && each.submittedAt > interval.to;
            });
        if (interval.impactEnds && m_episodeLog.now - interval.to >= settlingTime && !incident.open
            && m_source.seesStart && !later.empty()) {
            const auto after = std::ranges::find_if(incident.lines, [&](const IncidentEvent& each) {
                return each.kind == IncidentEvent::Kind::State || each.at > *interval.impactEnds;
            });
            const auto index = static_cast<std::size_t>(after - incident.lines.begin());
            incident.lines.insert(after,
                                  {IncidentEvent::Kind::Recovered, *interval.impactEnds,
                                   trace::eventAt(m_facts.trace(), *interval.impactEnds)});
            for (auto& suspect : incident.suspects) {
                suspect.line += suspect.line >= index ? 1 : 0;
            }
        }
    }

    template <class Fits>
    [[nodiscard]] std::vector<const Request*> endedIn(const ImpactRange& range, Fits fits) const
    {
        std::vector<const Request*> found;
        for (const auto index : analysis::metrics::endedBetween(m_requests, range.from, range.to)) {
            if (fits(m_requests.all()[index])) {
                found.push_back(&m_requests.all()[index]);
            }
        }
        return found;
    }

    /// Of the largest group among errors, stale reads and slow requests: the one of median latency.
    [[nodiscard]] std::optional<TypicalRequest> typicalOf(const Incident& incident) const
    {
        const auto& range = incident.range;
        const auto now = m_episodeLog.now;
        const auto isSlow = [&](const Request& each) {
            return (each.isOpen() || each.outcome == Outcome::Succeeded)
                && each.latency(now) > range.slowAfter;
        };
        std::array groups{
            endedIn(range,
                    [&](const Request& each) {
                        return isHarmfulError(m_facts, each)
                            || (each.outcome == Outcome::Refused && !incident.outages.empty());
                    }),
            endedIn(range,
                    [&](const Request& each) {
                        return incident.impact.staleReads > 0 && m_facts.impactOf(each, {}).isStale;
                    }),
            endedIn(range, isSlow)};
        for (const auto index : m_requests.running()) {
            if (range.to == now && isSlow(m_requests.all()[index])) {
                groups.back().push_back(&m_requests.all()[index]);
            }
        }
        const auto* request = middleOf(
            std::ranges::max(groups, {}, [](const auto& each) { return each.size(); }), now);
        if (request == nullptr) {
            return std::nullopt;
        }
        const auto harm = m_facts.impactOf(*request, now);
        const bool isLate = isSlow(*request) && !harm.isStale;
        const auto cause = isLate ? harm.delay : harm.failure;
        return TypicalRequest{
            *request,
            request->latency(now),
            harm.isStale,
            isLate && 2 * (request->begun - request->submittedAt) > request->latency(now),
            cause ? std::optional(*cause) : std::nullopt,
            isLate && cause
                && 2 * timeOfWait(*cause, m_facts.pathOf(*request, now)) <= request->latency(now)};
    }

    const analysis::requests::RequestAnalysis& m_facts;
    const analysis::requests::RequestTracker& m_requests;
    const episodes::EpisodeLog& m_episodeLog;
    trace::Capabilities m_source;
    std::optional<std::vector<LoadChange>> m_loads; ///< read for the first incident
};

/// A broken check and what a log says keep their own words.
bool belongsToIncident(const Incident& incident, const Episode& episode)
{
    if (episode.logged || episode.isCondition || episode.dropped
        || episode.kind == episodes::EpisodeKind::Start
        || episode.kind == episodes::EpisodeKind::BrokenCheck) {
        return false;
    }
    const auto& range = incident.range;
    const bool beginsWithin = episode.from >= range.from && episode.from <= range.to;
    if (episode.is(EpisodeType::Earlier)) {
        return beginsWithin;
    }
    // A slow request begins before it is slow.
    return beginsWithin
        || (episode.kind == episodes::EpisodeKind::Outage && episode.to >= range.from
            && episode.to <= range.to);
}

} // namespace

RunOutline outlineOf(const episodes::EpisodeFinder& finder, const episodes::EpisodeLog& episodeLog)
{
    const auto& facts = finder.requestAnalysis();
    const bool seesClients =
        trace::capabilitiesOf(facts.trace().about()).seesTimes && !facts.requests().all().empty();
    auto incidents =
        seesClients ? IncidentFinder(facts, episodeLog).find() : std::vector<Incident>();
    RunOutline outline;
    for (std::size_t i = 0; i < episodeLog.episodes.size(); ++i) {
        const auto teller = std::ranges::find_if(incidents, [&](const Incident& each) {
            return belongsToIncident(each, episodeLog.episodes[i]);
        });
        if (teller != incidents.end()) {
            teller->episodes.push_back(i);
        } else {
            outline.entries.emplace_back(episodeLog.episodes[i]);
        }
    }
    for (auto& incident : incidents) {
        const auto later =
            std::ranges::find_if(outline.entries, [&](const RunOutline::Entry& each) {
                const auto* episode = std::get_if<Episode>(&each);
                return episode != nullptr && episode->kind != episodes::EpisodeKind::Start
                    && episode->from >= incident.begins;
            });
        outline.entries.emplace(later, std::move(incident));
    }
    return outline;
}

} // namespace lightcone::explain::incidents
