#include "engine/trace/file_access.h"

#include "engine/trace/capabilities.h"

namespace lightcone::trace {

FileAccess fileAccessOf(const RunInfo& about)
{
    // A run holds only generated data if Lightcone started its nodes and sent all its requests.
    const auto source = capabilitiesOf(about);
    const bool isGenerated = source.seesStart && !source.othersMayWrite && !source.readsLines;
    return isGenerated ? FileAccess::Ordinary : FileAccess::Private;
}

} // namespace lightcone::trace
