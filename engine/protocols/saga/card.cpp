#include "engine/node/releases.h"
#include "engine/protocols/saga/pictures.h"
#include "engine/protocols/saga/saga.h"

#include <algorithm>
#include <set>

namespace lightcone::protocols::saga {
namespace {

std::vector<node::ParameterCard> parameterCards()
{
    using namespace std::chrono_literals;
    return {
        {.name = "mode",
         .text = "Who decides what happens next: orchestrated is an orchestrator with a saga log, "
                 "choreographed is each service, which reacts to the others."},
        {.name = "script",
         .text = "The services with their numbers, and the sagas with their steps, in the language "
                 "of the manual's page on sagas."},
        {.name = "timeout", .text = "The time limit for a step's answer.", .range = {1us, 24h}},
        {.name = "retries",
         .text = "How often a step or a compensation is tried again.",
         .range = {0, 100}},
        {.name = "backOff",
         .text = "The longest first pause between two attempts. It doubles with each attempt.",
         .range = {1us, 24h}},
        {.name = "mostBackOff", .text = "The longest pause.", .range = {"backOff", 24h}},
        {.name = "semanticLock",
         .text = "Whether numbers that a saga may still undo are locked for others, which try "
                 "again later."},
        {.name = "commutative",
         .text = "Whether a number that others have changed since it was read is changed by the "
                 "difference instead of being overwritten."},
        {.name = "reread",
         .text = "Whether a step declines to overwrite a number that others have changed since it "
                 "was read."},
        {.name = "versionFile",
         .text =
             "Whether services record the updates of a number and replay them in the order of the "
             "sagas' numbers, so that restoring an old value undoes no other saga's change."},
        {.name = "countsOnce",
         .text = "Whether versionFile and commutative consider what a step has read. Otherwise a "
                 "change can be lost or count twice.",
         .forOldSteps = true},
        {.name = "logsSettles",
         .text = "Whether a retry of settle is recognised after a crash. Otherwise it can skip the "
                 "compensation of another step.",
         .forOldSteps = true},
        node::releaseCard(),
        {.name = "mistake", .text = "Enables a mistake that people really make."},
    };
}

std::vector<node::RequestCard> requestCards()
{
    return {
        {"start",
         "Begins the named saga, or the script's first one, and answers how it ended.",
         "start trip {price=120}",
         {},
         false},
        {"get", "Reads a number, even while a saga is changing it.", "get balance", {}, true},
        {"cancel",
         "Undoes a saga that has not passed its pivot (orchestrated).",
         "cancel 1",
         {},
         false},
        {.name = "resume",
         .text = "Tries a parked compensation again.",
         .sample = "resume 1",
         .needsOperator = true},
        {.name = "settle",
         .text = "Reports that a person has undone a parked step. The saga then continues.",
         .sample = "settle 1",
         .needsOperator = true},
        {"status", "Asks one node what it knows of a saga.", "status 1", {}, true},
    };
}

/// Too little money for the last step.
constexpr const char* poor =
    "script=\"service flights seats=5 service hotels rooms=5 service cards balance=100 "
    "saga trip(price=120) step seat on flights: take seats 1 undo add seats 1 "
    "step room on hotels: take rooms 1 undo add rooms 1 "
    "step pay on cards: take balance price undo add balance price\"";

/// The step after the pivot fails more often than it is tried.
constexpr const char* failing =
    "script=\"service flights seats=5 service cards balance=1000 service mail sent=0 "
    "saga trip(price=10) step seat on flights: take seats 1 undo add seats 1 "
    "step pay on cards: take balance price pivot "
    "step ticket on mail: add sent 1 retriable fails 1 2 3 4\"";

/// Each saga reads what others may still undo.
constexpr const char* reading = "script=\"service cards balance=1000 service shop stock=50 "
                                "saga trip(price=10) step look on cards: read balance as seen "
                                "step pay on cards: take balance price undo add balance price "
                                "step ship on shop: take stock 1 pivot fails 1\"";

std::vector<node::MistakeCard> mistakeCards()
{
    return {
        {"noSagaLog",
         "The orchestrator keeps its sagas only in memory. In a choreography, the services do that "
         "with their events.",
         "sagas are remembered"},
        {"forwardCompensation", "Compensations run from the first step on.",
         "compensations in reverse", "", poor},
        {"notIdempotent", "A service that is asked twice does it twice.", "effects exactly once"},
        {"compensatesUnrun",
         "The step that was declined is undone like those before it, whether it ran or not.",
         "only what ran is undone", "", poor},
        {"noTombstone",
         "A service forgets a compensation that arrives before its step, although the step may "
         "still arrive.",
         "steps in order", "", "retries=0 timeout=20ms"},
        {"compensatesAfterPivot",
         "The whole saga is undone when a step after the pivot keeps failing.",
         "no return after the pivot", "", failing},
        {"answersBeforeDurable", "A service says done before its disk has it.", "steps in order"},
        {"readsPastLocks",
         "Semantic locks keep out steps that change numbers, not those that only "
         "read them.",
         "locked numbers are left alone", "semanticLock=true", reading},
    };
}

/// The position of a service: behind the orchestrator, or in the order in which sagas reach them.
std::uint32_t tierOf(const Plan& plan, std::size_t service)
{
    if (plan.isOrchestrated()) {
        return 1;
    }
    std::uint32_t tier = 0;
    for (const auto& saga : plan.script.sagas) {
        std::set<std::size_t> before;
        for (const auto& step : saga.steps) {
            if (step.service == service) {
                tier = std::max(tier, static_cast<std::uint32_t>(before.size()));
                break;
            }
            before.insert(step.service);
        }
    }
    return tier;
}

} // namespace

node::Card Saga::card()
{
    node::Card card;
    card.id = "saga";
    card.title = "Saga";
    card.family = "Transactions";
    card.summary = "Local transactions one after the other, and compensations that undo them in "
                   "reverse when one cannot be done.";
    card.sources = {
        "Hector Garcia-Molina, Kenneth Salem, Sagas, SIGMOD 1987",
        "Chris Richardson, Microservices Patterns, Manning 2018, chapter 4",
    };
    card.roles = {
        {"idle", "No saga is under way here."},
        {"running", "An orchestrator whose saga goes forward."},
        {"compensating", "An orchestrator whose saga is being undone."},
        {"holding", "A service with changes that may still be undone."},
        {"retrying", "A service that tries something again by itself."},
        {"parked", "A compensation keeps failing and waits for a person."},
    };
    card.layout = node::Layout::Tiers;
    card.variables = {
        {"timeout", "time-out of a step", "failed"},
        {"mode", "coordination", "p50"},
        {"retries", "retries", "failed"},
    };
    card.parameters = parameterCards();
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.withoutEffect = {{"Ended", "state=compensated", "an end is whole"}};
    describeAlgorithm(card.pictures);
    describeData(card.pictures);
    describeEpisodes(card.pictures);
    describeNodes(card.pictures);
    return card;
}

Result<std::vector<node::Member>> Saga::members(const Parameters& parameters)
{
    if (auto result = validate(parameters); !result) {
        return result.error();
    }
    const Plan plan(parameters);
    std::vector<node::Member> members;
    if (plan.isOrchestrated()) {
        node::Member orchestrator;
        orchestrator.id = Plan::orchestrator;
        orchestrator.name = "orchestrator";
        orchestrator.role = "orchestrator";
        members.push_back(std::move(orchestrator));
    }
    for (std::size_t i = 0; i < plan.script.services.size(); ++i) {
        node::Member service;
        service.id = plan.nodeOf(i);
        service.name = plan.script.services[i].name;
        service.role = "service";
        service.tier = tierOf(plan, i);
        members.push_back(std::move(service));
    }
    return members;
}

} // namespace lightcone::protocols::saga
