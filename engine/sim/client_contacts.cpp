#include "engine/sim/client_contacts.h"

namespace lightcone::sim {

std::vector<NodeId> firstContacts(std::span<const node::Member> members, const Settings& settings)
{
    std::vector<NodeId> contacts;
    const node::Member* first = nullptr;
    const auto isPeerOfFirst = [&](const node::Member& member) {
        // Nodes with another fixed role, such as backends, accept only an operator's requests.
        if (member.role.empty() || first->role.empty()) {
            return settings.spreadClients;
        }
        // If steps take CPU time, use all members with this role. Otherwise the first of several
        // routers would be the bottleneck of the whole cluster.
        return member.role == first->role
            && (settings.spreadClients || settings.cpuTime > Duration::zero());
    };
    for (const auto& member : members) {
        if (!member.takesRequests) {
            continue;
        }
        if (first == nullptr) {
            first = &member;
        } else if (member.spare || !isPeerOfFirst(member)) {
            break;
        }
        contacts.push_back(member.id);
    }
    return contacts;
}

} // namespace lightcone::sim
