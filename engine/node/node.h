#pragma once

#include "engine/core/ids.h"
#include "engine/describe/layout.h"
#include "engine/describe/value.h"
#include "engine/node/effects.h"

#include <memory>
#include <string_view>

namespace lightcone::node {

/// The content of a node's disk: the result of applying all the protocol's writes. A driver keeps
/// one Disk for each node, with the writes that are durable.
class Disk
{
public:
    Disk() = default;
    virtual ~Disk() = default;
    [[nodiscard]] virtual std::unique_ptr<Disk> clone() const = 0;
    virtual void apply(const Payload& write) = 0;
    [[nodiscard]] virtual describe::Value describe() const = 0;
    virtual void encode(Bytes& out) const = 0;

    Disk& operator=(const Disk&) = delete;
    Disk& operator=(Disk&&) = delete;

protected:
    Disk(const Disk&) = default;
    Disk(Disk&&) = default;
};

/// A protocol's state machine on one node, as the drivers (the simulator, the host of a real node)
/// see it. A node has no threads, sockets, clocks, files or globals. The same state, Moment and
/// input give the same new state and the same effects.
class Node
{
public:
    Node() = default;
    virtual ~Node() = default;
    [[nodiscard]] virtual std::unique_ptr<Node> clone() const = 0;

    /// Called at the first boot and after each crash, with the disk content that survived.
    virtual void onStart(const Moment&, const Disk&, Effects&) = 0;
    virtual void onMessage(const Moment&, NodeId from, const Payload& message, Effects&) = 0;
    virtual void onTimer(const Moment&, TimerId, Effects&) = 0;
    virtual void onRequest(const Moment&, RequestId, const Payload& request, Effects&) = 0;

    /// Returns the complete state. Its shape is Card::state.
    [[nodiscard]] virtual describe::Value describe() const = 0;

    /// Returns one field of the state, without converting the other fields. If there is no such
    /// field, the result's exists() is false.
    [[nodiscard]] virtual describe::Value field(std::string_view name) const = 0;
    virtual void encode(Bytes& out) const = 0;

    /// Returns a reference to the record that encode() writes. Valid until the next step.
    [[nodiscard]] virtual describe::Object object() const = 0;

    Node& operator=(const Node&) = delete;
    Node& operator=(Node&&) = delete;

protected:
    Node(const Node&) = default;
    Node(Node&&) = default;
};

} // namespace lightcone::node
