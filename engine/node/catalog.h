#pragma once

#include "engine/node/protocol.h"

#include <span>
#include <string_view>

namespace lightcone::node {

/// The protocols that engine/modules has loaded, sorted by id. The list stays valid when more are
/// loaded; the next call has them.
std::span<const Protocol* const> catalog();

/// nullptr if it is not loaded.
inline const Protocol* findProtocol(std::string_view id)
{
    for (const auto* protocol : catalog()) {
        if (protocol->card().id == id) {
            return protocol;
        }
    }
    return nullptr;
}

} // namespace lightcone::node
