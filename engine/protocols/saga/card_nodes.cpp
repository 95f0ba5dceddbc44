#include "engine/protocols/saga/parameters.h"
#include "engine/protocols/saga/pictures.h"

namespace lightcone::protocols::saga {
namespace {

using node::Voice;

std::vector<node::WordsCard> milestoneRows()
{
    return {
        {"asksStep", "", "requests {step[2]}"},
        {"passesPivot", "", "past the pivot"},
        {"executes", "", "{step[2]} done", Voice::Consent},
        {"declines", "", "{step[2]} declined", Voice::Refusal},
        {"compensates", "", "{step[2]} compensated"},
        {"leavesTombstone", "", "{step[2]} cancelled"},
        {"turnsBack", "", "aborts, asks to undo {sent.step}", Voice::Refusal},
        {"turnsBack", "", "saga {message.saga} fails", Voice::Refusal},
        {"givesUpStep", "", "gives up {step[2]}", Voice::Refusal},
        {"givesUpOwnStep", "", "gives up {step[2]}", Voice::Refusal},
        {"withdrawsPivot", "", "withdraws the pivot"},
        {"turnsAtPivot", "", "saga {1} fails", Voice::Refusal},
        {"asksUndo", "", "asks to undo {step[2]}"},
        {"settles", "", "changes are final"},
        {"losesUpdate", "", "lost update", Voice::Refusal},
        {"addsDifference", "", "adds {2}"},
        {"respectsLock", "", "locked by saga {3}", Voice::Refusal},
        {"parks", "", "parks saga {1}", Voice::Refusal},
        {"cancels", "", "cancels saga {1}", Voice::Refusal},
        {"unparks", "", "resumes saga {1}"},
        {"skipsCompensation", "", "{step[2]} compensated"},
        {"completes", "", "saga {1} completed", Voice::Consent},
        {"endsUndone", "", "saga {1} compensated", Voice::Refusal},
        {"executesAgain", "", "{step[2]} done again", Voice::Refusal},
        {"executesUnsynced", "", "{step[2]} done", Voice::Consent},
        {"compensatesNeedlessly", "", "{step[2]} compensated", Voice::Refusal},
        {"turnsWithDeclined", "", "saga {1} fails", Voice::Refusal},
        {"turnsAfterPivot", "", "gives up {step[2]}", Voice::Refusal},
    };
}

} // namespace

void describeNodes(node::Pictures& pictures)
{
    pictures.roles = {{"idle", "member=service", "service"}, {"holding", "", "service"}};
    pictures.fields.insert(pictures.fields.end(),
                           {{"saga", "role=idle", ""},
                            {"timer.answer", "", "answer"},
                            {"timer.backOff", "", "backOff"},
                            {"timer.retry", "", "retry"}});
    // A new run gets a larger stock of seats and rooms, because client traffic would use up the
    // default stock within seconds.
    pictures.fields.push_back({"newRun.script", "", defaultScript(1'000'000)});
    pictures.facts = {
        {"", "alarm", "needs operator", Voice::Refusal},
        {"", "accepted.last.saga=0", "will fail a step", Voice::Refusal},
        {"", "role=holding", "provisional"},
        {"", "member=orchestrator and waitingFor.size=1", "waits for {waitingFor}"},
        {"", "member=orchestrator and waitingFor", "waits for {waitingFor.size} services"},
    };
    // Only the orchestrator needs a rule for the lines between nodes. In a choreography each
    // service notifies the next service, in the order of their tiers.
    pictures.lines = {{"member=orchestrator", "member=service", "mode=orchestrated"}};
    pictures.fields.insert(pictures.fields.end(), {{"newRun.far.timeout", "", "500ms"}});
    pictures.fields.push_back({"timer.confirm", "", "", Voice::Routine});
    pictures.milestones = milestoneRows();
    pictures.rounds = {{.name = "confirm",
                        .request = "Confirm",
                        .number = "saga",
                        .title = "Finalise saga {1}",
                        .tally = "{1} of {2} acknowledged",
                        .when = "mode=orchestrated",
                        .needs = "{node} has {1} of the {2} acknowledgements it needs",
                        .won = "{peers} acknowledge"}};
    // The default script declines the example with price=9000. The `start` without arguments works
    // with any script.
    pictures.examples = {{"start", "", "start trip {price=120}"},
                         {"start", "", "start trip {price=9000}"},
                         {"get", "", "get balance"},
                         {"cancel", "mode=orchestrated", "cancel 1"},
                         {"start", "", "start"}};
    pictures.traffic = {{"", "Clients start sagas, and wait for their outcomes.", "arrivals=even",
                         10, "clientTimeout=2s clientPatience=10s"}};
    pictures.meters = {{"in progress",
                        "member=orchestrator",
                        "waiting",
                        {"step", "retriableStep", "again", "undo", "withdraw"}},
                       {"waited for",
                        "member=service",
                        "awaited",
                        {"step", "retriableStep", "undo", "withdraw", "handOn", "undoHeard"}}};
    // This request injects a failure, so it is not offered for real nodes.
    pictures.offers = {{"Fail the next step", "member=service and simulated", "cancel 0"}};
    pictures.evidence = {
        {"steps in order", "", {"Execute", "Done"}},
        {"only what ran is undone", "", {"Compensate", "Undone"}},
        {"no return after the pivot", "", {"Execute", "Done"}},
        {"compensations in reverse", "", {"Compensate", "Undone"}},
        {"effects exactly once", "", {"Execute", "Done"}},
        {"locked numbers are left alone", "semanticLock=true", {"Execute", "Done"}},
        {"sagas are remembered", "", {"Execute", "Done"}},
        {"an end is whole", "", {"start", "Over"}},
        {"changes count once", "versionFile=true", {"Execute", "Done"}},
        {"changes count once", "commutative=true", {"Execute", "Done"}},
    };
}

} // namespace lightcone::protocols::saga
