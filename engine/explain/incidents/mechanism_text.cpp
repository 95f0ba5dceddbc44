/// Formats the mechanism of an incident: what the protocol could not do, why, and what ended the
/// stall.

#include "engine/explain/incidents/mechanism_text.h"

#include "engine/analysis/stalls/stall_rows.h"
#include "engine/core/ascii.h"
#include "engine/explain/episodes/degradations.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/trace/card_rows.h"

#include <algorithm>

namespace lightcone::explain::incidents {
namespace {

class MechanismFormatter
{
    using EpisodeFormatter = episodes::EpisodeFormatter;
    using EpisodeType = episodes::EpisodeType;
    using RootCause = analysis::requests::RootCause;
    using StallKind = analysis::stalls::StallKind;

public:
    MechanismFormatter(const Incident& incident, std::span<const IncidentText::Row> rows,
                       const trace::RunInfo& about, const render::Vocabulary& vocabulary)
        : m_incident(incident)
        , m_rows(rows)
        , m_about(about)
        , m_vocabulary(vocabulary)
        , m_formatter(noEpisode, about, vocabulary)
    {
    }

    [[nodiscard]] MechanismText write(const std::function<std::string(Instant)>& timeText) const
    {
        constexpr std::size_t maxStalls = 3;
        MechanismText text;
        auto others = std::span(m_incident.stalls);
        others = others.first(std::min(others.size(), maxStalls));
        analysis::requests::FaultIds namedFaults;
        if (m_incident.isLedByStall) {
            const auto& main = others.front();
            others = others.subspan(1);
            namedFaults = main.stall.cause.faults;
            text.headline = titleOf(main);
            text.why = {whyOf(main)};
            text.ending = {endingOf(main), retriesOf(main)};
            text.namesCause = !main.stall.cause.faults.empty()
                || (main.stall.kind == StallKind::Capacity && findLoadRise() != nullptr);
        } else if (const auto* cause = m_incident.mainCause();
                   cause != nullptr && m_incident.worst > WorstImpact::Violation) {
            const auto clause = clauseOf(*cause);
            const bool isCause =
                cause->bottleneck.kind != analysis::requests::Bottleneck::Kind::Unread;
            text.why = {clause.empty() ? ""
                                       : format(isCause ? "Main cause: {why}."
                                                        : "The trace shows only that {why}.",
                                                {{"why", clause}})};
            text.namesCause = hasRootCauses(cause->bottleneck.cause);
            for (const auto& each :
                 text.namesCause ? cause->bottleneck.cause->rootCauses : std::vector<RootCause>()) {
                analysis::requests::addFaults(namedFaults, {each.fault});
            }
        }
        for (const auto& other : others) {
            const auto& cause = other.stall.cause;
            const bool isNew = !std::ranges::includes(namedFaults, cause.faults);
            // Mention a further stall with the same faults only if the nodes' states show it, or if
            // it is a lack of capacity.
            const bool isFelt =
                !other.stall.requests.empty() || other.length > m_incident.range.slowAfter;
            if (isFelt
                && (isNew || other.stall.isShownByStates
                    || other.stall.kind == StallKind::Capacity)) {
                text.why.push_back(
                    format(isNew ? "{what} (at {time}), because {why}." : "{what} (at {time}).",
                           {{"what", titleOf(other)},
                            {"time", timeText(other.stall.from)},
                            {"why", isNew ? faultsClause(cause) : ""}}));
                analysis::requests::addFaults(namedFaults, cause.faults);
            }
        }
        std::erase(text.why, "");
        std::erase(text.ending, "");
        return text;
    }

private:
    [[nodiscard]] std::string format(std::string_view pattern,
                                     const EpisodeFormatter::Placeholders& places = {}) const
    {
        return m_formatter.formatPattern(pattern, places);
    }

    [[nodiscard]] std::string lengthText(Duration length) const
    {
        return episodes::durationText(length, m_about, m_vocabulary);
    }

    /// Fills in the text named `meaning` from the card's row for the stall, or `fallback` if the
    /// card has no such text.
    [[nodiscard]] std::string fill(const IncidentStall& group, std::string_view meaning,
                                   std::string_view fallback) const
    {
        const auto& stall = group.stall;
        const auto* card = cardOf(stall, m_about);
        const auto own = card != nullptr ? trace::fieldPathOf(*card, meaning) : "";
        return format(own.empty() ? fallback : own,
                      {{"node", m_formatter.joinNodeNames(stall.nodes)},
                       {"peers",
                        stall.awaited.empty() ? format("another node")
                                              : m_formatter.joinNodeNames(stall.awaited)},
                       {"duration", lengthText(group.length)},
                       {"quorum", std::to_string(stall.quorum)},
                       {"voters", std::to_string(stall.voters)}});
    }

