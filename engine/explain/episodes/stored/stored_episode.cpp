#include "engine/explain/episodes/stored/stored_episode.h"

#include "engine/describe/described.h"
#include "engine/explain/episodes/episode_text.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

Episode episodeOfLines(LoggedEpisode logged)
{
    constexpr std::array<std::pair<EpisodeKind, EpisodeType>, 12> kinds{
        {{EpisodeKind::Election, EpisodeType::Elected},
         {EpisodeKind::Election, EpisodeType::Leads},
         {EpisodeKind::Election, EpisodeType::Unwon},
         {EpisodeKind::Election, EpisodeType::StepDown},
         {EpisodeKind::Fault, EpisodeType::Stop},
         {EpisodeKind::Fault, EpisodeType::Crash},
         {EpisodeKind::OfProtocol, EpisodeType::Added},
         {EpisodeKind::OfProtocol, EpisodeType::Removed},
         {EpisodeKind::Fault, EpisodeType::Full},
         {EpisodeKind::OfProtocol, EpisodeType::FailedSpan},
         {EpisodeKind::OfProtocol, EpisodeType::Labelled},
         {EpisodeKind::OfProtocol, EpisodeType::Labelled}}};
    const auto& [kind, type] = kinds.at(static_cast<std::size_t>(logged.kind));
    Episode episode{kind, type};
    if (type == EpisodeType::Labelled) {
        episode.label = logged.kind == LoggedKind::FatalError ? "fatalError" : "unitFailed";
    }
    episode.nodes = {logged.node};
    episode.formerLeader = logged.former;
    episode.epoch = logged.term.value_or(0);
    episode.amount = logged.campaigns;
    episode.timeResolution = logged.grain;
    episode.logged = std::move(logged);
    return episode;
}

} // namespace

node::PayloadPtr payloadOf(const LoggedEpisode& logged, const trace::RunInfo& about,
                           const trace::Logged& line)
{
    static const auto shape = [] {
        auto record = *describe::shapeOf<node::Text>();
        record.fields.push_back({std::string(loggedEpisodeField),
                                 describe::shapeOf<LoggedEpisode>(), describe::Facet::Detail});
        record.fields.push_back({std::string(trace::loggedField),
                                 describe::shapeOf<trace::Logged>(), describe::Facet::Detail});
        return std::make_shared<const describe::Shape>(std::move(record));
    }();
    auto text = formatEpisode(episodeOfLines(logged), about, {});
    for (const auto& sentence : text.lines) {
        text.title += "\n" + sentence;
    }
    Bytes bytes;
    ByteWriter writer(bytes);
    describe::encode(text.title, writer);
    describe::encode(logged, writer);
    describe::encode(line, writer);
    return node::recordedPayload(shape, std::move(bytes)).value();
}

std::optional<Episode> storedEpisodeOf(const trace::Trace& trace, EventId id)
{
    const auto& event = trace[id];
    const auto value = event.payload ? event.payload->describe() : describe::Value();
    const auto* field = value.exists() ? value.find(loggedEpisodeField) : nullptr;
    if (field == nullptr) {
        return std::nullopt;
    }
    auto logged = describe::fromValue<LoggedEpisode>(*field);
    if (!logged) {
        return std::nullopt;
    }
    auto evidence = std::move(logged->evidence);
    std::erase_if(evidence, [id](EventId each) { return !each || each >= id; });
    std::ranges::sort(evidence);
    auto episode = episodeOfLines(std::move(*logged));
    episode.evidence = evidence.empty() ? std::vector{id} : std::move(evidence);
    episode.event = episode.evidence.front();
    episode.from = trace[episode.event].at;
    episode.to = event.at;
    return episode;
}

} // namespace lightcone::explain::episodes
