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
    std::vector<std::string> addresses{}; ///< the control addresses of some members
    TlsPtr tls{};
    Hello hello{};
    Duration timeout = std::chrono::seconds(2); ///< for a node's response to a status query
    std::vector<Address> peers{}; ///< peer addresses, if the user has also given any
};

/// A node's response on its control port.
struct AdminResponse
{
    std::string whyNot{}; ///< the error; empty if the request succeeded
    Welcome welcome{};
    Terms terms{};
    Bytes body{}; ///< the text of a TextReply, or a whole checkpoint
};

/// An operator's connections to the control ports of a cluster. The client replays no steps, so it
/// works with nodes of every build. Calls block; use the client from one thread at a time.
class AdminClient
{
public:
    explicit AdminClient(AdminPlan);
    AdminClient(const AdminClient&) = delete;
    AdminClient& operator=(const AdminClient&) = delete;
    ~AdminClient();

    /// Sends a message to several nodes at once. Returns the responses in the order of the
    /// addresses.
    std::vector<AdminResponse> sendToAll(const std::vector<std::string>& addresses,
                                         const ExplorerMessage&, Duration timeout);

    /// Polls all members for their status. Fails if no member responds.
    Result<ClusterHealth> health();

    /// Like health(), but if no member responds, returns the previously known members instead of
    /// failing.
    ClusterHealth healthOrLastKnown();

    /// Returns the control address of a member; call health() first. A user-supplied address at
    /// which the member has ever responded takes precedence over the address that the member
    /// advertises.
    [[nodiscard]] std::string controlAddressOf(const std::string& member) const;

    void setTimeout(Duration timeout) { m_plan.timeout = timeout; }

    /// Makes all blocking calls stop waiting. Thread-safe.
    void interrupt();

    /// Returns the response of the node that knows the most members. Call health() first.
    [[nodiscard]] const AdminResponse& fullestResponse() const { return m_known; }

    /// Returns the addresses at which clients reach the members. Call health() first.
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
    std::map<NodeId, std::string> m_respondingAddresses; ///< where each member has responded
    std::string m_whyNone; ///< the error of the last poll; empty if a member responded
    std::atomic<bool> m_interrupted{false};
};

} // namespace lightcone::real::cluster
