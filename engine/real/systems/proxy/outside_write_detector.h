#pragma once

#include "engine/real/systems/system.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// Detects writes by outside clients, such as etcdctl. The evidence is a log entry that none of
/// Lightcone's requests explains, or more changes than these requests can have made. When in doubt,
/// the detector reports nothing, so it may miss a write but never invents one.
class OutsideWriteDetector
{
public:
    struct OutsideWrite
    {
        NodeId member;
        std::optional<std::string> key; ///< nullopt if any key may have been written
        EventId after; ///< the write took effect after this event, if at all
    };

    explicit OutsideWriteDetector(const System&);

    /// Receives the same events as a Checker, and returns the outside writes that the event
    /// reveals. Reports each key once. After a write to an unknown key, reports nothing more.
    std::vector<OutsideWrite> onEvent(EventId, const trace::Event&);

    /// Notes the start of a poll. `last` is the newest event.
    void onPollStarted(NodeId, EventId last);

    /// Checks the MemberStatus::changes of that poll, and returns an outside write if they reveal
    /// one.
    std::optional<OutsideWrite> onPoll(NodeId, const std::optional<ChangeCount>&);

    /// Returns true if a poll of the member could reveal a write that no message shows.
    [[nodiscard]] bool dependsOnPollsOf(NodeId) const;

private:
    using Effect = std::pair<std::optional<std::string>, std::string>;

    /// Counts of Lightcone's writes to one process.
    struct WriteCounts
    {
        std::int64_t possible = 0; ///< all writes except those that certainly changed nothing
        std::int64_t done = 0;
        std::int64_t doneWhenAsked = 0;
        EventId asked{};
        std::optional<std::string> series{};
        /// An upper bound on the changes in the series that Lightcone did not make.
        std::int64_t surplus = 0;
        EventId surplusAt{}; ///< `surplus` is from the poll that began at this event
    };

    struct OpenWrite
    {
        NodeId member; ///< none once the member's process has ended
        std::vector<LoggedWrite> logged;
    };

    void request(EventId, const trace::Event&);
    void reply(const trace::Event&);
    bool takeOwn(const LoggedWrite&);
    std::optional<OutsideWrite> reportOnce(OutsideWrite);

    const System* m_system;
    std::map<EventId, OpenWrite> m_open;
    std::multiset<Effect> m_unlogged; ///< Lightcone's writes that no log entry has shown yet
    /// The positions of the log entries so far.
    std::set<std::pair<std::uint64_t, std::uint64_t>> m_positions;
    std::map<NodeId, WriteCounts> m_accounts;
    std::set<std::string> m_reportedKeys;
    bool m_reportedAnyKey = false;
};

} // namespace lightcone::real::systems
