#pragma once

#include "engine/real/systems/system.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// Finds writes of clients that are not ours, such as etcdctl: an entry that none of our requests
/// explains, or more changes than they can have made. Doubt hides one, and never invents one.
class OutsideWriteDetector
{
public:
    struct OutsideWrite
    {
        NodeId member;
        std::optional<std::string> key; ///< none: any key
        EventId after; ///< it has taken effect after this event, if at all
    };

    explicit OutsideWriteDetector(const System&);

    /// Sees the same events as a Checker. It tells each key once, and nothing after any key.
    std::vector<OutsideWrite> onEvent(EventId, const trace::Event&);

    /// A poll begins. last: the newest event.
    void onPollStarted(NodeId, EventId last);

    /// Takes that poll's Reading::changes.
    std::optional<OutsideWrite> onPoll(NodeId, const std::optional<ChangeCount>&);

    /// Whether a poll could find a write that no message shows.
    [[nodiscard]] bool dependsOnPollsOf(NodeId) const;

private:
    using Effect = std::pair<std::optional<std::string>, std::string>;

    /// Counts of our writes to one process.
    struct WriteCounts
    {
        std::int64_t possible = 0; ///< all but those that have certainly changed nothing
        std::int64_t done = 0;
        std::int64_t doneWhenAsked = 0;
        EventId asked{};
        std::optional<std::string> series{};
        std::int64_t surplus = 0; ///< at most so many changes of the series were not ours
        EventId surplusAt{}; ///< at the poll that began here
    };

    struct OpenWrite
    {
        NodeId member; ///< none once that process has ended
        std::vector<LoggedWrite> logged;
    };

    void request(EventId, const trace::Event&);
    void reply(const trace::Event&);
    bool takeOwn(const LoggedWrite&);
    std::optional<OutsideWrite> reportOnce(OutsideWrite);

    const System* m_system;
    std::map<EventId, OpenWrite> m_open;
    std::multiset<Effect> m_unlogged; ///< our writes that no entry has shown yet
    std::set<std::pair<std::uint64_t, std::uint64_t>> m_positions; ///< of the entries so far
    std::map<NodeId, WriteCounts> m_accounts;
    std::set<std::string> m_reportedKeys;
    bool m_reportedAnyKey = false;
};

} // namespace lightcone::real::systems
