#pragma once

#include "engine/core/ids.h"
#include "engine/node/replicated.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::cluster {

/// This key exists in the store from the first write of `lightcone-cli restore` to the last. As an
/// ordinary key, it survives crashes and reaches each member before the restored keys.
constexpr std::string_view restoreKey = "lightcone-unfinished-restore";

/// Returns the value of restoreKey that admits these clients.
std::string restoreValue(const std::vector<NodeId>& clients);

/// Returns the message that explains why a cluster with restoreKey refuses requests, and how to
/// resolve that.
std::string whyRestoreIsUnfinished();

/// Keeps clients away from a store into which a snapshot has been only partly restored.
class RestoreFence
{
public:
    explicit RestoreFence(const node::Protocol&);

    [[nodiscard]] bool isClosed(const node::Node& node) const { return valueIn(node) != nullptr; }

    /// Returns whether the request may pass. A closed fence admits only the restore's own clients,
    /// requests for restoreKey itself, and requests without a key.
    bool admitsRequest(const node::Node&, RequestId, const node::Payload& request);

    /// Returns whether the reply may be sent. Replies are checked too, because a new leader accepts
    /// requests before it has applied its log, and so may find restoreKey only later.
    bool admitsReply(const node::Node&, RequestId);

private:
    [[nodiscard]] const std::string* valueIn(const node::Node&) const;

    const node::Replicated* m_replicated;
    std::set<RequestId> m_admitted; ///< pending requests of clients other than the restore's
};

} // namespace lightcone::real::cluster
