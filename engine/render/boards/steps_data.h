#pragma once

#include "engine/render/boards/past_events.h"

/// The data of the steps board, which shows sagas: their plans, their states, and past events that
/// the nodes no longer remember.
namespace lightcone::render {

/// The progress of a step's action, or of its compensation.
struct StepExecution
{
    enum class State : std::uint8_t {
        Ahead,
        Asked,
        Done,
        Refused,
        Withdrawn,
        Parked,
        Unknown,
        TooLate, ///< the withdrawal of a pivot that had already run
    };
    State state = State::Ahead;
    EventId event{};
    WriteStatus writeStatus = WriteStatus::Unknown;
    std::uint64_t requestCount = 0;
    std::uint64_t failures = 0;
    bool lockedOut = false; ///< true if the last failure was caused by a lock
    /// True if the step is done, but the saga's leader does not know yet.
    bool isReplyPending = false;
    std::string reason{}; ///< why the step was refused or last failed
};

struct SagaStep
{
    std::string name;
    NodeId node{};
    bool compensable = false;
    bool pivot = false;
    StepExecution action{};
    StepExecution compensation{};
    std::string read{}; ///< the value that the step has kept for later steps
    bool dirty = false; ///< true if another saga could still compensate that value
};

struct SagaInstance
{
    enum class Outcome : std::uint8_t { None, Open, Completed, Compensated, Forgotten };
    std::string type;
    std::vector<SagaStep> steps{};
    std::uint64_t number = 0; ///< 0: only a plan, not a started saga
    Outcome end = Outcome::None;
};

/// One value that a service stores.
struct ServiceValue
{
    std::string key;
    std::vector<std::string> values{}; ///< since the shown sagas began; the last is current
    bool pending = false;
};

struct SagaBoardData
{
    std::vector<SagaInstance> chains{}; ///< the shown sagas, in the order in which they began
    std::size_t hidden = 0; ///< the number of concurrent sagas that are not shown
    std::map<NodeId, std::vector<ServiceValue>> numbers{}; ///< changed values first
};

/// Reads at most `maximum` sagas. The result has no sagas if the card gives no plan.
SagaBoardData sagaBoardDataOf(const BoardContext&, std::size_t maximum);

/// Draws the fields with Facet::Progress, for a card that gives no plan.
void drawProgressOfNodes(BoardContext&);

} // namespace lightcone::render