    /// Returns the title and the rule of a stall that has no row on the card.
    [[nodiscard]] static std::pair<const char*, const char*> defaultTextsOf(StallKind kind)
    {
        switch (kind) {
        case StallKind::Capacity:
            return {"Too little capacity for {duration}", ""};
        case StallKind::NoResponse:
            return {"No response from {peers} for {duration}",
                    "Clients still sent requests to {peers}"};
        case StallKind::SlowDisk:
            return {"{node} waited for the disk for {duration}",
                    "A node continues only after its forced writes are on disk"};
        default:
            return {"Requests stalled for {duration}", ""};
        }
    }

    /// Returns true if the stall means that the clients of one region could not reach the other
    /// regions.
    [[nodiscard]] bool isOfRegion(const IncidentStall& group) const
    {
        return m_incident.affected.kind == AffectedClients::Kind::Region
            && &group == m_incident.stalls.data() && group.stall.kind == StallKind::NoResponse
            && std::ranges::all_of(group.stall.cause.rootCauses, [](const RootCause& each) {
                   return each.kind == RootCause::Kind::Cut;
               });
    }

    [[nodiscard]] std::string titleOf(const IncidentStall& group) const
    {
        const auto title = isOfRegion(group)
            ? format(
                  "No service in {region} for {duration}",
                  {{"region", m_incident.affected.region}, {"duration", lengthText(group.length)}})
            : fill(group, "title", defaultTextsOf(group.stall.kind).first);
        return group.intervals > 1
            ? format(
                  "{what}, in {number} intervals",
                  {{"what", title}, {"number", render::withThousandsSeparators(group.intervals)}})
            : group.stall.open ? format("{what} so far", {{"what", title}})
                               : title;
    }

    [[nodiscard]] std::string whyOf(const IncidentStall& group) const
    {
        const auto& stall = group.stall;
        const bool isOfLoad = stall.kind == StallKind::Capacity
            || (stall.kind == StallKind::Wait && stall.cause.rootCauses.empty());
        const auto why = isOfLoad ? loadClause(stall.cause) : faultsClause(stall.cause);
        const auto rule = isOfRegion(group)
            ? format("Its clients need nodes in other regions")
            : fill(group, "rule", defaultTextsOf(group.stall.kind).second);
        if (why.empty()) {
            return rule.empty() ? "" : m_formatter.asSentence(rule);
        }
        return isOfLoad || rule.empty()
            ? format("The cause: {text}.", {{"text", why}})
            : m_formatter.asSentence(format("{what}, but {why}", {{"what", rule}, {"why", why}}));
    }

    [[nodiscard]] const IncidentEvent* findLoadRise() const
    {
        const auto found = std::ranges::find(m_incident.lines, IncidentEvent::Kind::LoadRise,
                                             &IncidentEvent::kind);
        return found != m_incident.lines.end() ? &*found : nullptr;
    }

    /// Returns a clause that names the load increase, the faults, and the resource that caused most
    /// failures or waits.
    [[nodiscard]] std::string loadClause(analysis::requests::CauseChain cause) const
    {
        std::erase_if(cause.rootCauses, [](const RootCause& each) { return each.isOverload(); });
        const auto* rise = findLoadRise();
        const auto& failures = m_incident.breakdown.failures;
        const auto* main = failures.empty() ? m_incident.mainCause() : &failures.front();
        const bool isResource = main != nullptr
            && (main->bottleneck.kind != analysis::requests::Bottleneck::Kind::RootCauses
                || cause.rootCauses.empty());
        return joinClauses({rise != nullptr
                                ? format("the load rose to {rate}", {{"rate", rise->episode.text}})
                                : "",
                            faultsClause(cause), isResource ? clauseOf(*main) : ""});
    }

    [[nodiscard]] std::string joinClauses(const std::vector<std::string>& clauses) const
    {
        std::string text;
        for (const auto& each : clauses) {
            text = text.empty() || each.empty()
                ? text + each
                : format("{one}, and {other}", {{"one", text}, {"other", each}});
        }
        return text;
    }

    /// Returns the clause for the share's cause, or an empty text if the trace does not show the
    /// cause.
    [[nodiscard]] std::string clauseOf(const CauseShare& share) const
    {
        using Kind = analysis::requests::Bottleneck::Kind;
        const auto& bottleneck = share.bottleneck;
        if (bottleneck.kind == Kind::RootCauses && !share.isAtLock) {
            return faultsClause(*bottleneck.cause);
        }
        return bottleneck.kind == Kind::Unknown && share.response.empty()
            ? ""
            : causeClauseOf(share, m_about, m_vocabulary);
    }

