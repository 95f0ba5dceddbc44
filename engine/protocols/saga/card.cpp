#include "engine/node/guarantees.h"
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
         .text = "How a saga is coordinated: by an orchestrator with a saga log (orchestrated), or "
                 "by services that react to each other's events (choreographed)."},
        {.name = "script",
         .text = "The services with their values, and the sagas with their steps. The manual's "
                 "page on sagas describes the syntax."},
        {.name = "timeout", .text = "The timeout for a step's response.", .range = {1us, 24h}},
        {.name = "retries",
         .text = "How many times a step or a compensation is retried.",
         .range = {0, 100}},
        {.name = "backOff",
         .text = "The maximum initial backoff between two attempts. It doubles with each attempt.",
         .range = {1us, 24h}},
        {.name = "mostBackOff",
         .text = "The upper limit of the backoff.",
         .range = {"backOff", 24h}},
        {.name = "semanticLock",
         .text = "Whether a saga locks the values that it may still compensate. Other sagas retry "
                 "later."},
        {.name = "commutative",
         .text = "Whether a step applies a delta instead of overwriting a value that another saga "
                 "has changed since it was read."},
        {.name = "reread",
         .text = "Whether a step declines to overwrite a value that another saga has changed since "
                 "it was read."},
        {.name = "versionFile",
         .text = "Whether services record the updates to a value and replay them in saga order, so "
                 "that restoring an old value does not lose another saga's change."},
        {.name = "mistake", .text = "Injects a bug that occurs in real implementations."},
    };
}

std::vector<node::RequestCard> requestCards()
{
    return {
        {.name = "start",
         .text = "Starts the named saga, or the script's first one, and returns its outcome.",
         .sample = "start trip {price=120}",
         .classField = "saga"},
        {"get", "Reads a value, even while a saga is changing it.", "get balance", {}, true},
        {"cancel",
         "Cancels and compensates a saga that has not passed its pivot (orchestrated).",
         "cancel 1",
         {},
         false},
        {.name = "resume",
         .text = "Retries a parked compensation.",
         .sample = "resume 1",
         .needsOperator = true},
        {.name = "settle",
         .text = "Reports that an operator has compensated a parked step manually. The saga then "
                 "continues.",
         .sample = "settle 1",
         .needsOperator = true},
        {"status", "Returns one node's view of a saga.", "status 1", {}, true},
    };
}

/// A script with too little money for the last step.
constexpr const char* poor =
    "script=\"service flights seats=5 service hotels rooms=5 service cards balance=100 "
    "saga trip(price=120) step seat on flights: take seats 1 undo add seats 1 "
    "step room on hotels: take rooms 1 undo add rooms 1 "
    "step pay on cards: take balance price undo add balance price\"";

/// A script whose step after the pivot fails more often than the default retries allow.
constexpr const char* failing =
    "script=\"service flights seats=5 service cards balance=1000 service mail sent=0 "
    "saga trip(price=10) step seat on flights: take seats 1 undo add seats 1 "
    "step pay on cards: take balance price pivot "
    "step ticket on mail: add sent 1 retriable fails 1 2 3 4\"";

/// A script in which each saga reads a balance that other sagas may still compensate.
constexpr const char* reading = "script=\"service cards balance=1000 service shop stock=50 "
                                "saga trip(price=10) step look on cards: read balance as seen "
                                "step pay on cards: take balance price undo add balance price "
                                "step ship on shop: take stock 1 pivot fails 1\"";

std::vector<node::MistakeCard> mistakeCards()
{
    return {
        {"noSagaLog",
         "The orchestrator keeps its sagas only in memory. In a choreography, the services keep "
         "their events only in memory.",
         "sagas are remembered"},
        {"forwardCompensation", "Compensations run in forward order instead of in reverse.",
         "compensations in reverse", "", poor},
        {"notIdempotent", "A service executes a duplicate request a second time.",
         "effects exactly once"},
        {"compensatesUnrun",
         "A declined step is compensated like the steps before it, whether it ran or not.",
         "only what ran is undone", "", poor},
        {"noTombstone",
         "A service forgets a compensation that arrives before its step, although the step may "
         "still arrive.",
         "steps in order", "", "retries=0 timeout=20ms"},
        {"compensatesAfterPivot",
         "The whole saga is compensated when a step after the pivot keeps failing.",
         "no return after the pivot", "", failing},
        {"answersBeforeDurable", "A service reports a step as done before it is on disk.",
         "steps in order"},
        {"readsPastLocks",
         "Semantic locks block steps that write a value, but not steps that only read it.",
         "locked numbers are left alone", "semanticLock=true", reading},
    };
}

/// Returns a service's tier in the layout. With an orchestrator, all services are in the tier
/// behind it. In a choreography, the tiers follow the order in which sagas reach the services.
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

std::vector<node::GuaranteeCard> guaranteeCards()
{
    return {
        node::guarantee<Parameters>(
            "isolation", "Other sagas can read or change values that may still be compensated.",
            [](const Parameters& parameters) { return parameters.semanticLock; }),
        node::guarantee<Parameters>("protection from lost updates",
                                    "A step or a compensation can overwrite another saga's change.",
                                    [](const Parameters& parameters) {
                                        return (parameters.commutative ? 1 : 0)
                                            + (parameters.reread ? 1 : 0)
                                            + (parameters.versionFile ? 1 : 0);
                                    }),
    };
}

} // namespace

node::Card Saga::card()
{
    node::Card card;
    card.id = "saga";
    card.title = "Saga";
    card.family = "Transactions";
    card.behaviour = 5;
    card.summary = "A sequence of local transactions. If one fails, compensations undo the earlier "
                   "ones in reverse order.";
    card.sources = {
        "Hector Garcia-Molina, Kenneth Salem, Sagas, SIGMOD 1987",
        "Chris Richardson, Microservices Patterns, Manning 2018, chapter 4",
    };
    card.roles = {
        {"idle", "No saga is in progress on this node."},
        {"running", "An orchestrator that is executing a saga's steps."},
        {"compensating", "An orchestrator that is compensating a saga."},
        {"holding", "A service with changes that may still be compensated."},
        {"retrying", "A service that is retrying an operation on its own."},
        {"parked", "A compensation keeps failing, and waits for an operator."},
    };
    card.layout = node::Layout::Tiers;
    card.variables = {
        {"timeout", "step timeout", "failed"},
        {"mode", "coordination", "p50"},
        {"retries", "retries", "failed"},
    };
    card.parameters = parameterCards();
    card.requests = requestCards();
    card.mistakes = mistakeCards();
    card.guarantees = guaranteeCards();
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
