#pragma once

#include "engine/core/ids.h"
#include "engine/node/replicated.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::cluster {

/// Exists from the first write of `lightcone-cli restore` to its last. As a key of the store, it
/// survives crashes and reaches each member ahead of the restored keys.
constexpr std::string_view restoreKey = "lightcone-unfinished-restore";

/// The value of restoreKey that admits these clients.
std::string restoreValue(const std::vector<NodeId>& clients);

/// Why a cluster that has restoreKey serves nobody, and the ways out.
std::string whyRestoreIsUnfinished();

/// Keeps clients away from a store that has only a part of a snapshot.
class RestoreFence
{
public:
    explicit RestoreFence(const node::Protocol&);

    [[nodiscard]] bool isClosed(const node::Node& node) const { return valueIn(node) != nullptr; }

    /// A closed fence admits the clients of the restore, requests for restoreKey itself, and
    /// requests without a key.
    bool admitsRequest(const node::Node&, RequestId, const node::Payload& request);

    /// A new leader takes requests before it has applied its log, so it may find restoreKey later.
    bool admitsReply(const node::Node&, RequestId);

private:
    [[nodiscard]] const std::string* valueIn(const node::Node&) const;

    const node::Replicated* m_replicated;
    std::set<RequestId> m_admitted; ///< unanswered requests of other clients than the restore's
};

} // namespace lightcone::real::cluster
