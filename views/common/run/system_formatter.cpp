#include "views/common/run/system_formatter.h"

#include "engine/modules/modules.h"
#include "engine/real/systems/module.h"
#include "engine/trace/capabilities.h"

#include <algorithm>

namespace lightcone::common::run {

QString SystemFormatter::cutDescription(bool loses)
{
    return loses ? tr("A cut link drops messages: they never arrive.")
                 : tr("A cut link buffers data and delivers it after healing, unless a node has "
                      "closed the connection.");
}

QString SystemFormatter::cutDescription(const trace::RunInfo& about)
{
    if (!trace::capabilitiesOf(about).proxiesLinks || !modules::load<real::systems::Module>()) {
        return {};
    }
    static const auto offers = modules::loaded<real::systems::Module>().supportedSystems();
    const auto offer =
        std::ranges::find_if(offers, [&](const real::systems::SupportedSystem& each) {
            return each.card->id == about.card.id;
        });
    return offer != offers.end() ? cutDescription(offer->cutsDropMessages) : QString();
}

std::optional<Duration> SystemFormatter::polledStateAge(const trace::NodeState& node)
{
    const auto* age = node.state.exists() ? node.state.find("age") : nullptr;
    return age != nullptr && age->kind() == describe::ShapeKind::Duration
        ? std::optional(age->asDuration())
        : std::nullopt;
}

} // namespace lightcone::common::run
