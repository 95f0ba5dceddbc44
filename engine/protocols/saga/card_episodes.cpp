#include "engine/protocols/saga/pictures.h"

namespace lightcone::protocols::saga {

void describeEpisodes(node::Pictures& pictures)
{
    pictures.waits = {
        {"step", "{node} waited for {peers} to do its step", {"Execute", "Done", "Failed"}},
        {"undo",
         "{node} waited for {peers} to undo its step",
         {"Compensate", "Undone", "CompensationFailed"}},
        {"withdraw",
         "{node} asked {peers} to call off its step",
         {"Withdraw", "Done", "Undone", "Heard"}},
        {"handOn", "{node} asked {peers} for the next step", {"Done", "Withdraw"}},
        {"timeOut", "{node} timed out on the step of {peers}", {"Done"}},
        {"handBack", "{node} asked {peers} to undo its step", {"Failed", "Undone"}},
        {"undoHeard", "{node} waited for {peers} to undo its step", {"Failed", "Undone", "Heard"}},
        {"over", "{node} had to tell {peers} that the saga was complete", {"Over"}},
        {"confirm", "{node} had to tell {peers} to release the lock", {"Confirm"}},
        {"holds",
         "{node} waited for {peers} to release the lock",
         {"Done", "Confirm", "Compensate"}},
        {"lock", "saga {other} held a semantic lock on {node}", {}, true},
        {"again", "{node} paused before it tried the step again"},
        {"undoAgain", "{node} paused after a compensation had failed"},
        {"parked", "saga {subject} waited for a person"},
        {"declined", "{node} declined its step"},
        {"failed", "the step of {node} failed"},
        {"cancelled", "a client cancelled saga {subject}"},
    };
    pictures.failures = {{"Ended", "state=compensated", "undone"},
                         {"Ended", "state=parked", "parked"}};
    pictures.episodes = {
        // Perhaps only the acknowledgement is lost, so the saga need not be stuck.
        {"undoWaits",
         "mode=choreographed",
         {{"wait", "undoHeard"},
          {"tone", "bad"},
          {"title",
           "{node} waited {duration} for {peers} to confirm the undoing of saga {subject}"},
          {"many", "Services waited {count} times for an undoing to be confirmed"},
          {"now", "An undoing waits for {peers}"}}},
        {"undoWaits",
         "mode=orchestrated",
         {{"wait", "undo"},
          {"tone", "bad"},
          {"title", "Saga {subject} was stuck for {duration}: its undoing waited for {peers}"},
          {"many", "Sagas were stuck {count} times while being undone"},
          {"now", "An undoing waits for {peers}"}}},
        {"withdrawalWaits",
         "",
         {{"wait", "withdraw"},
          {"tone", "bad"},
          {"title", "{node} could not tell whether {peers} had done its step of saga {subject}"},
          {"many", "It was unknown {count} times whether a step had run"}}},
        {"undone",
         "",
         {{"write", "SagaEnds state=compensated"},
          {"subject", "forward saga"},
          {"title", "Saga {saga} is undone"},
          {"many", "{count} sagas are undone"},
          {"reason", "{reason}"}}},
        {"parked",
         "",
         {{"state", "alarm"},
          {"tone", "bad"},
          {"title", "{node} cannot undo a step, and a person is needed"},
          {"reason", "{alarm}"}}},
    };
}

} // namespace lightcone::protocols::saga
