#include "engine/real/cluster/admin/cluster_file.h"
#include "tests/app/node/node_program.h"

#include <fmt/format.h>

/// `init` for several machines. Nothing here connects to the hosts that it names.
namespace lightcone::node_program {
namespace {

using testing::contentsOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

class Machines : public NodeProgramTest
{
protected:
    /// Makes a new cluster, and returns what the program has said.
    std::string init(std::vector<std::string> words)
    {
        root = at(fmt::format("it's cluster {}", ++m_clusters));
        words.insert(words.begin(), {"init", "--dir", root});
        const auto made = run(words);
        EXPECT_EQ(made.status, 0) << made.output;
        return made.output;
    }

    [[nodiscard]] std::vector<std::string> places() const
    {
        std::vector<std::string> all;
        const auto file = real::cluster::readClusterFile(root + "/client/cluster.toml").value();
        for (const auto& member : file.members) {
            all.push_back(member.name + " " + member.peer);
        }
        return all;
    }

    [[nodiscard]] std::string configuration() const { return contentsOf(root + "/n1/node.toml"); }

    /// Runs the commands of `init` in a shell. Each machine is a folder, and the programs there
    /// only say how they were called. Returns what they and the shell have said.
    std::string paste(const std::string& message)
    {
        const std::map<std::string, std::string> programs{
            {"ssh",
             "case $1 in -*) shift ;; esac\nmkdir -p \"$MACHINES/$1\" && cd \"$MACHINES/$1\" && "
             "sh -c \"$2\nwait\""},
            {"lightcone-node", "grep '^id' \"$2\""},
            {"sudo", "echo \"$@\""}};
        for (const auto& [name, text] : programs) {
            put("bin/" + name, "#!/bin/sh\n" + text + "\n");
            std::filesystem::permissions(at("bin/" + name), std::filesystem::perms::owner_all);
        }
        const auto begin = message.find("\n# ");
        put("pasted",
            fmt::format("set -e\nexport PATH='{}':$PATH MACHINES='{}'\n", at("bin"), at("machines"))
                + message.substr(begin, message.find("# Check the cluster") - begin));
        testing::Process shell({"/bin/sh", at("pasted")}, at("shell"));
        EXPECT_EQ(shell.wait(), 0) << shell.output();
        return shell.output();
    }

    /// The folder that the commands have made on a machine.
    [[nodiscard]] std::filesystem::path folderOn(const std::string& host) const
    {
        return std::filesystem::directory_iterator(at("machines/" + host))->path();
    }

