#pragma once

#include "engine/real/cluster/mirror/node_subscription.h"
#include "engine/real/cluster/source/live_source.h"

#include <deque>
#include <string>

namespace lightcone::real::cluster {

/// The connection to one node. It passes inputs to the subscription and answers to the caller.
class LiveSource::NodeConnection final : public NodeObserver
{
public:
    NodeConnection(LiveSource& source, const MemberAddress& member);

    Result<ExplorerMessage> onOpened(const Welcome&) override;
    Result<void> onNodeMessage(NodeMessage&) override;
    void onClosed(const std::string& why) override;
    void onFailed(const std::string& why, bool absent, bool rejected) override;

    /// Sends a fault in the form that the node understands. Returns false if it is not connected.
    bool inject(InjectFault);

    /// Records that the node is silent, and reconnects if its steps can no longer be repeated.
    void checkFollowed();

    /// From a poll, which may also have found the node at another address.
    void updateStatus(const NodeStatus&);

    /// For how long the run has lacked an input that the node's status has counted.
    [[nodiscard]] Duration replayLag();

    [[nodiscard]] const session::LiveNode& status() const { return m_status; }
    [[nodiscard]] ControlClient* controlClient()
    {
        return m_controlClient ? &*m_controlClient : nullptr;
    }
    [[nodiscard]] NodeId id() const { return m_status.id; }

private:
    void dial();
    [[nodiscard]] bool mayBeAbsent() const;
    Error fallBackToPolling(std::string why);
    void setState(session::LiveNode::State state, std::string why);
    Result<void> onTerms(const Terms&);

    LiveSource* m_source;
    MemberAddress m_member;
    bool m_isForwarded = false; ///< then a closed port says nothing about its process
    bool m_usesPolling = false;
    std::string m_settings; ///< see Hint::Kind::Settings
    std::deque<std::pair<Duration, std::int64_t>> m_counted; ///< when it had how many inputs
    session::LiveNode m_status;
    mirror::NodeSubscription m_subscription;
    Welcome m_welcome; ///< the newest one
    bool m_wasHeard = false; ///< connected at least once since its process last ended
    Duration m_lastHeard = realTime();
    Duration m_checked = m_lastHeard;
    Duration m_beganAnew{};
    std::optional<ControlClient> m_controlClient;
};

} // namespace lightcone::real::cluster
