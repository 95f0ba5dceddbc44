/// Orders what is told under a title: the costs, their causes, and then what the cluster did.

#include "engine/explain/episodes/episode_collector.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"

#include <algorithm>

namespace lightcone::explain::episodes {

namespace {

void addToEffects(std::vector<Episode>& effects, const Episode& effect)
{
    const auto same = std::ranges::find_if(effects, [&](const Episode& each) {
        return isRepeatOf(each, effect) && effect.kind != EpisodeKind::CatchUp;
    });
    if (same == effects.end()) {
        effects.push_back(effect);
    } else {
        mergeRepeat(*same, effect);
    }
}

/// The card's "3 sagas are undone" and "3 requests were undone" are one fact.
void mergeFailures(std::vector<Episode>& effects)
{
    for (auto& failed : effects) {
        for (auto& row : effects) {
            if (failed.is(EpisodeType::Failed) && row.is(EpisodeType::Labelled)
                && row.label == failed.label) {
                row.impact = failed.impact;
                row.reasons = failed.reasons;
                row.faults = failed.faults;
                (row.count >= failed.count ? failed : row).count = 0;
            }
        }
    }
    std::erase_if(effects, [](const Episode& each) { return each.count == 0; });
}

/// One of each name, the gravest first. A fault has all costs that met it.
std::vector<Episode> effectsOf(const Episode& episode)
{
    std::vector<Episode> effects;
    for (const auto& each : episode.consequences) {
        const bool isShared =
            !episode.shared.empty() && isClientImpact(each) && !each.parts.empty();
        if ((!isFaultOrRecovery(each) || !episode.is(EpisodeType::Earlier))
            && each.kind != EpisodeKind::Start && !isShared) {
            addToEffects(effects, each);
        }
    }
    for (const auto& each : episode.shared) {
        addToEffects(effects, each);
    }
    mergeFailures(effects);
    std::ranges::stable_sort(effects, {}, [](const Episode& each) {
        const std::array order{isFaultOrRecovery(each),
                               each.is(EpisodeType::LostWrite),
                               each.is(EpisodeType::Outage),
                               failuresIn(each.impact) > 0 || each.is(EpisodeType::Stale),
                               each.is(EpisodeType::Slow, EpisodeType::Hanging),
                               isClientImpact(each),
                               each.kind == EpisodeKind::Election,
                               each.kind != EpisodeKind::CatchUp};
        return std::ranges::find(order, true) - order.begin();
    });
    return effects;
}

} // namespace

EpisodeText formatEpisode(const Episode& episode, const trace::RunInfo& about,
                          const render::Vocabulary& vocabulary)
{
    auto formatter = EpisodeFormatter(episode, about, vocabulary).formatWithCauses();
    std::string cause; // of the gravest cost that has one
    std::vector<std::string> reactions;
    for (const auto& effect : effectsOf(episode)) {
        const EpisodeFormatter narrator(effect, about, vocabulary);
        const auto lines = narrator.nestedLines(episode);
        std::ranges::copy(lines,
                          std::back_inserter(isFaultOrRecovery(effect) || isClientImpact(effect)
                                                 ? formatter.lines
                                                 : reactions));
        cause = cause.empty() && isClientImpact(effect) && !lines.empty()
            ? narrator.reasonSentence()
            : cause;
    }
    if (!cause.empty() && episode.reasons.empty()) {
        formatter.lines.push_back(std::move(cause));
    }
    std::ranges::move(reactions, std::back_inserter(formatter.lines));
    return formatter;
}

} // namespace lightcone::explain::episodes
