#include "engine/picture/drawing/utilisation.h"

namespace lightcone::picture {

std::string utilisationText(const trace::About& about, const trace::Utilisation& busy,
                            const Words& words)
{
    const auto what = busy.resource == trace::Resource::Cpu ? words.said("processor")
        : busy.resource == trace::Resource::Uplink
        ? words.said("all its links")
        : fill(words.said("link to {}"), {about.nameOf(busy.peer)});
    return what + " " + std::to_string(busy.percent) + " %";
}

} // namespace lightcone::picture
