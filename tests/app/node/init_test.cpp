#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "tests/app/node/node_program.h"

#include <sys/stat.h>

namespace lightcone::node_program {
namespace {

using testing::contentsOf;
using ::testing::HasSubstr;

/// A file's permissions.
unsigned modeOf(const std::string& path)
{
    struct stat found{};
    return ::stat(path.c_str(), &found) == 0 ? found.st_mode & 0777U : 0;
}

TEST_F(NodeProgramTest, HelpAndVersionAreShown)
{
    const std::vector<std::vector<std::string>> asking{{"--help"}, {"init", "--help"}};
    for (const auto& words : asking) {
        const auto help = run(words);
        EXPECT_EQ(help.status, 0);
        EXPECT_THAT(help.output, HasSubstr("Usage: lightcone-node"));
        EXPECT_THAT(help.output, HasSubstr("Exit status"));
    }
    const auto version = run({"--version"});
    EXPECT_EQ(version.status, 0);
    EXPECT_THAT(version.output,
                ::testing::MatchesRegex("lightcone-node [0-9.]+( \\([0-9a-f]{7,}\\))?\n"));
}

TEST_F(NodeProgramTest, InitWritesDefaultsForRealNodes)
{
    ASSERT_EQ(run({"init", "--dir", at("a"), "--nodes", "3"}).status, 0);
    EXPECT_THAT(contentsOf(at("a/n1/node.toml")), HasSubstr("grouped = \"true\""));
    ASSERT_EQ(run({"init", "--dir", at("b"), "--nodes", "3", "--set", "grouped=false"}).status, 0);
    EXPECT_THAT(contentsOf(at("b/n1/node.toml")), HasSubstr("grouped = \"false\""));
}

// An invalid default would prevent every cluster of that protocol from starting.
TEST(LiveParameters, AreValid)
{
    for (const auto* protocol : node::catalog()) {
        node::Parameters parameters(protocol->card());
        for (const auto& parameter : protocol->card().parameters) {
            if (!parameter.live.empty()) {
                EXPECT_TRUE(parameters.set(parameter.name, parameter.live)) << parameter.name;
            }
        }
        EXPECT_TRUE(protocol->setup(parameters.value())) << protocol->card().id;
    }
}

TEST_F(NodeProgramTest, InitWritesCompleteFolders)
{
    const auto made = run({"init", "--dir", at("c"), "--nodes", "3", "--cluster", "demo", "--set",
                           "heartbeat=20ms", "--base-port", "9000", "--allow-faults"});
    ASSERT_EQ(made.status, 0) << made.output;
    EXPECT_THAT(made.output,
                HasSubstr("n3  peer port 127.0.0.1:9003, control port "
                          "127.0.0.1:9103"));
    const std::vector<std::pair<std::string, real::cluster::Role>> all{
        {"n1", real::cluster::Role::Peer},           {"n2", real::cluster::Role::Peer},
        {"n3", real::cluster::Role::Peer},           {"client", real::cluster::Role::Client},
        {"observer", real::cluster::Role::Observer}, {"operator", real::cluster::Role::Operator}};
    for (const auto& [name, role] : all) {
        const auto tls = real::cluster::openTls({at("c/" + name + "/authority.pem"),
                                                 at("c/" + name + "/certificate.pem"),
                                                 at("c/" + name + "/key.pem")});
        ASSERT_TRUE(tls) << tls.error().text();
        EXPECT_EQ((*tls)->role, role);
        EXPECT_EQ((*tls)->name, name);
        EXPECT_EQ((*tls)->cluster, "demo");
        EXPECT_EQ(modeOf(at("c/" + name + "/key.pem")), 0600u);
        EXPECT_EQ(modeOf(at("c/" + name)), 0700u);
    }
    EXPECT_EQ(modeOf(at("c/authority/authority.key")), 0600u);
    const auto cluster = real::cluster::readClusterFile(at("c/observer/cluster.toml"));
    ASSERT_TRUE(cluster) << cluster.error().text();
    EXPECT_EQ(cluster->cluster, "demo");
    EXPECT_EQ(cluster->protocol, "raft");
    ASSERT_EQ(cluster->members.size(), 3u);
    EXPECT_EQ(cluster->members[1].name, "n2");
    EXPECT_EQ(cluster->members[1].control, "127.0.0.1:9102");
    EXPECT_TRUE(real::cluster::openTls(cluster->tls));
    EXPECT_THAT(contentsOf(at("c/n1/node.toml")), HasSubstr("heartbeat = \"20ms\""));
}

TEST_F(NodeProgramTest, InitWithoutTlsGivesEverybodyTheSameToken)
{
    ASSERT_EQ(run({"init", "--dir", at("c"), "--no-tls"}).status, 0);
    const auto cluster = real::cluster::readClusterFile(at("c/operator/cluster.toml"));
    ASSERT_TRUE(cluster) << cluster.error().text();
    EXPECT_GE(cluster->token.size(), 32u);
    EXPECT_EQ(contentsOf(at("c/n1/token")), cluster->token + "\n");
    EXPECT_EQ(modeOf(at("c/n1/token")), 0600u);
    EXPECT_FALSE(cluster->tls.isConfigured());
}

TEST_F(NodeProgramTest, InitOverwritesNothing)
{
    put("c/precious", "old");
    expectComplaint({"init", "--dir", at("c")}, "c: expected a new or an empty directory");
    EXPECT_EQ(contentsOf(at("c/precious")), "old");
    EXPECT_FALSE(std::filesystem::exists(at("c/n1")));
}

TEST_F(NodeProgramTest, ASnapshotReplacesNoOtherKindOfFileWithoutForce)
{
    ASSERT_EQ(run({"init", "--dir", at("c"), "--no-tls"}).status, 0);
    put("n1.log", "started\n");
    std::vector<std::string> words{"snapshot", "--config", at("c/n1/node.toml"),
                                   "--yes",    "-o",       at("n1.log")};
    expectComplaint(words, "n1.log: is not a snapshot");
    EXPECT_EQ(contentsOf(at("n1.log")), "started\n");
    words.emplace_back("--force");
    EXPECT_THAT(run(words).output, ::testing::HasSubstr(at("c/n1/data"))); // has no keys yet
}

TEST_F(NodeProgramTest, ANewDataDirectoryMayEndWithASlash)
{
    for (const auto* name : {"a/", "b/c//", "d/."}) {
        const auto made = real::cluster::posixFilesystem().makeDirectory(at(name));
        EXPECT_TRUE(made) << made.error().text();
        EXPECT_EQ(modeOf(at(name)), 0700u) << name;
    }
}

TEST_F(NodeProgramTest, InitSaysWhatIsWrong)
{
    expectComplaint({"init"}, "--dir DIR");
    expectComplaint({"init", "--dir", at("c"), "--protocol", "rafd"},
                    "'rafd' is not a protocol: expected one of");
    expectComplaint({"init", "--dir", at("c"), "--set", "heartbeat"}, "--set KEY=VALUE");
    expectComplaint({"init", "--dir", at("c"), "--set", "nods=3"},
                    "'nods' is not a parameter of raft: expected one of nodes, spares");
    expectComplaint({"init", "--dir", at("c"), "--set", "nodes=100"}, "nodes: expected a number");
    expectComplaint({"init", "--dir", at("c"), "--nodes", "0"}, "--nodes: expected at least 1");
    expectComplaint({"init", "--dir", at("c"), "--base-port", "65500"}, "base port");
    expectComplaint({"init", "--dir", at("c"), "--host", "no host"}, "expected HOST:PORT");
    expectComplaint({"init", "--dir", at("c"), "--no-tls", "--host", "10.0.0.1"},
                    "a cluster without TLS must stay on this machine");
    expectComplaint({"init", "--dir", "/proc/nothing"}, "cannot create the directory");
    expectComplaint({"init", "--wrong"}, "unrecognised option '--wrong'");
    EXPECT_FALSE(std::filesystem::exists(at("c/n1")));
}

} // namespace
} // namespace lightcone::node_program
