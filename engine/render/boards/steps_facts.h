#pragma once

#include "engine/render/boards/past_events.h"

/// What the board of steps knows: the plans, the states, and what the nodes have forgotten since.
namespace lightcone::render {

/// A step's action, or its compensation.
struct StepExecution
{
    enum class Is : std::uint8_t { Ahead, Asked, Done, Refused, Withdrawn, Parked, Unknown };
    Is is = Is::Ahead;
    EventId event{};
    WriteStatus writeStatus = WriteStatus::Unknown;
    std::uint64_t asks = 0;
    std::uint64_t failures = 0;
    bool lockedOut = false; ///< at its last failure
    bool unanswered = false; ///< it is done, and the leader of the chain has not heard that
    std::string reason{}; ///< of the refusal or the last failure
};

struct ChainStep
{
    std::string name;
    NodeId node{};
    bool undoable = false;
    bool pivot = false;
    StepExecution action{};
    StepExecution undo{};
    std::string read{}; ///< the value that it has kept for later steps
    bool dirty = false; ///< another chain could still undo that value
};

struct StepChain
{
    enum class End : std::uint8_t { None, Open, Completed, Compensated, Forgotten };
    std::string type;
    std::vector<ChainStep> steps{};
    std::uint64_t number = 0; ///< 0: only its plan
    End end = End::None;
};

/// One number of a service.
struct StepNumber
{
    std::string key;
    std::vector<std::string> values{}; ///< since the shown chains began; the last is the present
    bool pending = false;
};

struct StepFacts
{
    std::vector<StepChain> chains{}; ///< in the order in which they began
    std::size_t hidden = 0; ///< chains that run beside them
    std::map<NodeId, std::vector<StepNumber>> numbers{}; ///< the changed ones first
};

/// At most so many chains; none if the card gives no plan.
StepFacts stepFactsOf(const BoardContext&, std::size_t maximum);

/// Draws the fields with Facet::Progress, for a card that gives no plan.
void drawProgressOfNodes(BoardContext&);

} // namespace lightcone::render
