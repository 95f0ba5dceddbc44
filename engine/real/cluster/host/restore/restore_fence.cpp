#include "engine/real/cluster/host/restore/restore_fence.h"

#include <fmt/format.h>

namespace lightcone::real::cluster {

std::string restoreValue(const std::vector<NodeId>& clients)
{
    std::string value;
    for (const auto client : clients) {
        value += fmt::format("[{}]", client.value);
    }
    return value;
}

namespace {

bool isClientOfRestore(const std::string& value, RequestId id)
{
    return value.contains(restoreValue({id.client}));
}

} // namespace

std::string whyRestoreIsUnfinished()
{
    return fmt::format("a restore has not finished, so keys of its snapshot are missing: wait for "
                       "it, repeat 'lightcone-cli restore', or give those keys up with the request "
                       "'delete {}'",
                       restoreKey);
}

RestoreFence::RestoreFence(const node::Protocol& protocol)
    : m_replicated(node::replicatedOf(protocol))
{
}

const std::string* RestoreFence::valueIn(const node::Node& node) const
{
    const auto* store = m_replicated != nullptr ? m_replicated->replicaOf(node).store : nullptr;
    return store != nullptr ? store->entries().find(restoreKey) : nullptr;
}

bool RestoreFence::admitsRequest(const node::Node& node, RequestId id, const node::Payload& request)
{
    const auto* value = valueIn(node);
    if (value == nullptr) {
        m_admitted.clear();
        return true;
    }
    if (isClientOfRestore(*value, id)) {
        return true;
    }
    const auto described = request.describe();
    const auto* key = described.findFacet(describe::Facet::Key);
    if (key != nullptr && key->kind() == describe::ShapeKind::Text && key->asText() != restoreKey) {
        return false;
    }
    m_admitted.insert(id);
    return true;
}

bool RestoreFence::admitsReply(const node::Node& node, RequestId id)
{
    const auto* value = valueIn(node);
    return value == nullptr || m_admitted.erase(id) != 0 || isClientOfRestore(*value, id);
}

} // namespace lightcone::real::cluster
