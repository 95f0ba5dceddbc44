#include "engine/session/runner/keyframes.h"

#include "engine/node/node.h"

namespace lightcone::session {

std::size_t encodedSize(std::span<const node::Sight> nodes)
{
    std::size_t size = 0;
    for (const auto& sight : nodes) {
        Bytes bytes;
        if (sight.node != nullptr) {
            sight.node->encode(bytes);
        }
        if (sight.disk != nullptr) {
            sight.disk->encode(bytes);
        }
        size += bytes.size();
    }
    return size;
}

} // namespace lightcone::session
