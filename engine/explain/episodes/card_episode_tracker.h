#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"
#include "engine/trace/card_rows.h"
#include "engine/trace/state_source.h"

#include <bitset>
#include <functional>

namespace lightcone::explain::episodes {

using trace::fieldPathOf;

/// The first row of that name that fits the run's parameters; nullptr if there is none.
const node::EpisodeCard* findEpisodeCard(const trace::RunInfo&, std::string_view name);

/// See Present::stuck.
std::vector<Episode> stuckEpisodesIn(const std::vector<Episode>& findings, const trace::RunInfo&);

/// Finds the kinds of episodes that a protocol's card adds. A file brings its own card, so a row
/// that makes no sense finds nothing.
class CardEpisodeTracker
{
public:
    /// `changed` gets the episodes of rows that are faults or recoveries.
    CardEpisodeTracker(const ClusterTracker&, EpisodeCollector&,
                       std::function<void(Episode)> changed);

    [[nodiscard]] bool needsStates() const;
    /// A copy that adds to other findings.
    [[nodiscard]] CardEpisodeTracker copyFor(EpisodeCollector&) const;

    /// Returns the episode of a reply that reports a failure, which is not yet a finding. `states`
    /// may be nullptr.
    std::optional<Episode> handleEvent(EventId, const trace::Event&,
                                       const trace::StateSource* states);
    void handleLaneChange(const trace::LaneChange& before, const trace::LaneChange& after);
    void sample(EventId, Instant, const trace::MemberFields&);
    void tick(Instant now, Duration timeout);

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;

private:
    /// "Type condition"
    struct Pattern
    {
        std::string_view type{};
        std::string_view condition{};
    };

    struct CompiledRow
    {
        const node::EpisodeCard* card = nullptr;
        Pattern pattern{};
        trace::Kind eventKind = trace::Kind::Write;
        std::vector<bool> roles{}; ///< by enumerator
        std::vector<std::string> waits{};
        std::vector<std::string> paths{}; ///< that its words name
    };

    struct OpenEpisode
    {
        Episode episode;
        NodeId awaited{};
        node::Subject subject{};
        bool isReported = true; ///< it has lasted long enough
    };

    /// The row, the node, and the node that its state speaks of or the number of a subject.
    using Key = std::tuple<std::size_t, NodeId, std::uint64_t>;

    void addRow(const node::EpisodeCard&);
    [[nodiscard]] Episode episodeOf(const CompiledRow&, EventId, Instant, NodeId,
                                    const describe::Value*) const;
    std::optional<Episode> match(const CompiledRow&, EventId, const trace::Event&,
                                 const trace::StateSource*);
    void handleMarks(EventId, const trace::Event&);
    void handleMark(std::size_t row, const trace::MarkLog::Entry&);
    [[nodiscard]] node::Subject subjectOf(const CompiledRow&, const describe::Value*,
                                          std::uint64_t number) const;
    void attributeCause(OpenEpisode&, NodeId, Instant now) const;
    [[nodiscard]] bool isDeadlocked(const CompiledRow&, EventId, const trace::Event&,
                                    const trace::StateSource*);
    void sampleLocks(const Key&, OpenEpisode&, EventId, const trace::MemberFields&) const;
    void sampleRow(std::size_t row, NodeId, EventId, Instant, const trace::MemberFields&);
    void endEpisode(const Key&, EventId, Instant);

    const ClusterTracker* m_cluster;
    EpisodeCollector* m_findings;
    std::function<void(Episode)> m_changed;
    std::vector<CompiledRow> m_rows;
    std::bitset<256> m_eventKinds; ///< that rows are about
    bool m_hasWaitRows = false;
    std::uint64_t m_marks = 0; ///< that were read
    std::map<Key, OpenEpisode> m_openEpisodes;
    Duration m_timeout{};
    std::uint64_t m_statesRead = 0;
};

} // namespace lightcone::explain::episodes
