#pragma once

#include "engine/faults/actions/act.h"
#include "engine/session/editing/fault_form_kinds.h"

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace lightcone::session {

/// Everything that defines a fault. The times are those of the first occurrence.
struct FaultValues
{
    faults::actions::Act act{};
    bool closesConnections = false; ///< true for a killed process
    Instant from{};
    std::optional<Instant> to{}; ///< nullopt if the fault never ends; `from` if it is momentary
    std::optional<faults::actions::Repetition> repetition{};

    [[nodiscard]] bool isMomentary() const;
    friend bool operator==(const FaultValues&, const FaultValues&) = default;
};

/// The contents of a form for one fault, as the user has chosen and typed them.
struct FaultForm
{
    std::size_t kind = 0; ///< an index into FaultFormModel::kinds()
    /// Names of nodes or regions. Only a group has more than one; none means all nodes.
    std::vector<std::string> targets{};
    std::string peer{}; ///< the other end of a link; empty for all nodes
    bool isOneWay = false;
    std::string messageType = "any";
    std::string strength{};
    std::string start{};
    std::string duration{}; ///< empty if the fault never ends
    bool repeats = false;
    std::string period{};
    std::string times{};
    friend bool operator==(const FaultForm&, const FaultForm&) = default;
};

enum class FaultField : std::uint8_t { Target, Strength, Start, Duration, Period, Times };

struct FaultFieldError
{
    FaultField field = FaultField::Target;
    Error error{};
};

/// Converts between one fault and its form, and lists the valid choices for each field.
class FaultFormModel
{
public:
    /// `members` are the nodes that can be targets. If no kind describes the fault's action,
    /// kinds() gets a last entry that keeps the action as it is.
    FaultFormModel(const trace::RunInfo&, const std::vector<NodeId>& members, FaultValues original);

    [[nodiscard]] const std::vector<FaultKind>& kinds() const { return m_kinds; }
    [[nodiscard]] const FaultValues& original() const { return m_original; }
    [[nodiscard]] const FaultForm& originalForm() const { return m_originalForm; }

    /// These return the valid choices, given the form's earlier fields. An empty name stands for
    /// all nodes, and an empty list means that the field does not apply.
    [[nodiscard]] std::vector<std::string> targetChoices(const FaultForm&) const;
    [[nodiscard]] std::vector<std::string> peerChoices(const FaultForm&) const;
    [[nodiscard]] std::vector<std::string> messageTypeChoices(const FaultForm&) const;
    [[nodiscard]] bool hasDirection(const FaultForm&) const;
    [[nodiscard]] bool hasDuration(const FaultForm&) const;

    /// Returns the form with another kind, that kind's default strength, and valid targets.
    [[nodiscard]] FaultForm withKind(FaultForm, std::size_t kind) const;
    /// Returns the form with other targets, and a peer that suits them.
    [[nodiscard]] FaultForm withTargets(FaultForm, std::vector<std::string> targets) const;
    /// Turns the repetition on or off. Proposes a period if the form has no suitable one.
    [[nodiscard]] FaultForm withRepeats(FaultForm, bool repeats) const;

    /// Returns the fault that the form describes in a run that ends at `end`, or the first error.
    /// If the user has changed only times, the result has the original action.
    [[nodiscard]] std::variant<FaultValues, FaultFieldError> read(const FaultForm&,
                                                                  Instant end) const;

    /// Returns the node that a drag to another lane replaces; none if the action names no member.
    [[nodiscard]] NodeId movableNode() const;
    /// Returns the nodes that can replace movableNode().
    [[nodiscard]] std::vector<NodeId> replacementNodes() const;

    /// Returns an English noun for the form's kind, such as "Slow disk".
    [[nodiscard]] std::string nounOf(const FaultForm&) const;
    /// Returns "n3", "n1–n2" or "n4, n5"; an empty string for the whole network.
    [[nodiscard]] std::string targetTextOf(const FaultForm&) const;

private:
    struct Member
    {
        NodeId id;
        std::string name;
        std::vector<bool> suitsKind{}; ///< indexed like m_kinds
    };

    void findOriginalKind();
    [[nodiscard]] faults::actions::Act comparable(faults::actions::Act) const;
    [[nodiscard]] Result<faults::actions::Act> actOfForm(const FaultForm&) const;
    [[nodiscard]] std::vector<std::string> namesFor(std::size_t kind) const;

    std::vector<FaultKind> m_kinds;
    std::vector<Member> m_members;
    std::size_t m_clusterSize = 0; ///< includes spares
    std::vector<std::string> m_regions;
    std::vector<std::string> m_messageTypes;
    std::optional<faults::actions::NodeReference> m_client; ///< sends a protocol's own faults
    FaultValues m_original;
    FaultForm m_originalForm;
};

} // namespace lightcone::session
