#pragma once

#include "engine/describe/text.h"
#include "engine/kv/operation.h"
#include "tests/support/seeds.h"

#include <utility>

namespace lightcone::test {

/// Adds low-bandwidth links and closed connections to a plan's faults. Values and snapshot chunks
/// become large enough to fill the catch-up window of a lagging node.
template <class P>
SeedPlan onNarrowLinks(SeedPlan plan)
{
    plan.chaos.bandwidths = true;
    plan.chaos.closes = true;
    plan.request = [small = plan.request](Dice& dice, std::uint32_t number) {
        auto request = node::payloadAs<typename P::Request>(*small(dice, number));
        if (auto* put = std::get_if<kv::Put>(&request)) {
            put->value.append(dice.below(1500), '.');
        }
        return node::makePayload(std::move(request));
    };
    plan.vary = [vary = plan.vary](SeedPlan& each, Dice& dice) {
        vary(each, dice);
        const auto window = 600 + dice.below(8000);
        const auto log = dice.below(3) * 20'000;
        const auto settings =
            fmt::format("snapshotChunk=4096 catchUpWindow={} catchUpLog={}", window, log);
        each.setup =
            each.protocol->setup(describe::parseFields(each.setup->parameters, settings).value())
                .value();
    };
    return plan;
}

} // namespace lightcone::test
