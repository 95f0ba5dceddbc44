/// Orders what is told under a title: the costs, their causes, and then what the cluster did.

#include "engine/explain/episodes/findings.h"
#include "engine/explain/episodes/wording/narrator.h"

#include <algorithm>

namespace lightcone::explain::episodes {

namespace {

void addToEffects(std::vector<Episode>& effects, const Episode& effect)
{
    const auto same = std::ranges::find_if(effects, [&](const Episode& each) {
        return isRepeatOf(each, effect) && effect.kind != Kind::CatchUp;
    });
    if (same == effects.end()) {
        effects.push_back(effect);
    } else {
        fold(*same, effect);
    }
}

/// The card's "3 sagas are undone" and "3 requests were undone" are one fact.
void mergeFailures(std::vector<Episode>& effects)
{
    for (auto& failed : effects) {
        for (auto& row : effects) {
            if (failed.is(Type::Failed) && row.is(Type::Labelled) && row.label == failed.label) {
                row.cost = failed.cost;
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
        const bool isShared = !episode.shared.empty() && isCost(each) && !each.parts.empty();
        if ((!isChange(each) || !episode.is(Type::Earlier)) && each.kind != Kind::Start
            && !isShared) {
            addToEffects(effects, each);
        }
    }
    for (const auto& each : episode.shared) {
        addToEffects(effects, each);
    }
    mergeFailures(effects);
    std::ranges::stable_sort(effects, {}, [](const Episode& each) {
        const std::array order{isChange(each),
                               each.is(Type::LostWrite),
                               each.is(Type::Outage),
                               failuresIn(each.cost) > 0 || each.is(Type::Stale),
                               each.is(Type::Slow, Type::Hanging),
                               isCost(each),
                               each.kind == Kind::Election,
                               each.kind != Kind::CatchUp};
        return std::ranges::find(order, true) - order.begin();
    });
    return effects;
}

} // namespace

EpisodeText formatEpisode(const Episode& episode, const trace::About& about, const render::Vocabulary& vocabulary)
{
    auto formatter = Narrator(episode, about, vocabulary).alone();
    std::string cause; // of the gravest cost that has one
    std::vector<std::string> reactions;
    for (const auto& effect : effectsOf(episode)) {
        const Narrator narrator(effect, about, vocabulary);
        const auto lines = narrator.under(episode);
        std::ranges::copy(
            lines,
            std::back_inserter(isChange(effect) || isCost(effect) ? formatter.lines : reactions));
        cause = cause.empty() && isCost(effect) && !lines.empty() ? narrator.reason() : cause;
    }
    if (!cause.empty() && episode.reasons.empty()) {
        formatter.lines.push_back(std::move(cause));
    }
    std::ranges::move(reactions, std::back_inserter(formatter.lines));
    return formatter;
}

} // namespace lightcone::explain::episodes
