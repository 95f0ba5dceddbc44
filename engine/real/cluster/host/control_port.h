#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/real/cluster/host/input_log.h"
#include "engine/real/cluster/wire/connection.h"
#include "engine/real/cluster/wire/control.h"
#include "engine/real/cluster/wire/request_ages.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// The interface through which the control port accesses the node. All functions are called on the
/// host's thread, between two steps.
class ObservedNode
{
public:
    ObservedNode() = default;
    ObservedNode(const ObservedNode&) = delete;
    ObservedNode& operator=(const ObservedNode&) = delete;
    virtual ~ObservedNode() = default;

    [[nodiscard]] virtual const InputLog& inputLog() const = 0;

    /// Returns a hybrid time that is not earlier than any existing input log entry, and not later
    /// than any future entry.
    virtual HybridTime tick() = 0;

    /// Returns the machine's wall clock in nanoseconds since the Unix epoch.
    [[nodiscard]] virtual std::int64_t wallTime() const = 0;

    /// Returns the setup's parameters, encoded with describe::encode().
    [[nodiscard]] virtual Bytes parameters() const = 0;

    /// Returns the configuration as JSON, without secrets.
    [[nodiscard]] virtual std::string configuration() const = 0;

    /// Returns whether the node's configuration allows fault injection.
    [[nodiscard]] virtual bool allowsFaults() const = 0;

    /// Injects a fault. On an error, nothing has changed. The call does not return if the fault is
    /// a crash.
    virtual Result<void> injectFault(const Fault&, const std::string& by,
                                     const std::string& line) = 0;

    /// Merges the given roster into the node's roster, and stores the result durably.
    virtual Result<void> changeRoster(const Roster&)
    {
        return fail("this node cannot change its members");
    }

    using OnResponse = std::function<void(node::Answer, Bytes body)>;

    /// Sends a request to the node, as a client would. `done` is called at most once, on the same
    /// thread, and never if the protocol does not respond. Fails if the body is not a request of
    /// the protocol.
    virtual Result<void> submit(RequestId request, BytesView body, OnResponse done,
                                const RequestTimes&) = 0;

    /// Returns the newest pause or stall that the node had noticed at the last tick().
    [[nodiscard]] virtual Interruption interruption() const { return {}; }
};

struct ControlLimits
{
    std::size_t perFrame = std::size_t{256} << 10; ///< the max bytes of entries in one frame

    /// While this many bytes are queued for an explorer, no new entries are sent to that explorer.
    std::size_t window = std::size_t{4} << 20;

    /// An explorer that reads nothing for this long is disconnected.
    std::chrono::milliseconds stallTimeout{10'000};

    /// The interval between watermarks.
    std::chrono::milliseconds watermarkInterval{50};
};

/// The control port of a node, which serves any number of explorers. The class has no socket and no
/// timer: the host passes connections in and calls flush() every few milliseconds. The node never
/// waits for an explorer; a slow explorer is disconnected and told the reason.
class ControlPort
{
public:
    using Now = std::chrono::milliseconds; ///< time since any fixed moment; never decreases

    explicit ControlPort(ObservedNode& watched, ControlLimits limits = {});
    ~ControlPort();
    ControlPort(const ControlPort&) = delete;
    ControlPort& operator=(const ControlPort&) = delete;

    /// Adds an accepted connection and returns its receiver. Observers may watch; operators may
    /// also send requests and inject faults; other roles may do nothing.
    ReceiverPtr addConnection(const ConnectionPtr&);

    /// Returns why this role may not use the control port, or an empty string if it may.
    [[nodiscard]] static std::string whyRoleIsRejected(Role);

    /// Sends new entries to all explorers.
    void flush(Now);

    /// Sends the last entries and closes all connections, before a clean stop.
    void close(const std::string& why);

    [[nodiscard]] std::size_t explorerCount() const;

private:
    class ExplorerConnection;
    class Encoder;

    ObservedNode& m_watched;
    ControlLimits m_limits;
    std::vector<std::weak_ptr<ExplorerConnection>> m_connections;
    Now m_now{};
    std::unique_ptr<Encoder> m_encoder;
};

} // namespace lightcone::real::cluster
