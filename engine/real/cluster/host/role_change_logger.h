#pragma once

#include "engine/node/protocol.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/wire/inputs.h"

#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::real::cluster {

/// Returns the field of the node's state that has this facet. If there is no such field, the
/// result's exists() is false.
describe::Value fieldWith(const node::Card&, const node::Node&, describe::Facet);

/// Logs elections and leader changes, with their reasons. Applies only to protocols with a
/// replicated log, because in other protocols roles are fixed or change with each request.
class RoleChangeLogger
{
public:
    /// The input that triggered a step. For a request, neither member is set.
    struct StepCause
    {
        NodeId sender{};
        std::optional<std::uint16_t> timer{};
    };
    static StepCause causeOf(const Input&);

    RoleChangeLogger(const node::Card&, Log);

    void begin(const node::Node&);

    /// Logs the role change that the step made, if any. Protocols explain each role change in a
    /// note, so steps without notes are skipped at no cost.
    void afterStep(const node::Node&, const node::Setup&, const StepCause&, const node::Effects&);

    [[nodiscard]] bool leads(const node::Node&) const;
    [[nodiscard]] Instant since() const { return m_since; } ///< when the node took its current role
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
