#include "engine/modules/module_file.h"
#include "engine/modules/modules.h"
#include "engine/node/catalog.h"
#include "engine/session/native/open.h"
#include "engine/session/runner/recording.h"
#include "tests/support/partial_build.h"
#include "tests/support/waiting.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <thread>

namespace lightcone::modules {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing_support::PartialBuild;

TEST(Modules, WhatIsNotBuiltSaysSoAndAppearsLater)
{
    if (!PartialBuild::begin()) {
        return;
    }
    const auto before = node::catalog();
    ASSERT_EQ(before.size(), 1U);
    EXPECT_THAT(unbuiltModules(), Contains("protocol_paxos"));
    EXPECT_THAT(session::openScenario("cluster paxos\n").error().message,
                HasSubstr("protocol_paxos is not built yet"));
    EXPECT_THAT(session::openRecording("a.flight").error().message,
                HasSubstr("cluster is not built yet"));

    std::jthread reader([](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            ASSERT_NE(node::findProtocol("raft"), nullptr);
        }
    });
    for (const auto* name : {"protocol_paxos", "protocol_saga"}) {
        PartialBuild::finish(name);
        refresh();
        EXPECT_THAT(unbuiltModules(), testing::Not(Contains(name)));
    }
    EXPECT_TRUE(session::openScenario("cluster paxos\n"));
    EXPECT_EQ(node::catalog().front()->card().id, "paxos");
    EXPECT_EQ(before.front()->card().id, "raft") << "an earlier list stays valid";
    EXPECT_THAT(loadErrors(), testing::IsEmpty());
}

TEST(Modules, ARecordingCanGoOnWhenItsProtocolHasCome)
{
    const auto file = testing::TempDir() + "lightcone_late_protocol.lightcone";
    if (const auto plan =
            preparePlan(*scenario::parser::parseScenario("cluster paxos\nrun 100ms\n"))) {
        ASSERT_TRUE(session::saveRecording(*session::recordScenario(*plan), file));
    }
    if (!PartialBuild::begin()) {
        std::filesystem::remove(file);
        return;
    }
    const auto opened = session::openFile(file);
    ASSERT_TRUE(opened);
    auto& run = **opened;
    EXPECT_THAT(run.whyNot("crash n1").value_or(""), HasSubstr("not built yet"));
    PartialBuild::finish("protocol_paxos");
    refresh();
    EXPECT_FALSE(run.whyNot("crash n1"));
    EXPECT_TRUE(run.act("crash n1", EventId(10)));
    EXPECT_TRUE(test::comesTrue([&] { return run.snapshot().branches.size() > 1; }));
    EXPECT_EQ(run.snapshot().branches.size(), 2U) << run.snapshot().problem;
}

TEST(Modules, TheFlagEndsWhereAProgramsArgumentsBegin)
{
    EXPECT_THAT(*loadAtStartup({"host", "--", "./node", "--protocol-module", "x"}),
                ElementsAre("host", "--", "./node", "--protocol-module", "x"));
    EXPECT_THAT(loadAtStartup({"run", "--protocol-module"}).error().message,
                HasSubstr("expected the path of a module file"));
}

TEST(Modules, OtherFilesAreRefusedUnread)
{
    for (const auto* file : {"/nowhere.so", "/", "", "/dev/zero"}) {
        EXPECT_THAT(readProtocolName(file).error().message, HasSubstr("cannot be read")) << file;
    }
    for (const auto* file : {LIGHTCONE_SOURCE_DIR "/LICENSE", "/bin/sh"}) {
        EXPECT_THAT(readProtocolName(file).error().message,
                    HasSubstr("not a complete protocol module"))
            << file;
    }
}

TEST(Modules, UnpackedLessonsReplaceEarlierOnes)
{
    const auto folder = std::filesystem::path(testing::TempDir())
        / ("lightcone_unpacked_" + std::to_string(::getpid()));
    const std::array<node::CarriedFile, 2> earlier{{{"a.scenario", "one"}, {"b.scenario", "two"}}};
    const std::array<node::CarriedFile, 1> later{{{"a.scenario", "three"}}};
    ASSERT_TRUE(unpackFiles(earlier, folder));
    ASSERT_TRUE(unpackFiles(later, folder));
    std::string text;
    std::ifstream(folder / "a.scenario") >> text;
    EXPECT_EQ(text, "three");
    EXPECT_FALSE(std::filesystem::exists(folder / "b.scenario"));
    EXPECT_FALSE(unpackFiles(later, folder / "a.scenario" / "below"));
    std::filesystem::remove_all(folder);
}

} // namespace
} // namespace lightcone::modules