    /// Returns a clause for the fault that cut a link, such as "n1 was isolated", which says more
    /// than a list of links. Returns an empty text if the fault has no such description.
    [[nodiscard]] std::string cutClause(EventId fault) const
    {
        const auto line = std::ranges::find_if(m_incident.lines, [&](const IncidentEvent& each) {
            return each.episode.is(EpisodeType::Partition, EpisodeType::Cut)
                && std::ranges::contains(each.episode.parts, fault);
        });
        if (line == m_incident.lines.end()) {
            return {};
        }
        const auto& cut = line->episode;
        const auto has = [&](const char* name) {
            return std::ranges::any_of(cut.values, [&](const auto& each) {
                return each.first == name && !each.second.empty();
            });
        };
        const char* pattern = "";
        if (has("region")) {
            pattern = has("other") ? "links between {region} and {other} were cut"
                                   : "the region {region} was isolated";
        } else if (cut.is(EpisodeType::Partition)) {
            pattern = cut.groups.size() != 2 ? "the network was partitioned"
                : cut.nodes.size() == 1      ? "{node} was isolated"
                                             : "a partition cut {node} off from the rest";
        } else if (cut.groups.size() != 2 && cut.amount == 1) {
            pattern = "the link between {node} was cut";
        }
        return EpisodeFormatter(cut, m_about, m_vocabulary).formatPattern(pattern);
    }

    /// Returns one clause that names all root causes.
    [[nodiscard]] std::string faultsClause(analysis::requests::CauseChain cause) const
    {
        std::vector<std::string> clauses{""};
        std::erase_if(cause.rootCauses, [&](const RootCause& each) {
            const auto clause = each.kind == RootCause::Kind::Cut ? cutClause(each.fault) : "";
            if (!std::ranges::contains(clauses, clause)) {
                clauses.push_back(clause);
            }
            return !clause.empty();
        });
        clauses.front() = m_formatter.causeClause(cause);
        return joinClauses(clauses);
    }

    /// Returns the incident's line with this index as a clause in the past tense, such as "n1
    /// restarted".
    [[nodiscard]] std::string eventClause(std::size_t index) const
    {
        const auto& line = m_incident.lines[index];
        const auto& episode = line.episode;
        const EpisodeFormatter formatter(episode, m_about, m_vocabulary);
        if (line.kind == IncidentEvent::Kind::LoadFall) {
            return format("the load fell to {rate}", {{"rate", episode.text}});
        }
        if (episode.kind == episodes::EpisodeKind::Recovery) {
            if (const auto* degradation = episodes::findDegradation(episode.type)) {
                return format("{what} was over",
                              {{"what", formatter.formatPattern(degradation->name)}});
            }
            return formatter.formatPattern(episode.is(EpisodeType::Restart) ? "{node} restarted"
                                               : episode.is(EpisodeType::Resume) ? "{node} resumed"
                                               : episode.is(EpisodeType::Heal)
                                               ? "the network healed"
                                               : "the fault was repaired");
        }
        auto text =
            line.hasRepeats ? formatter.formatWithoutCauses(true).title : m_rows[index].text;
        const bool beginsWithName = std::ranges::any_of(
            m_about.members, [&](const auto& member) { return text.starts_with(member.name); });
        if (!text.empty() && !beginsWithName) {
            text.front() = ascii::toLower(text.front());
        }
        return text;
    }

    /// Also names the successor, if the clients have waited for a leader that was replaced.
    [[nodiscard]] std::string movingOnText(const analysis::stalls::Stall& stall) const
    {
        using episodes::EpisodeType;
        for (auto i = m_incident.lines.size(); i > 0; --i) {
            const auto& line = m_incident.lines[i - 1];
            if (line.episode.is(EpisodeType::Elected, EpisodeType::Failover) && line.at <= stall.to
                && std::ranges::contains(stall.awaited, line.episode.formerLeader)) {
                return format("It ended when the clients used other nodes, after {what}.",
                              {{"what", eventClause(i - 1)}});
            }
        }
        return format("It ended when the clients used other nodes.");
    }

    [[nodiscard]] std::string endingOf(const IncidentStall& group) const
    {
        if (!group.endedBy) {
            return group.haveClientsMovedOn ? movingOnText(group.stall) : "";
        }
        const auto delay = group.stall.to - m_incident.lines[*group.endedBy].at;
        return format(delay > m_incident.range.slowAfter ? "It ended {time} after {what}."
                                                         : "It ended when {what}.",
                      {{"time", lengthText(delay)}, {"what", eventClause(*group.endedBy)}});
    }

    [[nodiscard]] std::string retriesOf(const IncidentStall& group) const
    {
        return group.retryDelay > Duration::zero()
            ? format("Clients retried up to {time} later.",
                     {{"time", lengthText(group.retryDelay)}})
            : "";
    }

    const Incident& m_incident;
    std::span<const IncidentText::Row> m_rows;
    const trace::RunInfo& m_about;
    const render::Vocabulary& m_vocabulary;
    static inline const episodes::Episode noEpisode{};
    EpisodeFormatter m_formatter;
};

} // namespace

MechanismText mechanismTextOf(const Incident& incident, std::span<const IncidentText::Row> rows,
                              const trace::RunInfo& about, const render::Vocabulary& vocabulary,
                              const std::function<std::string(Instant)>& timeText)
{
    return MechanismFormatter(incident, rows, about, vocabulary).write(timeText);
}

} // namespace lightcone::explain::incidents