    std::string root;

private:
    int m_clusters = 0;
};

TEST_F(Machines, TheHostsGiveTheNumberOfNodes)
{
    EXPECT_THAT(init({"--host", "a.test,b.test", "--host", "c.test"}), Not(HasSubstr("warning")));
    EXPECT_THAT(places(), ElementsAre("n1 a.test:7101", "n2 b.test:7102", "n3 c.test:7103"));
    init({"--host", "a.test", "--host", "A.test"});
    EXPECT_EQ(places().size(), 5U) << "one machine";
    init({"--host", "a.test,b.test,c.test", "--set", "nodes=4"});
    EXPECT_EQ(places().back(), "n4 c.test:7104");
    init({"--host", "a.test,b.test,c.test,d.test", "--protocol", "replication"});
    EXPECT_EQ(places().back(), "monitor d.test:7104") << "a host for each member";
}

TEST_F(Machines, FurtherMembersAreSpreadAndEachMachineCanHaveTheSamePorts)
{
    const auto text =
        init({"--host", "a.test,b.test,c.test", "--protocol", "partitioning", "--same-ports"});
    EXPECT_THAT(places(),
                ElementsAre("r1 a.test:7101", "r2 b.test:7101", "map c.test:7101", "s1 c.test:7102",
                            "s2 a.test:7102", "s3 b.test:7102", "s4 c.test:7103"));
    EXPECT_THAT(text,
                HasSubstr("# a.test runs r1, s2. Open TCP 7101, 7102 for nodes and clients, and "
                          "7201, 7202 for operators."));
    EXPECT_THAT(text, Not(HasSubstr("warning")));
}

TEST_F(Machines, OneThatHoldsAMajorityGetsAWarning)
{
    EXPECT_THAT(init({"--host", "a.test,b.test,c.test", "--nodes", "5"}),
                HasSubstr("warning: c.test holds a majority of the 5 nodes (n3, n4, n5)"));
    EXPECT_THAT(init({"--host", "a.test,a.test,b.test", "--protocol", "replication"}),
                HasSubstr("a.test holds a majority of the 3 nodes (n1, n2)"));
    EXPECT_THAT(init({"--host", "a.test,b.test"}), HasSubstr("b.test holds half of the 2 nodes"));
    EXPECT_THAT(init({"--host", "localhost,b.test,c.test"}), HasSubstr("cannot reach"));
    EXPECT_THAT(init({}), Not(HasSubstr("warning")));
}

TEST_F(Machines, OneThatHoldsTheMonitorAndAReplicaGetsAWarning)
{
    EXPECT_THAT(init({"--host", "a.test,b.test,c.test", "--protocol", "replication"}),
                HasSubstr("warning: c.test holds the monitor and n3"));
    EXPECT_THAT(init({"--host", "a.test,b.test,c.test,d.test", "--protocol", "replication",
                      "--nodes", "3"}),
                Not(HasSubstr("warning")));
}

TEST_F(Machines, TimeoutsFollowTheNetwork)
{
    init({});
    EXPECT_THAT(configuration(), Not(HasSubstr("electionTimeoutLow")));
    EXPECT_THAT(init({"--host", "a.test,b.test,c.test"}), HasSubstr("round trip of up to 150 ms"));
    EXPECT_THAT(configuration(), HasSubstr("electionTimeoutLow = \"900ms\""));
    init({"--round-trip", "250ms", "--set", "heartbeat=70ms"});
    EXPECT_THAT(configuration(), HasSubstr("electionTimeoutLow = \"1.5s\""));
    EXPECT_THAT(configuration(), HasSubstr("heartbeat = \"70ms\""));
    init({"--host", "a.test,b.test,c.test", "--round-trip", "1ms"});
    EXPECT_THAT(configuration(), Not(HasSubstr("electionTimeoutLow")));
}

TEST_F(Machines, GivenTimeoutsStayPossible)
{
    EXPECT_THAT(init({"--host", "a.test,b.test,c.test", "--set", "electionTimeoutLow=300ms"}),
                HasSubstr("warning: --set leaves timeouts too short"));
    EXPECT_THAT(configuration(), HasSubstr("heartbeat = \"100ms\""));
    EXPECT_EQ(places().size(), 3U);
}

TEST_F(Machines, ThePrintedCommandsCopyAndStartEachNode)
{
    EXPECT_EQ(paste(init({"--host", "a.test,b.test,c.test", "--nodes", "4"})), "");
    EXPECT_EQ(contentsOf(folderOn("a.test") / "n1.log"), "id = \"n1\"\n");
    EXPECT_EQ(contentsOf(folderOn("c.test") / "n4.log"), "id = \"n4\"\n");
    EXPECT_EQ(contentsOf(folderOn("b.test") / "n2/key.pem"), contentsOf(root + "/n2/key.pem"));
    EXPECT_FALSE(std::filesystem::exists(folderOn("b.test") / "n1"));
    EXPECT_FALSE(std::filesystem::exists(folderOn("b.test") / "authority"));
}

TEST_F(Machines, ThePrintedCommandsCanInstallServices)
{
    const auto text = paste(init({"--host", "a.test,b.test,c.test", "--service"}));
    EXPECT_THAT(text, HasSubstr("n2/node.toml /etc/lightcone/n2\n"));
    EXPECT_THAT(text, HasSubstr("systemctl enable --now lightcone-node@n3\n"));
    EXPECT_TRUE(std::filesystem::is_empty(folderOn("a.test"))) << "no second copy of the key";
    EXPECT_THAT(init({"--host", "a.test", "--cluster-id", "old"}), Not(HasSubstr("ssh")));
}

TEST_F(Machines, WrongOptionsAreExplained)
{
    expectComplaint({"init", "--dir", at("c"), "--host", "a,,b"}, "expected hosts such as a,b,c");
    expectComplaint({"init", "--dir", at("c"), "--host", "a,-b"}, "expected a name or an address");
    expectComplaint({"init", "--dir", at("c"), "--service"}, "--service: expected --host");
    for (const auto* time : {"0s", "250", "2s"}) {
        expectComplaint({"init", "--dir", at("c"), "--round-trip", time}, "--round-trip: expected");
    }
    EXPECT_FALSE(std::filesystem::exists(at("c")));
}

} // namespace
} // namespace lightcone::node_program
