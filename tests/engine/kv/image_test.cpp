#include "engine/core/dice.h"
#include "engine/kv/image.h"

#include <gtest/gtest.h>

namespace lightcone::kv {
namespace {

TEST(Image, IsReadBackAndGarbageIsAnError)
{
    Store store(7);
    for (std::uint32_t i = 1; i <= 5; ++i) {
        store.apply({clientId(i), i}, Put{"k" + std::to_string(i), "välue\n"});
    }
    const auto image = imageOf(store);
    EXPECT_EQ(storeFrom(image).value(), store);
    EXPECT_EQ(storeFrom(imageOf(Store())).value(), Store());
    EXPECT_FALSE(storeFrom("").has_value());
    EXPECT_FALSE(storeFrom("0").has_value());
    for (const char wrong : {'/', ':', '`', 'g', 'A', '\xb0'}) {
        EXPECT_FALSE(storeFrom(image.substr(0, image.size() - 1) + wrong).has_value()) << wrong;
    }
    EXPECT_FALSE(storeFrom(image + "00").has_value());
    EXPECT_FALSE(storeFrom(image.substr(2)).has_value());
}

/// Has keys and values whose lengths need one, two and three bytes.
Store largeStore(char filler)
{
    Store store;
    Dice dice(1);
    for (const std::size_t length : {0, 127, 128, 16'383, 16'384, 2'100'000}) {
        store.apply({clientId(1), static_cast<std::uint32_t>(length + 1)},
                    Put{"m" + std::string(length % 200, 'k'), std::string(length, filler)});
    }
    for (int i = 0; i < 2000; ++i) {
        store.apply(Put{(i % 2 == 0 ? "a" : "z") + std::to_string(i),
                        std::string(dice.below(200), filler)});
    }
    return store;
}

TEST(Image, PartsOfALargeStoreMatchItsWholeImage)
{
    ImageReader reader;
    for (const char filler : {'v', 'w'}) {
        const auto store = largeStore(filler);
        ASSERT_EQ(smallImageOf(store), "");
        const auto whole = imageOf(store);
        std::string joined;
        for (bool done = false; !done;) {
            const auto part = reader.read("", store, joined.size(), 30'001);
            joined += part.data;
            done = part.done;
        }
        EXPECT_TRUE(joined == whole);
        for (std::size_t i = 0; i < 80; ++i) {
            for (const auto offset : {i, whole.size() - i}) {
                const auto part = reader.read("", store, offset, 3);
                EXPECT_EQ(part.data, whole.substr(offset, 3)) << offset;
                EXPECT_EQ(part.done, offset + 3 >= whole.size()) << offset;
            }
        }
        EXPECT_EQ(reader.read("", store, whole.size() + 9, 3).offset, whole.size());
    }
}

} // namespace
} // namespace lightcone::kv
