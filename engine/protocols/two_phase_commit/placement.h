#pragma once

#include "engine/protocols/two_phase_commit/parameters.h"
#include "engine/protocols/two_phase_commit/transaction.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::protocols::two_phase_commit {

/// The roles of the nodes, and the participant that owns each key. Coordinators come first, then
/// participants.
class Placement
{
public:
    /// Fails with an error that names the invalid word of the parameter `data`.
    static Result<Placement> fromParameters(const Parameters&);

    [[nodiscard]] bool isCoordinator(NodeId node) const { return node.value <= m_coordinators; }
    [[nodiscard]] NodeId ownerOf(std::string_view key) const;

    /// Returns the keys that the parameter `data` names, sorted.
    [[nodiscard]] std::vector<std::string> namedKeys() const;

    [[nodiscard]] NodeId coordinatorOf(TransactionId transaction) const
    {
        return NodeId(static_cast<std::uint32_t>((transaction - 1) % m_coordinators) + 1);
    }
    /// Returns the coordinator's lowest transaction number above `after`.
    [[nodiscard]] TransactionId nextId(NodeId coordinator, TransactionId after) const;

    /// Returns the coordinator of all of a client's transactions. A retry must reach the
    /// coordinator that knows the first attempt.
    [[nodiscard]] NodeId homeCoordinatorOf(NodeId client) const;

    /// Returns a name such as "tm1" or "p2".
    [[nodiscard]] std::string nameOf(NodeId node) const;

    /// Returns the data with which a participant starts at its first boot.
    [[nodiscard]] Values initialData(NodeId participant) const;

private:
    struct KeyAssignment
    {
        NodeId owner{};
        std::optional<std::string> value{};
    };

    [[nodiscard]] std::optional<NodeId> participantNamed(std::string_view name) const;
    Result<void> parseDataLine(std::string_view line);

    std::uint32_t m_coordinators = 1;
    std::uint32_t m_participants = 1;
    std::map<std::string, KeyAssignment, std::less<>> m_assignments;
};

} // namespace lightcone::protocols::two_phase_commit
