#pragma once

#include "engine/node/protocol.h"

#include <span>
#include <string_view>

namespace lightcone::node {

/// Returns the protocols that engine/modules has loaded, sorted by id. The returned list stays
/// valid when more protocols are loaded; only later calls include the new protocols.
std::span<const Protocol* const> catalog();

/// Returns the protocol with this id, or nullptr if it is not loaded.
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
