#pragma once

#include "engine/describe/text.h"
#include "engine/real/systems/redis/launch.h"
#include "engine/real/systems/redis/redis.h"

namespace lightcone::real::systems::redis {

/// Member i listens on port 100 + i, and its proxy on 200 + i. The Sentinels are 4, 5 and 6.
inline ClusterLayout sampleLayout(const Parameters& parameters = {})
{
    ClusterLayout layout{{}, describe::toValue(parameters)};
    const auto members = membersOf(parameters).value();
    for (const auto& member : members) {
        const auto port = static_cast<std::uint16_t>(100 + member.id.value);
        layout.sites.push_back({member, port, port, static_cast<std::uint16_t>(port + 100)});
    }
    return layout;
}

} // namespace lightcone::real::systems::redis
