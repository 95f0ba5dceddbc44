/// The words of an incident.

#include "engine/explain/incidents/incident_text.h"

#include "engine/analysis/requests/failure_label.h"
#include "engine/analysis/requests/requests.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/explain/incidents/intervals.h"
#include "engine/trace/capabilities.h"

#include <algorithm>

namespace lightcone::explain::incidents {

namespace {

using analysis::metrics::OutcomeCounts;
using describe::Tone;
using episodes::Episode;
using episodes::EpisodeFormatter;
using episodes::EpisodeType;

/// Each has its own share, so that a new line never displaces one that is shown.
constexpr std::size_t shownChanges = 4;
constexpr std::size_t shownReactions = 1;

class IncidentFormatter
{
public:
    IncidentFormatter(const Incident& incident, const trace::RunInfo& about,
                      const render::Vocabulary& vocabulary)
        : m_incident(incident)
        , m_about(about)
        , m_vocabulary(vocabulary)
        , m_formatter(m_none, about, vocabulary)
        // NOLINTNEXTLINE(clang-analyzer-optin.cplusplus.UninitializedObject): Narrator sets them
        , m_seesClients(trace::capabilitiesOf(about).seesStart)
    {
    }

    [[nodiscard]] IncidentText write() const
    {
        IncidentText text;
        auto figures = impactText();
        const auto usual = errorsAtBaseline();
        if (figures.empty() && !usual.empty()) {
            text.tone = Tone::Neutral;
            figures = {formatPattern("Errors were not significantly more frequent than before")};
        }
        figures.insert(figures.end(), usual.begin(), usual.end());
        if (figures.empty()) {
            text.tone = Tone::Neutral;
            figures = {formatPattern(m_seesClients ? "No request failed or was slow"
                                                   : "No request was seen to fail or to be slow"),
                       successes()};
            std::erase(figures, "");
        }
        text.headline = figures.front();
        for (const auto& each : std::span(figures).subspan(1)) {
            text.summary.push_back(m_formatter.asSentence(each));
        }
        std::array<std::size_t, 3> counts{};
        for (const auto& line : m_incident.lines) {
            const std::size_t group = line.kind == IncidentEvent::Kind::Reaction ? 1
                : line.kind == IncidentEvent::Kind::State                        ? 2
                                                                                 : 0;
            auto& row = text.lines.emplace_back(rowOf(line));
            row.time = line.kind == IncidentEvent::Kind::State
                ? ""
                : episodes::instantText(line.at, m_about);
            row.isFolded = line.isRepetition
                || ++counts.at(group) > (group == 0 ? shownChanges : shownReactions);
        }
        const auto folded = std::ranges::count(text.lines, true, &IncidentText::Row::isFolded);
        text.more = folded > 0
            ? counted(static_cast<std::uint64_t>(folded), "1 more", "{number} more")
            : "";
        text.typical =
            m_incident.typical ? m_formatter.asSentence(typical(*m_incident.typical)) : "";
        return text;
    }

private:
    [[nodiscard]] std::string formatPattern(std::string_view pattern,
                                            const EpisodeFormatter::Placeholders& places = {}) const
    {
        return m_formatter.formatPattern(pattern, places);
    }
    [[nodiscard]] std::string timed(std::string_view pattern, Duration time) const
    {
        return formatPattern(pattern,
                             {{"time", episodes::durationText(time, m_about, m_vocabulary)}});
    }

    /// Empty for none.
    [[nodiscard]] std::string counted(std::uint64_t number, const char* one,
                                      const char* several) const
    {
        const auto& failures = m_about.card.pictures.failures;
        const bool hasOneWord = !failures.empty()
            && std::ranges::count(failures, failures.front().words, &node::WordsCard::words)
                == std::ssize(failures);
        return number == 0
            ? ""
            : formatPattern(
                number == 1 ? one : several,
                {{"number", render::withThousandsSeparators(number)},
                 {"failure",
                  m_vocabulary.translate(
                      hasOneWord ? analysis::requests::failureLabel(failures.front().words)
                                 : "answered with a failure")},
                 {"time",
                  episodes::durationText(m_incident.range.slowAfter, m_about, m_vocabulary)}});
    }

    [[nodiscard]] std::string outage() const
    {
        const auto& all = m_incident.outages;
        if (all.empty()) {
            return {};
        }
        const bool hasAnswers =
            std::ranges::any_of(all, [](const auto& each) { return each.errorResponses > 0; });
        const auto text = timed(!m_seesClients ? (hasAnswers ? "No success was seen for {time}"
                                                             : "No responses were seen for {time}")
                                               : "Outage of {time}",
                                m_incident.impact.tally.outage);
        return all.size() > 1 ? formatPattern(
                   "{what}, in {number} intervals",
                   {{"what", text}, {"number", render::withThousandsSeparators(all.size())}})
            : all.back().open ? formatPattern("{what} so far", {{"what", text}})
                              : text;
    }

