#include "engine/protocols/saga/parameters.h"
#include "engine/protocols/saga/pictures.h"

namespace lightcone::protocols::saga {

void describeNodes(node::Pictures& pictures)
{
    using node::Voice;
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
    pictures.milestones = {
        {"executes", "", "{message.step} done", Voice::Consent},
        {"declines", "", "{message.step} declined", Voice::Refusal},
        {"compensates", "", "{message.step} compensated"},
        {"executes", "", "step {2} done", Voice::Consent},
        {"declines", "", "step {2} declined", Voice::Refusal},
        {"compensates", "", "step {2} compensated"},
        {"completes", "", "saga {1} completed", Voice::Consent},
        {"endsUndone", "", "saga {1} compensated", Voice::Refusal},
    };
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
