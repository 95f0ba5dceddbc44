#pragma once

#include "engine/session/replay/past_acts.h"

#include <map>
#include <span>
#include <string>
#include <vector>

namespace lightcone::search::experiment {

struct AliasOptions
{
    /// True in a script that fires timers, and so chooses its leader. Its nodes keep their names.
    bool keepsNames = false;
    /// True once a wait for a certain node has become a time. Each `let` then waits for its role.
    bool awaitsRoles = false;
};

/// Rewrites the acts of one run for other seeds and settings. This is session::NodeMapping as text:
/// `crash n3` becomes `let leader_1 = leader` and `crash leader_1`, and its repair becomes `restart
/// leader_1`.
class NodeAliases
{
public:
    /// Both arguments must outlive the object.
    NodeAliases(const trace::RunInfo& about, std::span<const session::PastAct> acts)
        : m_about(about)
        , m_acts(acts)
    {
    }

    /// Returns the statements that do one of the acts; never none. Call this in the acts' order.
    std::vector<scenario::parser::Statement> statementsFor(const session::PastAct&,
                                                           const AliasOptions&);

private:
    struct Alias
    {
        std::string name{};
        std::string role{};
        bool isHarmed =
            false; ///< true from a fault until a repair that leaves no fault on the node
        EventId faultEnd{}; ///< the latest end of the faults that have hit the node so far
    };

    /// A fault that still lasts, with the nodes of the original run and with those of the design.
    struct TransferredFault
    {
        faults::actions::Act original;
        faults::actions::Act transferred;
        EventId end;
    };

    void addWithAliases(const session::PastAct&);
    void addRepair(const session::PastAct&);
    Alias* aliasOf(const faults::actions::NodeReference&, const std::string& hit,
                   const std::map<std::string, std::string>& roles);
    std::string newName(const std::string& role);
    [[nodiscard]] bool isRepairedByName(const session::PastAct& fault) const;
    [[nodiscard]] std::vector<EventId> faultsRepairedBy(const session::PastAct& repair) const;
    [[nodiscard]] bool mayEndTooMuch(const session::PastAct& repair, EventId start) const;
    [[nodiscard]] faults::actions::Act endOfFault(EventId start) const;
    static faults::actions::Verb inverseOf(const TransferredFault&);

    const trace::RunInfo& m_about;
    std::span<const session::PastAct> m_acts;
    AliasOptions m_options; ///< for the current act
    std::vector<scenario::parser::Statement> m_statements; ///< for the current act
    std::map<NodeId, Alias> m_aliases; ///< the newest alias of each node
    std::map<std::string, int> m_named; ///< how many names each role has given
    std::map<EventId, TransferredFault> m_faults; ///< by their Act events
};

/// Returns true if exactly one node has the role; see session::changingRoles().
bool isSoleRole(const std::map<std::string, std::string>& roles, const std::string& role);

/// Returns a wait for a running node with the role.
scenario::parser::Until untilRole(const describe::FieldShape& field, const std::string& role,
                                  Duration within);

} // namespace lightcone::search::experiment
