#pragma once

namespace lightcone::sim {

/// The saved disks of a world.
class Backups
{
};

} // namespace lightcone::sim
