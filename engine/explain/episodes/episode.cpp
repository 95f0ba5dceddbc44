#include "engine/explain/episodes/episode.h"

#include "engine/explain/episodes/card_episode_tracker.h"
#include "engine/render/drawing/meaning.h"

#include <array>

namespace lightcone::explain::episodes {

std::string Episode::name() const
{
    constexpr std::array names{
        "",          "start",         "earlier",    "crash",       "stop",       "diskFull",
        "pause",     "silence",       "partition",  "cut",         "close",      "request",
        "message",   "diskReplaced",  "link",       "network",     "rule",       "clock",
        "disk",      "restart",       "resume",     "answer",      "heal",       "join",
        "elected",   "failover",      "unwon",      "stepDown",    "rival",      "outage",
        "refused",   "failed",        "unanswered", "hanging",     "slow",       "overload",
        "backlog",   "stale",         "lag",        "catchUp",     "divergence", "lostWrite",
        "condition", "silentAddress", "unasked",    "leads",       "added",      "removed",
        "full",      "cpu",           "failedSpan", "missedWrite", "heardLate"};
    static_assert(names.size() == static_cast<std::size_t>(EpisodeType::HeardLate) + 1);
    return is(EpisodeType::Labelled, EpisodeType::Condition)
        ? label
        : names.at(static_cast<std::size_t>(type));
}

const node::EpisodeCard* findEpisodeCard(const trace::RunInfo& about, std::string_view name)
{
    const auto& rows = about.card.pictures.episodes;
    const auto found = std::ranges::find_if(rows, [&](const auto& row) {
        return row.name == name && render::ValueFormatter(about, &about.parameters).holds(row.when);
    });
    return found != rows.end() ? &*found : nullptr;
}

} // namespace lightcone::explain::episodes