    [[nodiscard]] std::string aftermath() const
    {
        const auto& found = m_incident.aftermath;
        if (!found) {
            return {};
        }
        return timed(found->hasErrors
                         ? (m_incident.open ? "Requests still fail {time} after the last repair"
                                            : "Requests still failed {time} after the last repair")
                         : m_incident.open ? "Service is still worse {time} after the last repair"
                                           : "Service was still worse {time} after the last repair",
                     found->length);
    }

    /// Returns the number of one kind of error, with its share before any fault if it had one.
    [[nodiscard]] std::string errorText(std::uint64_t OutcomeCounts::*errors) const
    {
        const auto& tally = m_incident.impact.tally;
        const auto& before = m_incident.before;
        const bool isFailure = errors == &OutcomeCounts::failed;
        auto text = isFailure
            ? counted(tally.failed, "A request was {failure}", "{number} requests were {failure}")
            : errors == &OutcomeCounts::refused
            ? counted(tally.refused, "A request was refused", "{number} requests were refused")
            : counted(tally.timedOut, "A request timed out", "{number} requests timed out");
        return text.empty() || before.*errors == 0
                || (!isFailure && !trace::capabilitiesOf(m_about).readsLines)
            ? text
            : formatPattern(
                "{what}, of {all} (before any fault: {number} of {earlier})",
                {{"what", text},
                 {"all", render::withThousandsSeparators(tally.succeeded + tally.errors())},
                 {"number", render::withThousandsSeparators(before.*errors)},
                 {"earlier", render::withThousandsSeparators(before.succeeded + before.errors())}});
    }

    [[nodiscard]] std::vector<std::string> errorsAtBaseline() const
    {
        std::vector<std::string> all;
        for (const auto errors : {&OutcomeCounts::timedOut, &OutcomeCounts::refused}) {
            if (isAtBaseline(m_incident, errors, m_about)) {
                all.push_back(errorText(errors));
            }
        }
        return all;
    }

    /// A sentence for each kind of harm, the gravest first.
    [[nodiscard]] std::vector<std::string> impactText() const
    {
        const auto& impact = m_incident.impact;
        const auto& tally = impact.tally;
        const auto failures = errorText(&OutcomeCounts::failed);
        const auto aboveBaseline = [&](std::uint64_t OutcomeCounts::*kind) {
            return std::pair(tally.*kind,
                             isAtBaseline(m_incident, kind, m_about) ? "" : errorText(kind));
        };
        std::array errors{aboveBaseline(&OutcomeCounts::timedOut),
                          aboveBaseline(&OutcomeCounts::refused),
                          std::pair(tally.failed, m_incident.areFailuresUsual ? "" : failures)};
        std::ranges::stable_sort(errors, std::greater(),
                                 [](const auto& each) { return each.first; });
        const bool outageLeads = m_incident.isOutageDominant;
        std::vector all{m_incident.open ? aftermath() : "",
                        counted(impact.lostWrites, "An acknowledged write is lost",
                                "{number} acknowledged writes are lost"),
                        outageLeads ? outage() : "",
                        errors[0].second,
                        errors[1].second,
                        errors[2].second,
                        outageLeads ? "" : outage(),
                        counted(impact.staleReads, "A read returned a stale value",
                                "{number} reads returned a stale value"),
                        counted(impact.slow, "A successful request took over {time}",
                                "{number} successful requests took over {time}"),
                        counted(impact.waiting, "A request was still waiting",
                                "{number} requests were still waiting"),
                        m_incident.areFailuresUsual ? failures : "",
                        m_incident.open ? "" : aftermath()};
        std::erase(all, "");
        return all;
    }

    [[nodiscard]] std::string successes() const
    {
        const auto count = m_incident.impact.tally.succeeded;
        if (count == 0) {
            return {};
        }
        return formatPattern(
            m_incident.baselineLatency > Duration::zero()
                ? "{number} succeeded, with a median of {time}; the baseline is {usual}"
                : "{number} succeeded, with a median of {time}",
            {{"number", render::withThousandsSeparators(count)},
             {"time", episodes::durationText(m_incident.median, m_about, m_vocabulary)},
             {"usual", episodes::durationText(m_incident.baselineLatency, m_about, m_vocabulary)}});
    }

