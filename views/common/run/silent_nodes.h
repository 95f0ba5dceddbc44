#pragma once

#include "engine/core/ids.h"
#include "engine/explain/episodes/episode.h"
#include "views/common/run/run_view.h"

#include <algorithm>
#include <vector>

namespace lightcone::common::run {

/// Returns the real nodes that send no data at the cursor's time. In imported logs, these are the
/// leaders that were replaced after their last log line.
inline std::vector<NodeId> silentNodes(RunView& run)
{
    using State = session::LiveNode::State;
    std::vector<NodeId> nodes;
    const bool isAtEnd = run.isOpen()
        && (run.cursor().followsEnd() || run.cursor().event().value >= run.eventCount());
    if (isAtEnd && run.showsRealNodes()) {
        for (const auto& node : run.snapshot().nodes) {
            if (node.state != State::Connected && node.state != State::Connecting) {
                nodes.push_back(node.id);
            }
        }
    }
    if (const auto& story = run.episodeLog()) {
        const auto now = run.cursor().instant();
        if (isAtEnd) {
            std::ranges::copy(story->status.silent, std::back_inserter(nodes));
        }
        for (const auto& episode : story->episodes) {
            if (episode.is(explain::episodes::EpisodeType::Silence) && !isAtEnd
                && episode.from <= now && (episode.open || now < episode.to)) {
                std::ranges::copy(episode.nodes, std::back_inserter(nodes));
            }
            if (episode.logged && episode.logged->gap == explain::episodes::LogGap::Ends
                && episode.from <= now) {
                nodes.push_back(episode.logged->gapOf);
            }
        }
    }
    std::ranges::sort(nodes);
    nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
    return nodes;
}

} // namespace lightcone::common::run
