/// Formats the symptoms that real clusters report.

#include "engine/explain/episodes/formatter/episode_formatter.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

using trace::Symptom;

const char* patternOfSymptom(const Symptom& symptom)
{
    if (symptom.name == trace::notPolledSymptom) {
        return "{text}"; // An episode of its own already says that the member is not polled.
    }
    const auto level = symptom.level;
    return level == Symptom::Level::Alarm  ? "Alarm: {text}"
        : level == Symptom::Level::Warning ? "Warning: {text}"
                                           : "Not monitored: {text}";
}

} // namespace

/// Returns at most `maximum` texts for symptoms that all have the same name. The lost connections
/// of a node share one text, and each connection is mentioned only once.
std::vector<std::string> EpisodeFormatter::textsOf(std::vector<Symptom> all,
                                                   std::size_t maximum) const
{
    std::vector<std::string> texts;
    while (!all.empty() && texts.size() < maximum) {
        if (all.front().name != trace::disconnectedSymptom) {
            texts.push_back(m_vocabulary.translate(all.front().text));
            all.erase(all.begin());
            continue;
        }
        std::map<std::string, std::vector<std::string>> lost;
        for (const auto& each : all) {
            lost[each.node].push_back(each.peer);
        }
        auto& hub = *std::ranges::max_element(lost, {},
                                              [](const auto& each) { return each.second.size(); });
        std::ranges::sort(hub.second);
        texts.push_back(formatPattern("{who} has no connection to {list}",
                                      {{"who", hub.first}, {"list", joinAsList(hub.second)}}));
        std::erase_if(all, [&](const Symptom& each) {
            return each.node == hub.first
                || (each.peer == hub.first && std::ranges::binary_search(hub.second, each.node));
        });
    }
    if (!all.empty()) {
        texts.back() = formatPattern(
            "{text} (and {number} similar)",
            {{"text", texts.back()}, {"number", render::withThousandsSeparators(all.size())}});
    }
    return texts;
}

EpisodeText EpisodeFormatter::formatSymptoms() const
{
    using describe::Tone;
    const auto& all = m_episode.symptoms;
    if (all.empty()) {
        return {m_episode.label};
    }
    const bool isOver = m_episode.kind == EpisodeKind::Recovery;
    const bool isUnseen = m_episode.label == "unseen";
    const auto level = all.front().level;
    const auto* pattern = isOver ? "Resolved: {text}"
        : isUnseen               ? "No longer observed: {text}"
                                 : patternOfSymptom(all.front());
    EpisodeText episodeText{{},
                            {},
                            isOver                                               ? Tone::Good
                                : isUnseen || level == Symptom::Level::Unwatched ? Tone::Neutral
                                : level == Symptom::Level::Alarm                 ? Tone::Bad
                                                                                 : Tone::Busy};
    for (const auto& text : textsOf(all, 6)) {
        auto line = formatPattern(pattern, {{"text", text}});
        if (episodeText.title.empty()) {
            episodeText.title = std::move(line);
        } else {
            episodeText.lines.push_back(asSentence(line));
        }
    }
    return episodeText;
}

/// Returns the status lines for the active symptoms. Omits a symptom that another status line
/// already covers, such as an unreachable node that is listed as down.
std::vector<std::string> EpisodeFormatter::activeSymptomLines(const ClusterStatus& present) const
{
    auto rest = present.symptoms;
    std::erase_if(rest, [&](const Symptom& each) {
        const auto node = trace::memberNamed(m_about, each.node);
        return each.name == trace::unreachedSymptom
            ? std::ranges::count(present.down, node) + std::ranges::count(present.silent, node) > 0
            : each.name == trace::leaderlessSymptom && present.hasLeaders;
    });
    std::vector<std::string> lines;
    while (!rest.empty()) {
        const auto first = rest.front();
        const auto others = std::stable_partition(rest.begin(), rest.end(), [&](const auto& each) {
            return each.name == first.name && each.level == first.level;
        });
        constexpr std::size_t longText = 80;
        for (const auto& text :
             textsOf({rest.begin(), others}, first.text.size() > longText ? 1 : 3)) {
            lines.push_back(asSentence(formatPattern(patternOfSymptom(first), {{"text", text}})));
        }
        rest.erase(rest.begin(), others);
    }
    return lines;
}

const char* patternOfUnwatchedClients(const ClusterStatus& present, const trace::RunInfo& about)
{
    using Service = ClusterStatus::Availability;
    if (trace::capabilitiesOf(about).seesStart) {
        return nullptr;
    }
    if (present.service == Service::Unserved && !present.silent.empty()) {
        return "No success was seen for {time}.";
    }
    const bool seesAll = present.down.empty() && present.silent.empty() && present.paused.empty()
        && !std::ranges::contains(present.symptoms, Symptom::Level::Alarm, &Symptom::level);
    return present.service == Service::Idle              ? "No requests are being observed."
        : present.service == Service::NoneSeen           ? "No responses were seen for {time}."
        : present.service == Service::Served && !seesAll ? "Responses are being observed."
                                                         : nullptr;
}

} // namespace lightcone::explain::episodes
