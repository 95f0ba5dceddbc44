#pragma once

#include "engine/core/error.h"
#include "engine/kv/store.h"

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace lightcone::kv {

/// Returns the store's *image*: its encoding as text, which nodes exchange in parts. Each byte
/// becomes two hexadecimal digits, so that any part is readable.
std::string imageOf(const Store&);

/// Decodes an image. Returns an error if the image is damaged.
lightcone::Result<Store> storeFrom(std::string_view image);

/// Returns true if the store has more than 2 MiB of keys and values. Real nodes avoid encoding such
/// a store in one step.
bool isLarge(const Store&);

/// Returns the store's image, or an empty string if isLarge(). Encoding a large store in one step
/// would keep a leader from sending heartbeats.
std::string smallImageOf(const Store&);

struct ImagePart
{
    std::size_t offset = 0; ///< at most the image's length
    std::string data{};
    bool done = false; ///< true if this part reaches the end of the image
};

/// Reads a store's image part by part. For a large store, the reader encodes only the requested
/// entries, and caches an index of the most recent store. That cache is not part of a node's state.
class ImageReader
{
public:
    /// Returns up to `mostDigits` digits of the image, starting at `offset`. `small` is the result
    /// of smallImageOf(); `store` is read only if `small` is empty.
    ImagePart read(std::string_view small, const Store& store, std::size_t offset,
                   std::size_t mostDigits);

private:
    struct Index;
    std::shared_ptr<const Index> m_index;
};

} // namespace lightcone::kv
