#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"
#include "engine/trace/card_rows.h"
#include "engine/trace/state_source.h"

#include <bitset>
#include <functional>

namespace lightcone::explain::episodes {

using trace::fieldPathOf;

/// Returns the first episode row of the protocol's card that has this name and applies to the run's
/// parameters, or nullptr.
const node::EpisodeCard* findEpisodeCard(const trace::RunInfo&, std::string_view name);

/// Returns the value of ClusterStatus::stuck for the given findings.
std::vector<Episode> stuckEpisodesIn(const std::vector<Episode>& findings, const trace::RunInfo&);

/// Detects the protocol-specific episodes that the rows of a protocol's card declare. A trace file
/// contains its own card, so invalid rows are possible; they match nothing.
class CardEpisodeTracker
{
public:
    /// `changed` is called for each episode whose row declares a fault or a recovery.
    CardEpisodeTracker(const ClusterTracker&, EpisodeCollector&,
                       std::function<void(Episode)> changed);

    [[nodiscard]] bool needsStates() const;
    /// Returns a copy of this tracker that adds its episodes to the given collector.
    [[nodiscard]] CardEpisodeTracker copyFor(EpisodeCollector&) const;

    /// If the event is a reply that reports a failure, returns its episode without adding it to the
    /// collector. `states` may be nullptr.
    std::optional<Episode> handleEvent(EventId, const trace::Event&,
                                       const trace::StateSource* states);
    void handleLaneChange(const trace::LaneChange& before, const trace::LaneChange& after);
    void sample(EventId, Instant, const trace::MemberFields&);
    void tick(Instant now, Duration timeout);

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;

private:
    /// A row's pattern, split from the text "Type condition".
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
        std::vector<bool> roles{}; ///< indexed by the role's enumerator
        std::vector<std::string> waits{};
        std::vector<std::string> paths{}; ///< the field paths that the row's texts refer to
    };

    struct OpenEpisode
    {
        Episode episode;
        NodeId awaited{};
        node::Subject subject{};
        bool isReported = true; ///< true once the episode has lasted long enough to be listed
        /// The owners of locks that are in the episode's state, and when each was first sampled.
        std::map<std::uint64_t, Instant> ownersSince{};
    };

    /// Identifies an open episode by its row, its node, and either the peer that the node's state
    /// refers to or the number of a subject.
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
    void sampleLocks(const Key&, OpenEpisode&, EventId, Instant, const trace::MemberFields&) const;
    void sampleRow(std::size_t row, NodeId, EventId, Instant, const trace::MemberFields&);
    void endEpisode(const Key&, EventId, Instant);

    const ClusterTracker* m_cluster;
    EpisodeCollector* m_findings;
    std::function<void(Episode)> m_changed;
    std::vector<CompiledRow> m_rows;
    std::bitset<256> m_eventKinds; ///< the event kinds that at least one row matches
    bool m_hasWaitRows = false;
    std::uint64_t m_marks = 0; ///< the number of marks read so far
    std::map<Key, OpenEpisode> m_openEpisodes;
    Duration m_timeout{};
    std::uint64_t m_statesRead = 0;
};

} // namespace lightcone::explain::episodes
