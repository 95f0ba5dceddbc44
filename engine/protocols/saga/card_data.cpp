#include "engine/protocols/saga/pictures.h"
#include "engine/protocols/saga/script.h"

namespace lightcone::protocols::saga {
namespace {

node::BoardCard stepsBoard()
{
    return {"steps",
            "",
            {{"plan", "script"},
             {"serviceWord", "service"},
             {"chainWord", "saga"},
             {"stepWord", "step"},
             {"nodeWord", "on"},
             {"undoWord", "undo"},
             {"pivotWord", "pivot"},
             {"locks", "semanticLock"},
             // Fields of a node's state.
             {"services", "member=service"},
             {"chains", "runs"},
             {"entries", "entries"},
             {"attempts", "attempts"},
             {"pending", "pending"},
             {"warning", "lostUpdates"},
             {"warning", "dirtyReads"},
             {"warning", "fuzzyReads"},
             // Fields and conditions within the state, the messages and the disk records.
             {"number", "saga"},
             {"type", "type"},
             {"step", "step"},
             {"marks", "steps"},
             {"reason", "reason"},
             {"tries", "tries"},
             {"touches", "touches"},
             {"key", "key"},
             {"value", "value"},
             {"isKept", "seen and !changed"},
             {"isDirty", "dirty"},
             {"isUndo", "undo"},
             {"isCompleted", "state=completed"},
             {"isCompensated", "state=compensated"},
             {"isAsked", "state=asked"},
             {"isDone", "state=done"},
             {"isRefused", "state=refused"},
             {"isWithdrawn", "state=withdrawn"},
             {"isUndoing", "state=undoing"},
             {"isUndone", "state=undone"},
             {"isParked", "state=parked"},
             // Types of messages and disk records, and their fields.
             {"begin", "SagaBegins"},
             {"begun", "run"},
             {"attempt", "tryNumber"},
             {"ask", "Execute"},
             {"askUndo", "Compensate|Withdraw"},
             {"lockedOut", "Failed verdict=busy"},
             {"fails", "Failed verdict=failed"},
             {"undoFails", "CompensationFailed"},
             {"record", "Commit"},
             {"entry", "entry"},
             {"changes", "changes"},
             {"end", "SagaEnds"}}};
}

node::StepPlans stepPlansOf(const std::string& text)
{
    node::StepPlans plans;
    const auto script = parseScript(text);
    if (!script) {
        return plans;
    }
    for (const auto& service : script->services) {
        for (const auto& [key, amount] : service.data) {
            plans.values.push_back({service.name, key, std::to_string(amount)});
        }
    }
    for (const auto& saga : script->sagas) {
        plans.chains.push_back({saga.name});
        for (const auto& step : saga.steps) {
            plans.chains.back().steps.push_back({step.name, script->services[step.service].name,
                                                 step.undo.has_value(),
                                                 step.kind == StepKind::Pivot});
        }
    }
    return plans;
}

} // namespace

void describeData(node::Pictures& pictures)
{
    using node::Voice;
    pictures.boards = {stepsBoard()};
    pictures.parseStepPlans = stepPlansOf;
    pictures.messages = {
        {"Execute", "tryNumber=1", "do {step}"},
        {"Execute", "", "do {step}, attempt {tryNumber}"},
        {"Compensate", "byHand", "skip {step}: compensated manually"},
        {"Compensate", "tryNumber=1", "undo {step}"},
        {"Compensate", "", "undo {step}, attempt {tryNumber}"},
        {"Withdraw", "", "withdraw {step}"},
        {"Done", "", "{step} done", Voice::Consent},
        {"Failed", "", "{reason}", Voice::Refusal},
        {"Undone", "ran", "{step} compensated"},
        {"Undone", "", "{step} never ran"},
        {"CompensationFailed", "", "{reason}", Voice::Refusal},
        {"Confirm", "", "finalise"},
        {"Confirmed", "", "ack", Voice::Routine},
        {"Over", "", "all done", Voice::Consent},
        {"Heard", "", "ack", Voice::Routine},
        {"Start", "saga", "start {saga}"},
        {"Start", "", "start a saga"},
        {"Get", "", "read {key}"},
        {"Cancel", "saga=0", "fail the next step"},
        {"Cancel", "", "cancel saga {saga}"},
        {"Resume", "", "resume saga {saga}"},
        {"Settle", "", "settle saga {saga}"},
        {"Status", "", "status of saga {saga}"},
        {"Ended", "state=completed", "all done", Voice::Consent},
        {"Ended", "state=parked", "needs an operator"},
        {"Ended", "", "compensated"},
        {"Number", "pending", "{value}, provisional"},
        {"Number", "", "{value}"},
        {"Known", "steps.size=0", "knows no step"},
        {"Known", "steps.size=1", "knows only {steps.0.step}"},
        {"Known", "", "knows {steps.size} steps"},
        {"Accepted", "", "accepted", Voice::Consent},
    };
}

} // namespace lightcone::protocols::saga
