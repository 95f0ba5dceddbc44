#pragma once

#include "engine/core/error.h"
#include "engine/kv/store.h"

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace lightcone::kv {

/// A store as text that nodes exchange in parts. Each byte becomes two hexadecimal digits, so that
/// any part is readable.
std::string imageOf(const Store&);

/// Decodes an image; an error if it is damaged.
lightcone::Result<Store> storeFrom(std::string_view image);

/// Whether the store has more than 2 MiB of keys and values. Real nodes avoid encoding it at once.
bool isLarge(const Store&);

/// The image of a store; empty for a large one. Encoding a large store in one step would keep a
/// leader from sending heartbeats.
std::string smallImageOf(const Store&);

struct ImagePart
{
    std::size_t offset = 0; ///< at most the image's length
    std::string data{};
    bool done = false; ///< it reaches the image's end
};

/// Reads an image part by part. For a large store, it encodes only the requested entries.
/// It caches an index of the last large store. That cache is not part of a node's state.
class ImageReader
{
public:
    /// small: the result of smallImageOf(). `store` is only read if that is empty.
    ImagePart read(std::string_view small, const Store& store, std::size_t offset,
                   std::size_t mostDigits);

private:
    struct Index;
    std::shared_ptr<const Index> m_index;
};

} // namespace lightcone::kv
