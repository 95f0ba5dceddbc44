#include "engine/import/importer.h"
#include "engine/import/text/text_log.h"

#include <array>

namespace lightcone::importing {

std::span<const Importer> importers()
{
    static constexpr std::array all{
        Importer{"text", "a text log", recogniseTextLog, readTextLog},
    };
    return all;
}

} // namespace lightcone::importing