    [[nodiscard]] IncidentText::Row rowOf(const IncidentEvent& line) const
    {
        if (line.kind == IncidentEvent::Kind::Recovered) {
            return {.text = formatPattern("Clients are served as before"), .tone = Tone::Good};
        }
        if (line.kind == IncidentEvent::Kind::LoadRise
            || line.kind == IncidentEvent::Kind::LoadFall) {
            return {.text = formatPattern(line.kind == IncidentEvent::Kind::LoadRise
                                              ? "The load rose to {rate}"
                                              : "The load fell to {rate}",
                                          {{"rate", line.episode.text}}),
                    .tone = Tone::Busy};
        }
        const auto& episode = line.episode;
        const EpisodeFormatter narrator(episode, m_about, m_vocabulary);
        auto text = narrator.formatWithoutCauses(true);
        IncidentText::Row row{.text = std::move(text.title), .tone = text.tone};
        if (line.kind == IncidentEvent::Kind::Change) {
            row.details = std::move(text.lines);
        } else if (episode.is(EpisodeType::Divergence)) { // samples of states do not know the exact
                                                          // figures
            row.text = narrator.formatPattern(
                episode.open ? "{node} has entries that the new leader is missing"
                             : "The new leader replaced entries of {node}");
        } else if (episode.is(EpisodeType::CatchUp) && !episode.open) {
            row.text = narrator.formatPattern("{node} caught up");
        } else if (episode.is(EpisodeType::Labelled) && episode.sample && !episode.keys.empty()) {
            row.text = formatPattern(
                episode.keys.size() == 1 ? "{what}, on 1 key" : "{what}, on {number} keys at once",
                {{"what", row.text},
                 {"number", render::withThousandsSeparators(episode.keys.size())}});
        }
        if (line.keys > 0) {
            row.details.push_back(narrator.formatPattern(
                "{node} has responded for {number} of {all} keys.",
                {{"number", render::withThousandsSeparators(line.keys)},
                 {"all", render::withThousandsSeparators(m_incident.keysRequested)}}));
        }
        if (line.occurrences > 1) {
            row.text = formatPattern(
                "{what} (first of {number}, one every {time})",
                {{"what", row.text},
                 {"number", render::withThousandsSeparators(line.occurrences)},
                 {"time", episodes::durationText(line.period, m_about, m_vocabulary)}});
        }
        row.text = line.hasRepeats
            ? formatPattern("{what} (first of several)", {{"what", row.text}})
            : row.text;
        return row;
    }

    /// The nodes that were out of reach in a request's time. That claims no cause.
    [[nodiscard]] std::string meanwhile(const TypicalRequest& typical) const
    {
        std::vector<std::string> all;
        for (const auto& line : m_incident.lines) {
            const auto& fault = line.episode;
            const bool isOne = fault.nodes.size() == 1;
            const auto* pattern =
                fault.is(EpisodeType::Crash, EpisodeType::Stop, EpisodeType::DiskFull)
                ? (isOne ? "{node} was down" : "{node} were down")
                : fault.is(EpisodeType::Pause)
                ? (isOne ? "{node} was paused" : "{node} were paused")
                : fault.is(EpisodeType::Partition)
                ? (isOne ? "{node} was cut off" : "{node} were cut off")
                : fault.is(EpisodeType::Silence) ? "{node} did not respond"
                                                 : nullptr;
            if (pattern != nullptr && fault.from <= typical.request.submittedAt + typical.latency
                && fault.to >= typical.request.submittedAt) {
                all.push_back(
                    EpisodeFormatter(fault, m_about, m_vocabulary).formatPattern(pattern));
            }
        }
        return all.empty() ? "" : m_formatter.joinAsList(all);
    }

    [[nodiscard]] std::string typical(const TypicalRequest& typical) const
    {
        using analysis::requests::Outcome;
        const auto& request = typical.request;
        const auto& failures = m_about.card.pictures.failures;
        const auto outcome = request.outcome;
        auto text = formatPattern(
            typical.isStale                     ? "A typical request, {name}, read a stale value"
                : outcome == Outcome::Succeeded ? "A typical request, {name}, took {time}"
                : outcome == Outcome::Failed
                ? "A typical request, {name}, was {failure} after {time}"
                : outcome == Outcome::Refused
                ? "A typical request, {name}, was refused after {time}"
                : outcome == Outcome::Unknown ? "A typical request, {name}, timed out after {time}"
                                              : "A typical request, {name}, has waited for {time}",
            {{"name", analysis::requests::nameOf(request.id, m_about)},
             {"failure",
              outcome == Outcome::Failed ? m_vocabulary.translate(
                  analysis::requests::failureLabel(failures.at(request.failure).words))
                                         : ""},
             {"time", episodes::durationText(typical.latency, m_about, m_vocabulary)}});
        auto wait = typical.cause ? m_formatter.waitClause(*typical.cause) : "";
        if (typical.wasQueued) { // its cause is that of other requests, and may be long past
            wait = formatPattern("the request waited for a free client");
        } else if (typical.hasOtherWaits && !wait.empty()) {
            wait = formatPattern("among other things, {why}", {{"why", wait}});
        }
        // For a simulation, the table tells more than the faults of that time.
        if (const auto faults = wait.empty() || !m_incident.isSimulated ? meanwhile(typical) : "";
            !faults.empty()) {
            text = formatPattern("{what}, while {faults}", {{"what", text}, {"faults", faults}});
        }
        return wait.empty() ? text
                            : formatPattern("{what}: {why}", {{"what", text}, {"why", wait}});
    }

    const Incident& m_incident;
    const trace::RunInfo& m_about;
    const render::Vocabulary& m_vocabulary;
    const Episode m_none{};
    EpisodeFormatter m_formatter;
    bool m_seesClients;
};

} // namespace

IncidentText textOf(const Incident& incident, const trace::RunInfo& about,
                    const render::Vocabulary& vocabulary)
{
    return IncidentFormatter(incident, about, vocabulary).write();
}

} // namespace lightcone::explain::incidents
