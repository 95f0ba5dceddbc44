#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <memory>

namespace lightcone::real::cluster {

/// Ports of this machine for a cluster's nodes: peers listen on base() + 1 and up, control ports a
/// hundred above, as `lightcone-node init --base-port` wants them. While this object lives, no
/// other PortRange of any process includes them.
class PortRange
{
public:
    /// Fails if the machine has no free range. count: from 1 to 99.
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
