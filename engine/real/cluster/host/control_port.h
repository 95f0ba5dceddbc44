#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/real/cluster/host/input_log.h"
#include "engine/real/cluster/released.h"
#include "engine/real/cluster/wire/connection.h"
#include "engine/real/cluster/wire/control.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// What the control port needs of the node. Called on the host's thread, between two steps.
class ObservedNode
{
public:
    ObservedNode() = default;
    ObservedNode(const ObservedNode&) = delete;
    ObservedNode& operator=(const ObservedNode&) = delete;
    virtual ~ObservedNode() = default;

    [[nodiscard]] virtual const InputLog& inputLog() const = 0;

    /// A hybrid time that is not earlier than any existing entry and not later than any future one.
    virtual HybridTime tick() = 0;

    /// The machine's wall clock: nanoseconds since the Unix epoch.
    [[nodiscard]] virtual std::int64_t wallTime() const = 0;

    /// describe::encode() of the setup's parameters.
    [[nodiscard]] virtual Bytes parameters() const = 0;

    /// For explorers of earlier releases.
    [[nodiscard]] virtual std::optional<LegacyNodeFormat> legacyFormat() const
    {
        return std::nullopt;
    }

    /// The configuration as JSON, without secrets.
    [[nodiscard]] virtual std::string configuration() const = 0;

    /// Whether the node's configuration allows fault injection.
    [[nodiscard]] virtual bool allowsFaults() const = 0;

    /// Injects a fault. On an error nothing has changed. A crash does not return.
    virtual Result<void> injectFault(const Fault&, const std::string& by,
                                     const std::string& line) = 0;

    /// Merges the roster into the node's own, durably.
    virtual Result<void> changeRoster(const Roster&)
    {
        return fail("this node cannot change its members");
    }

    using OnResponse = std::function<void(node::Answer, Bytes body)>;

    /// Sends a request to the node, as a client would. `done` is called at most once, on the same
    /// thread; never, if the protocol does not answer. The error: the body is not a request of the
    /// protocol.
    virtual Result<void> submit(RequestId request, BytesView body, OnResponse done) = 0;
};

struct ControlLimits
{
    std::size_t perFrame = std::size_t{256} << 10; ///< bytes of entries

    /// When this many bytes wait for an explorer, it gets no new entries for a while.
    std::size_t window = std::size_t{4} << 20;

    /// An explorer that reads nothing for this long is disconnected.
    std::chrono::milliseconds stallTimeout{10'000};

    /// The interval between watermarks.
    std::chrono::milliseconds watermarkInterval{50};
};

/// The control port of a node, for any number of explorers. It has no socket and no clock: the host
/// passes connections in and calls flush() every few milliseconds. The node never waits for an
/// explorer; one that is too slow is disconnected with the reason.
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
    ReceiverPtr addConnection(const ConnectionPtr&, std::uint32_t wire = newestWire);

    /// Nothing if an explorer with this wire gets the node as it is.
    [[nodiscard]] std::optional<LegacyNodeFormat> legacyFormatFor(std::uint32_t wire) const
    {
        return wire < deadlineWire ? m_watched.legacyFormat() : std::nullopt;
    }

    /// Why a role may not use the control port; empty when it may.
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
