#pragma once

#include "engine/real/cluster/mirror/input.h"
#include "engine/real/cluster/recorder/flight_head.h"

namespace lightcone::real::cluster {

/// Converts the states, disks, payloads and timers in recorded inputs from the recording's layout
/// to this build's. Fields, alternatives and timers match by name, and new fields get their
/// defaults.
class InputConverter
{
public:
    /// The head must have all types of its layout, and must outlive the converter.
    InputConverter(const FlightHead&, const node::Protocol&, node::SetupPtr);

    /// Returns false if the input has no equivalent in this build.
    [[nodiscard]] bool convert(mirror::Input&) const;

private:
    bool convert(Input&) const;
    bool convert(Checkpoint&, NodeId) const;
    bool convertState(Bytes&, NodeId) const;
    bool convertDisk(Bytes&) const;
    bool convertPayload(Bytes&, node::PayloadRole, const describe::ShapePtr& stored) const;
    bool convertTimer(std::uint16_t& kind) const;

    const FlightHead* m_head;
    const node::Protocol* m_protocol;
    node::SetupPtr m_setup;
    FlightLayout m_changed; ///< the recording's types, but nullptr for those that have not changed
};

} // namespace lightcone::real::cluster
