#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <memory>

namespace lightcone::real::cluster {

/// Reserves local ports for a cluster's nodes. Peer ports start at base() + 1 and control ports are
/// 100 higher, as `lightcone-node init --base-port` expects. While this object exists, no other
/// PortRange in any process includes these ports.
class PortRange
{
public:
    /// Reserves ports for `count` nodes (1 to 99). Fails if the machine has no free range.
    static Result<PortRange> reserve(int count);

    PortRange(PortRange&&) noexcept;
    PortRange& operator=(PortRange&&) noexcept;
    PortRange(const PortRange&) = delete;
    PortRange& operator=(const PortRange&) = delete;
    ~PortRange();

    [[nodiscard]] std::uint16_t base() const { return m_base; }

private:
    struct Reservation;
    PortRange(std::uint16_t base, std::unique_ptr<Reservation>);

    std::uint16_t m_base;
    std::unique_ptr<Reservation> m_reservation;
};

} // namespace lightcone::real::cluster
