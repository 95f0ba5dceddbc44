#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/wire/inputs.h"

#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::real::cluster {

/// The field of a node's state that has this facet. The result does not exist() if there is none.
describe::Value fieldWith(const node::Card&, const node::Node&, describe::Facet);

/// Logs elections and changes of the leader with their reasons. It applies to protocols with a
/// replicated log: in others, roles are fixed or change with each request.
class RoleChangeLogger
{
public:
    /// What began a step. Neither member is set for a request.
    struct StepCause
    {
        NodeId sender{};
        std::optional<std::uint16_t> timer{};
    };
    static StepCause causeOf(const Input&);

    RoleChangeLogger(const node::Card&, Log);

    void begin(const node::Node&);

    /// Protocols explain each change of role in a note, so steps without notes cost nothing here.
    void afterStep(const node::Node&, const node::Setup&, const StepCause&, const node::Effects&);

    [[nodiscard]] bool leads(const node::Node&) const;
    [[nodiscard]] Instant since() const { return m_since; } ///< when it got its role
    [[nodiscard]] std::int64_t leaderChanges() const { return m_leaderChanges; }

private:
    struct RoleState
    {
        describe::Value role{};
        describe::Value epoch{};
        NodeId leader{};
        friend bool operator==(const RoleState&, const RoleState&) = default;
    };
    [[nodiscard]] RoleState roleStateOf(const node::Node&) const;
    [[nodiscard]] std::string reason(const node::Setup&, const StepCause&,
                                     const node::Effects&) const;

    const node::Card* m_card;
    Log m_log;
    bool m_applies;
    RoleState m_roleState;
    Instant m_since{};
    std::int64_t m_leaderChanges = 0;
};

} // namespace lightcone::real::cluster
