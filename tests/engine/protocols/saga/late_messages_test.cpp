#include "tests/engine/protocols/saga/cluster.h"

#include <gtest/gtest.h>

// Late and duplicated messages, and log entries that a crash has lost.
namespace lightcone::protocols::saga {
namespace {

using namespace std::chrono_literals;

/// A node that starts with that disk, and its effects.
struct Started
{
    Started(std::uint32_t number, const Parameters& parameters, const Durable& disk)
        : machine({NodeId(number), test::DrivenNode<Saga>::setupOf(parameters)})
    {
        node::Out<Saga> out(effects);
        machine.onStart({Instant{}, dice}, disk, out);
    }

    void receive(std::uint32_t from, Message message)
    {
        effects.clear();
        node::Out<Saga> out(effects);
        machine.onMessage({Instant{}, dice}, NodeId(from), message, out);
    }

    template <class T>
    [[nodiscard]] std::optional<T> sent() const
    {
        for (const auto& effect : effects) {
            const auto* send = std::get_if<node::Send>(&effect);
            const auto* held = send == nullptr
                ? nullptr
                : std::get_if<T>(&node::payloadAs<Message>(*send->message));
            if (held != nullptr) {
                return *held;
            }
        }
        return std::nullopt;
    }

    Dice dice{1};
    node::Effects effects;
    Saga machine;
};

/// A trip whose compensation of room keeps failing, so that it is parked there.
class Parked
{
public:
    Parked()
    {
        process.ask(Start{}, 1);
        process.receive(flights, Done{1, "seat", "trip", {{"price", "120"}}, 0, 0});
        process.receive(hotels, Done{1, "room", "trip", {{"price", "120"}}, 0, 0});
        process.receive(cards, Failed{1, "pay", "trip", Verdict::Declined, "no", 1, 0, 0});
        failToUndo(hotels, "room");
    }

    void failToUndo(std::uint32_t service, const std::string& step)
    {
        while (state() == SagaState::Compensating) {
            const auto tryNumber = process.machine().run(1)->tries;
            process.receive(service, CompensationFailed{1, step, "no", tryNumber});
            if (state() == SagaState::Compensating) {
                process.fire(Timer::BackOff, 1);
            }
        }
    }
    [[nodiscard]] SagaState state() const { return process.machine().run(1)->state; }

    Process process{orchestrator};
};

TEST(ManualSettlement, TheOperatorCompensatesOnlyTheParkedStep)
{
    Parked parked;
    ASSERT_EQ(parked.state(), SagaState::Parked);
    parked.process.ask(Settle{1}, 2);
    EXPECT_TRUE(parked.process.sentTo<Compensate>(hotels)->byHand);
    parked.process.receive(hotels, Undone{1, "room", "trip", true, 0, 0});
    EXPECT_FALSE(parked.process.sentTo<Compensate>(flights)->byHand);
    parked.process.start();
    EXPECT_FALSE(parked.process.sentTo<Compensate>(flights)->byHand)
        << "after a crash it is as before";
}

TEST(ManualSettlement, ARetryOfTheOperatorDoesNotSettleTheNextStep)
{
    Parked parked;
    const auto id = parked.process.ask(Settle{1}, 2);
    parked.process.receive(hotels, Undone{1, "room", "trip", true, 0, 0});
    parked.failToUndo(flights, "seat");
    ASSERT_EQ(parked.state(), SagaState::Parked);
    parked.process.askAgain(id, Settle{1});
    EXPECT_TRUE(parked.process.answer<Accepted>(id)) << "it is told the same";
    EXPECT_EQ(parked.state(), SagaState::Parked);
    parked.process.ask(Settle{1}, 2);
    EXPECT_TRUE(parked.process.sentTo<Compensate>(flights)->byHand);
    parked.process.askAgain(id, Settle{1});
    ASSERT_EQ(parked.process.effects().size(), 1U) << "the client has asked for more since";
    EXPECT_EQ(std::get<node::Reason>(parked.process.effects().front()).text,
              "the client has sent a newer request");
}

// Otherwise the person would undo the step a second time.
TEST(ManualSettlement, ALateResponseEndsTheAlarm)
{
    Parked parked;
    ASSERT_NE(parked.process.machine().alarm(), "");
    parked.process.receive(hotels, Undone{1, "room", "trip", true, 0, 0});
    EXPECT_EQ(parked.process.sentTo<Compensate>(flights)->step, "seat");
    EXPECT_EQ(parked.process.machine().alarm(), "");
    parked.process.start();
    EXPECT_EQ(parked.process.sentTo<Compensate>(flights)->step, "seat");
}

Durable withAnEndedSaga(SagaState state)
{
    Durable disk;
    disk.newest = 1;
    Run run;
    run.saga = 1;
    run.type = "trip";
    run.state = state;
    run.steps = {{StepState::Undone, "seat"},
                 {StepState::Undone, "room"},
                 {StepState::Refused, "pay"},
                 {StepState::Ahead, "ticket"}};
    disk.runs.push_back(run);
    return disk;
}

// Services keep their records of sagas until they hear that all below a number are over.
TEST(AfterACrash, AnEndedSagaDoesNotKeepServicesFromForgetting)
{
    for (const auto mode : {Mode::Orchestrated, Mode::Choreographed}) {
        const Started started(1, trip(mode), withAnEndedSaga(SagaState::Compensated));
        EXPECT_TRUE(started.machine.run(1)->settled);
    }
}

// The service knew that saga 1 is over, but its disk did not.
TEST(AfterACrash, ALockOfASagaThatIsOverIsReleased)
{
    auto parameters = trip();
    parameters.semanticLock = true;
    parameters.script = "service cards balance=100 "
                        "saga pay step pay on cards: take balance 1 undo add balance 1 "
                        "saga fee step fee on cards: set balance 5 retriable";
    Durable disk;
    disk.data["balance"] = 99;
    disk.records["balance"].pending.insert(1);
    Started service(2, parameters, disk);
    service.receive(1, Execute{2, "fee", "fee", 1, {}, 1});
    ASSERT_TRUE(service.sent<Failed>());
    EXPECT_EQ(service.sent<Failed>()->verdict, Verdict::Busy);
    service.receive(1, Execute{2, "fee", "fee", 2, {}, 2});
    EXPECT_TRUE(service.sent<Done>());
}

} // namespace
} // namespace lightcone::protocols::saga
