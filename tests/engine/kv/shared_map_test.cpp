#include "engine/core/dice.h"
#include "engine/describe/change_encoder.h"
#include "engine/describe/codec.h"
#include "engine/kv/shared_map.h"

#include <gtest/gtest.h>

#include <map>
#include <string>

namespace lightcone::kv {
namespace {

TEST(SharedMap, ActsAndEncodesLikeAMapWhileCopiesStayUnchanged)
{
    using Numbers = SharedMap<std::uint64_t, std::string>;
    Dice dice(1);
    Numbers map;
    std::map<std::uint64_t, std::string> model;
    describe::ChangeEncoder encoder;
    Bytes known = describe::toBytes(map);
    for (int step = 0; step < 800; ++step) {
        const auto copy = map;
        for (int change = 0; change < 8; ++change) {
            const auto key = dice.below(200);
            if (step % 400 >= 100 || dice.chance(0.2)) { // It fills and empties twice.
                map.erase(key);
                model.erase(key);
            } else {
                map[key] = model[key] = std::to_string(step);
            }
            const auto other = dice.below(201);
            ASSERT_EQ(map.contains(other), model.contains(other));
            ASSERT_EQ(std::distance(map.from(other), map.end()),
                      std::distance(model.lower_bound(other), model.end()));
        }
        ASSERT_TRUE(describe::toBytes(copy) == known) << step;
        Bytes next;
        for (const auto& piece : encoder.next({&describe::layoutOf<Numbers>(), &map})) {
            next.append(piece.fresh).append(known, piece.from, piece.size);
        }
        ASSERT_TRUE(next == describe::toBytes(model)) << step;
        known = std::move(next);
    }
    EXPECT_TRUE(map.empty());
}

} // namespace
} // namespace lightcone::kv
