#pragma once

#include "engine/render/boards/past_events.h"

/// What the board of steps knows: the plans, the states, and what the nodes have forgotten since.
namespace lightcone::render {

/// A step's action, or its compensation.
struct StepExecution
{
    enum class State : std::uint8_t { Ahead, Asked, Done, Refused, Withdrawn, Parked, Unknown };
    State state = State::Ahead;
    EventId event{};
    WriteStatus writeStatus = WriteStatus::Unknown;
    std::uint64_t requestCount = 0;
    std::uint64_t failures = 0;
    bool lockedOut = false; ///< at its last failure
    bool isReplyPending = false; ///< it is done, and the leader of the chain has not heard that
    std::string reason{}; ///< of the refusal or the last failure
};

struct SagaStep
{
    std::string name;
    NodeId node{};
    bool compensable = false;
    bool pivot = false;
    StepExecution action{};
    StepExecution compensation{};
    std::string read{}; ///< the value that it has kept for later steps
    bool dirty = false; ///< another chain could still undo that value
};

struct SagaInstance
{
    enum class Outcome : std::uint8_t { None, Open, Completed, Compensated, Forgotten };
    std::string type;
    std::vector<SagaStep> steps{};
    std::uint64_t number = 0; ///< 0: only its plan
    Outcome end = Outcome::None;
};

/// One number of a service.
struct ServiceValue
{
    std::string key;
    std::vector<std::string> values{}; ///< since the shown chains began; the last is the present
    bool pending = false;
};

struct SagaBoardData
{
    std::vector<SagaInstance> chains{}; ///< in the order in which they began
    std::size_t hidden = 0; ///< chains that run beside them
    std::map<NodeId, std::vector<ServiceValue>> numbers{}; ///< the changed ones first
};

/// At most so many chains; none if the card gives no plan.
SagaBoardData sagaBoardDataOf(const BoardContext&, std::size_t maximum);

/// Draws the fields with Facet::Progress, for a card that gives no plan.
void drawProgressOfNodes(BoardContext&);

} // namespace lightcone::render
