#include "engine/explain/episodes/figure/provenance.h"
#include "engine/trace/program_title.h"

#include <gtest/gtest.h>

namespace lightcone::explain::episodes {
namespace {

TEST(Provenance, HasTheScenarioOfASimulationButNotTheCommandOfPrograms)
{
    const auto sharedOf = [](const std::string& text) {
        return provenanceOf(trace::RunInfo(), text, "1", render::Vocabulary()).scenario;
    };
    EXPECT_EQ(sharedOf("cluster raft\n"), "cluster raft\n");
    EXPECT_EQ(sharedOf("cluster program workload=echo command=\"node -p secret\"\n"), "");
}

TEST(Provenance, TheTitleOfProgramsHasNoArgumentButAScript)
{
    EXPECT_EQ(trace::programTitle("python3 /home/ann/node.py secret"), "python3 node.py");
    EXPECT_EQ(trace::programTitle("python3 node.py"), "python3 node.py");
    EXPECT_EQ(trace::programTitle("/usr/bin/python3.11 node.py"), "/usr/bin/python3.11 node.py");
    EXPECT_EQ(trace::programTitle("node --password=secret.js"), "node");
    for (const auto* command :
         {"server", "server secret", "server secret.js", "server -psecret.js", "server a=b.sh",
          "server db://me:secret@host.pl", "server \"secret.py b\""}) {
        EXPECT_EQ(trace::programTitle(command), "server") << command;
    }
}

} // namespace
} // namespace lightcone::explain::episodes
