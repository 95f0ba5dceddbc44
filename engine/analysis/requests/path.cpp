#include "engine/analysis/requests/path.h"

#include <algorithm>
#include <array>
#include <set>

namespace lightcone::analysis::requests {

std::string_view toText(Leg::Kind kind)
{
    constexpr std::array<std::string_view, 11> names{"line",    "travel",  "disk",   "work",
                                                     "queue",   "lock",    "timer",  "retry",
                                                     "silence", "stopped", "unknown"};
    return names.at(static_cast<std::size_t>(kind));
}

std::vector<NodeId> Path::nodes() const
{
    std::set<NodeId> found;
    for (const auto& leg : legs) {
        if (leg.node && !isClient(leg.node) && leg.kind != Leg::Kind::Stopped) {
            found.insert(leg.node);
        }
    }
    return {found.begin(), found.end()};
}

std::vector<Share> sharesOf(std::span<const Leg> legs)
{
    std::vector<Share> shares;
    for (const auto& leg : legs) {
        if (hasObstacles(leg.cause)) {
            addShare(shares, leg.share());
        }
    }
    return shares;
}

CausePtr mainCauseOf(std::span<const Leg> legs)
{
    Duration whole{};
    Duration hindered{};
    const Leg* longest = nullptr;
    for (const auto& leg : legs) {
        whole += leg.length();
        if (hasObstacles(leg.cause)) {
            hindered += leg.length();
        } else if (leg.cause && (longest == nullptr || leg.length() > longest->length())) {
            longest = &leg;
        }
    }
    if (hindered > whole / 3) {
        return sharesOf(legs).front().cause;
    }
    return longest != nullptr && longest->length() > whole / 3 ? longest->cause : nullptr;
}

} // namespace lightcone::analysis::requests
