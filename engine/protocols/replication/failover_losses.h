#pragma once

#include "engine/node/loss.h"
#include "engine/protocols/replication/ledger.h"

#include <deque>
#include <map>
#include <vector>

namespace lightcone::protocols::replication {

/// Tracks acknowledged writes that a failover has lost, with async or semiSync. The run reports a
/// lost write only if its response reached the client.
class FailoverLosses
{
public:
    /// Updates the losses after a step. `answered` holds the writes that the step acknowledges.
    void observe(const Step&, EventId, const std::vector<Acknowledgements::Write>& answered);

    [[nodiscard]] const std::vector<node::Loss>& list() const { return m_losses.list; }

    [[nodiscard]] auto remembered() const { return std::tie(m_view, m_kept, m_lost, m_losses); }

private:
    struct Write
    {
        RequestId request{};
        Token position{};
        std::string key{};
    };

    void reviveWrites(const Replication& primary);
    void loseWrites(const Replication& primary, EventId);
    void forgetLoss(RequestId);

    View m_view; ///< the newest view that its primary has installed
    std::deque<Write> m_kept; ///< the newest acknowledged writes that are not lost
    std::map<RequestId, Write> m_lost;
    node::Losses m_losses;
};

} // namespace lightcone::protocols::replication
