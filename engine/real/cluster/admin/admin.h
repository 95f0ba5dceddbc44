#pragma once

#include "engine/real/cluster/admin/health.h"
#include "engine/real/cluster/transport/transport.h"
#include "engine/real/cluster/wire/control.h"

#include <boost/asio/io_context.hpp>

#include <atomic>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

struct AdminPlan
{
    std::vector<std::string> addresses{}; ///< control ports of some members
    TlsPtr tls{};
    Hello hello{};
    Duration timeout = std::chrono::seconds(2); ///< for a node's status
    std::vector<Address> peers{}; ///< the peer ports that were given too
};

/// What a node answered on its control port.
struct AdminResponse
{
    std::string whyNot{}; ///< empty if the request succeeded
    Welcome welcome{};
    Terms terms{};
    Bytes body{}; ///< the text of a TextReply, or a whole checkpoint
};

/// An operator's connections to the control ports of a cluster. It repeats no steps, so it works
/// with every build. Calls block; use it from one thread at a time.
class AdminClient
{
public:
    explicit AdminClient(AdminPlan);
    AdminClient(const AdminClient&) = delete;
    AdminClient& operator=(const AdminClient&) = delete;
    ~AdminClient();

    /// Sends a message to several nodes at once. The answers have the order of the addresses.
    std::vector<AdminResponse> sendToAll(const std::vector<std::string>& addresses,
                                         const ExplorerMessage&, Duration timeout);

    /// Asks all members. Fails if none answers.
    Result<ClusterHealth> health();

    /// The same, but if none answers, it has the members that were known before.
    ClusterHealth healthOrLastKnown();

    /// After health(): where a member is reached. A given address at which it has ever answered
    /// wins over the one that it names.
    [[nodiscard]] std::string controlAddressOf(const std::string& member) const;

    void setTimeout(Duration timeout) { m_plan.timeout = timeout; }

    /// No call waits any longer. Safe on any thread.
    void interrupt();

    /// After health(): the answer of the node that knows the most members.
    [[nodiscard]] const AdminResponse& fullestResponse() const { return m_known; }

    /// After health(): where clients reach the members.
    [[nodiscard]] std::vector<Address> peerAddresses() const;

    [[nodiscard]] const AdminPlan& plan() const { return m_plan; }

private:
    class NodeChannel;
    [[nodiscard]] const std::string& controlAddressOf(const MemberAddress&) const;
    void fetchConfigurations(std::map<std::string, AdminResponse>& byAddress);

    AdminPlan m_plan;
    boost::asio::io_context m_io{1};
    std::map<std::string, std::shared_ptr<NodeChannel>> m_channels;
    AdminResponse m_known;
    std::map<NodeId, std::string> m_respondingAddresses; ///< where members have answered
    std::string m_whyNone; ///< of the last survey; empty if a member has answered
    std::atomic<bool> m_interrupted{false};
};

} // namespace lightcone::real::cluster
