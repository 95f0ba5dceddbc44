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
    /// The error names the wrong word of `data`.
    static Result<Placement> fromParameters(const Parameters&);

    [[nodiscard]] bool isCoordinator(NodeId node) const { return node.value <= m_coordinators; }
    [[nodiscard]] NodeId ownerOf(std::string_view key) const;

    /// The keys in `data`, sorted.
    [[nodiscard]] std::vector<std::string> namedKeys() const;

    /// The coordinator of a transaction.
    [[nodiscard]] NodeId coordinatorOf(TransactionId transaction) const
    {
        return NodeId(static_cast<std::uint32_t>((transaction - 1) % m_coordinators) + 1);
    }
    /// The coordinator's next number after that one.
    [[nodiscard]] TransactionId nextId(NodeId coordinator, TransactionId after) const;

    /// The coordinator of a client's transactions. Retries must reach the one that knows them.
    [[nodiscard]] NodeId homeCoordinatorOf(NodeId client) const;

    /// "tm1", "p2"
    [[nodiscard]] std::string nameOf(NodeId node) const;

    /// The initial data of a participant at its first boot.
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
