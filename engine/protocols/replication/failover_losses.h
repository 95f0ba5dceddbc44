#pragma once

#include "engine/node/loss.h"
#include "engine/protocols/replication/ledger.h"

#include <deque>
#include <map>
#include <vector>

namespace lightcone::protocols::replication {

/// The answered writes that failovers of async and semiSync have lost. The run reports those whose
/// answers have reached their clients.
class FailoverLosses
{
public:
    /// `answered`: the writes that this step answers.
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

    View m_view; ///< the newest view whose primary knows it
    std::deque<Write> m_kept; ///< the newest answered writes that are not lost
    std::map<RequestId, Write> m_lost;
    node::Losses m_losses;
};

} // namespace lightcone::protocols::replication
