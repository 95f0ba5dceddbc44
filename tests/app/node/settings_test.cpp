#include "tests/app/node/node_program.h"

/// Errors in a node's file or flags name their place.
namespace lightcone::node_program {
namespace {

using ::testing::HasSubstr;

class NodeSettings : public NodeProgramTest
{
protected:
    /// A complete file, with one line replaced or added.
    static std::string file(const std::string& line = {}, const std::string& replaced = {})
    {
        std::string text = "cluster = \"demo\"\n"
                           "protocol = \"raft\"\n"
                           "id = \"n1\"\n"
                           "data = \"data\"\n"
                           "[parameters]\n"
                           "nodes = 1\n"
                           "[listen]\n"
                           "peer = \"127.0.0.1:0\"\n"
                           "[[member]]\n"
                           "name = \"n1\"\n"
                           "peer = \"127.0.0.1:7101\"\n";
        if (!replaced.empty()) {
            text.replace(text.find(replaced), replaced.size(), line);
        } else {
            text = line + "\n" + text;
        }
        return text;
    }

    void expectWrong(const std::string& text, const std::string& part)
    {
        put("node.toml", text);
        expectComplaint({"--config", at("node.toml")}, part);
    }
};

TEST_F(NodeSettings, ACompleteFileIsServedAndSigtermEndsItCleanly)
{
    put("node.toml", file());
    testing::Process node({LIGHTCONE_NODE_PATH, "--config", at("node.toml")}, at("log"));
    ASSERT_TRUE(real::cluster::testing::eventually([&] {
        return node.output().find("serving") != std::string::npos;
    })) << node.output();
    EXPECT_TRUE(std::filesystem::is_directory(at("data")));
    node.send(SIGTERM);
    const auto status = node.wait();
    ASSERT_TRUE(status && WIFEXITED(*status));
    EXPECT_EQ(WEXITSTATUS(*status), 0);
    EXPECT_THAT(node.output(), HasSubstr("leaving why=SIGTERM"));
    EXPECT_THAT(node.output(), HasSubstr(" left"));
}

TEST_F(NodeSettings, OptionsOverrideTheFile)
{
    testing::Process flags({LIGHTCONE_NODE_PATH, "--protocol", "raft", "--set", "nodes=1", "--id",
                            "n1", "--member", "n1=127.0.0.1:7101", "--peer", "127.0.0.1:0",
                            "--control", "127.0.0.1:0", "--data", at("flags"), "--state-dir",
                            at("state"), "--log-format", "json"},
                           at("log1"));
    ASSERT_TRUE(real::cluster::testing::eventually([&] {
        return flags.output().find("\"what\":\"serving\"") != std::string::npos;
    })) << flags.output();
    EXPECT_THAT(flags.output(), HasSubstr("\"cluster\":\"raft\""));
    put("node.toml", file());
    testing::Process both(
        {LIGHTCONE_NODE_PATH, "-c", at("node.toml"), "--cluster", "other", "--data", at("both")},
        at("log2"));
    ASSERT_TRUE(real::cluster::testing::eventually([&] {
        return both.output().find("cluster=other") != std::string::npos;
    })) << both.output();
    EXPECT_TRUE(std::filesystem::is_directory(at("both")));
}

/// One node, which only flags configure.
class NodeFlags : public NodeSettings
{
protected:
    [[nodiscard]] std::vector<std::string> flags(const std::vector<std::string>& more = {}) const
    {
        std::vector<std::string> words{"--protocol", "raft",        "--set",    "nodes=1",
                                       "--id",       "n1",          "--member", "n1=127.0.0.1:7101",
                                       "--peer",     "127.0.0.1:0", "--data",   at("volume/n1")};
        words.insert(words.end(), more.begin(), more.end());
        return words;
    }

    /// Starts the node, stops it when it serves, and returns its output.
    std::string serve(std::vector<std::string> words)
    {
        words.insert(words.begin(), LIGHTCONE_NODE_PATH);
        testing::Process node(words, at("served" + std::to_string(++m_starts)));
        EXPECT_TRUE(real::cluster::testing::eventually([&] {
            return node.output().contains("serving");
        })) << node.output();
        node.send(SIGTERM);
        EXPECT_TRUE(node.wait());
        return node.output();
    }

private:
    int m_starts = 0;
};

TEST_F(NodeFlags, WithoutDataANodeMustRecordItsFirstStart)
{
    put("file", "");
    expectComplaint(flags(), "--state-dir");
    for (const auto* useless : {"file/state", "volume/n1", "volume/n1/state/"}) {
        expectComplaint(flags({"--state-dir", at(useless)}), "--state-dir");
    }
    EXPECT_FALSE(std::filesystem::exists(at("volume")));

    const auto recording = flags({"--state-dir", at("state")});
    serve(recording);
    EXPECT_THAT(serve(flags()), HasSubstr("boot=2"));
    std::filesystem::rename(at("volume"), at("unmounted"));
    expectComplaint(flags(), "--state-dir");
    expectComplaint(recording, "lightcone-node reset");
    EXPECT_FALSE(std::filesystem::exists(at("volume")));

    auto reset = flags({"--yes"});
    reset.insert(reset.begin(), "reset");
    EXPECT_EQ(run(reset).status, 0);
    EXPECT_THAT(serve(flags()), HasSubstr("boot=1"));
}

TEST_F(NodeFlags, TwoClustersCanShareTheirStateDirectory)
{
    for (const auto* cluster : {"a", "b"}) {
        serve(flags({"--state-dir", at("state"), "--cluster", cluster}));
        std::filesystem::remove_all(at("volume"));
    }
    for (const auto* cluster : {"a", "b"}) {
        expectComplaint(flags({"--state-dir", at("state"), "--cluster", cluster}),
                        "lightcone-node reset");
    }
}

TEST_F(NodeFlags, AConfigurationInTheDataDirectoryNeedsNoStateDirectory)
{
    put("own/node.toml", file("data = \".\"", "data = \"data\""));
    EXPECT_THAT(serve({"--config", at("own/node.toml")}), ::testing::Not(HasSubstr("--state-dir")));
}

TEST_F(NodeFlags, RetiredParametersAreDroppedWithOneNotice)
{
    put("node.toml", file("nodes = 1\nrelease = \"0.5\"", "nodes = 1"));
    const std::vector<std::string> words{"--config", at("node.toml"), "--set",
                                         "checksNewMajority=false"};
    auto inspect = words;
    inspect.insert(inspect.begin(), "inspect");
    const auto served = serve(words);
    const auto inspected = run(inspect);
    EXPECT_EQ(inspected.status, 0);
    for (const auto& output : {served, inspected.output}) {
        EXPECT_THAT(output, HasSubstr("release, checksNewMajority"));
        EXPECT_EQ(output.find("checksNewMajority"), output.rfind("checksNewMajority"));
    }
    expectComplaint({"--config", at("node.toml"), "--set", "countsOnce=true"}, "countsOnce");
}

TEST_F(NodeFlags, ASnapshotIsPrivate)
{
    serve(flags({"--state-dir", at("state")}));
    auto words = flags({"--yes", "--output", at("keys.snapshot")});
    words.insert(words.begin(), "snapshot");
    const auto outcome = run(words);
    ASSERT_EQ(outcome.status, 0) << outcome.output;
    using std::filesystem::perms;
    EXPECT_EQ(std::filesystem::status(at("keys.snapshot")).permissions(),
              perms::owner_read | perms::owner_write);
}

TEST_F(NodeSettings, FileErrorsHaveLineAndColumn)
{
    expectWrong("id = \"n1", "node.toml:1:");
    expectWrong(file("wrong = 1"),
                "node.toml:1:1: unknown key 'wrong' in this file: expected one "
                "of cluster, cluster_id, protocol");
    expectWrong(file("protocol = \"rafd\"", "protocol = \"raft\""),
                "node.toml:2:12: 'rafd' is not a protocol");
    expectWrong(file("protocol = 5", "protocol = \"raft\""),
                "node.toml:2:12: expected a quoted string for 'protocol', found a number");
    expectWrong(file("allow_faults = \"yes\""), "node.toml:1:16: expected true or false");
    expectWrong(file("nodes = 100", "nodes = 1"), "node.toml:6:9: nodes: expected a number");
    expectWrong(file("nods = 1", "nodes = 1"), "node.toml:6:8: 'nods' is not a parameter of raft");
    expectWrong(file("nodes = [1]", "nodes = 1"), "node.toml:6:9: expected a single value");
    expectWrong(file("peer = \"127.0.0.1\"", "peer = \"127.0.0.1:0\""),
                "node.toml:8:8: expected HOST:PORT such as 127.0.0.1:7101, found '127.0.0.1'");
    expectWrong(file("name = \"n2\"", "name = \"n1\""),
                "member 'n1', and its address is not given");
    expectWrong(file("id = \"n7\"", "id = \"n1\""),
                "node.toml:3:6: expected one of the members as id");
    expectWrong(file("[log]\nlevel = \"loud\"\n[parameters]", "[parameters]"),
                "node.toml:6:9: expected a log level");
    expectWrong(file("[log]\ncolour = true\n[parameters]", "[parameters]"),
                "node.toml:6:1: unknown key 'colour' in [log]: expected one of level, format");
    expectWrong(file("[tls]\nauthority = \"a.pem\"\n[parameters]", "[parameters]"),
                "[tls] needs authority, certificate and key together");
    expectWrong(
        file("[[member]]\nname = \"n1\"\npeer = \"127.0.0.1:1\"\n[parameters]", "[parameters]"),
        "duplicate member name 'n1'");
    expectComplaint({"--config", at("none.toml")}, "none.toml: cannot read the file");
}

TEST_F(NodeSettings, ReportsMissingSettings)
{
    expectComplaint({}, "expected --config FILE");
    expectWrong(file("", "protocol = \"raft\"\n"), "expected a protocol");
    expectWrong(file("", "id = \"n1\"\n"), "expected the member's name");
    expectWrong(file("", "data = \"data\"\n"), "expected a data directory");
    expectComplaint({"--member", "n1"}, "--member NAME=HOST:PORT");
    expectComplaint({"--key", "k.pem"}, "--authority, --certificate and --key together");
    expectComplaint({"stray"}, "--help shows the options");
}

TEST_F(NodeSettings, DoesNotListenBeyondLoopbackWithoutTls)
{
    expectWrong(file("peer = \"0.0.0.0:7101\"", "peer = \"127.0.0.1:0\""),
                "node.toml:8:8: the peer port would listen on 0.0.0.0:7101 without TLS");
    expectWrong(file("peer = \"127.0.0.1:0\"\ncontrol = \"[::]:7201\"", "peer = \"127.0.0.1:0\""),
                "node.toml:9:11: the control port would listen on [::]:7201 without TLS");
    EXPECT_FALSE(std::filesystem::exists(at("data")));
}

TEST_F(NodeSettings, RejectsAnotherNodesCertificateAndData)
{
    ASSERT_EQ(run({"init", "--dir", at("c"), "--set", "nodes=2", "--cluster", "demo"}).status, 0);
    const auto with = [&](const std::string& who) {
        return std::vector<std::string>{"--config",      at("c/n1/node.toml"),
                                        "--peer",        "127.0.0.1:0",
                                        "--control",     "127.0.0.1:0",
                                        "--authority",   at("c/" + who + "/authority.pem"),
                                        "--certificate", at("c/" + who + "/certificate.pem"),
                                        "--key",         at("c/" + who + "/key.pem")};
    };
    expectComplaint(with("n2"), "the certificate was issued for 'n2', but this node is n1");
    expectComplaint(with("observer"), "a node needs a certificate whose OU is 'peer'");
    auto other = with("n1");
    other.insert(other.end(), {"--cluster", "else"});
    expectComplaint(other,
                    "the certificate was issued for cluster 'demo', but this cluster is 'else'");
    // n2 cannot use the data of n1.
    {
        auto words = with("n1");
        words.insert(words.begin(), LIGHTCONE_NODE_PATH);
        testing::Process first(words, at("log"));
        ASSERT_TRUE(real::cluster::testing::eventually([&] {
            return first.output().find("serving") != std::string::npos;
        })) << first.output();
        auto second = with("n1");
        expectComplaint(second, "c/n1/data");
    }
    expectComplaint({"--config", at("c/n2/node.toml"), "--data", at("c/n1/data")}, "c/n1/data");
}

// Each piece of these passwords has "Zq" in it. Nothing starts, because a member's name is missing.
TEST_F(NodeProgramTest, NoOptionRepeatsAPassword)
{
    const std::string odd = "any://me:Zq,Zq Zq@Zq/Zq?Zq:Zq=Zq\"Zq\\Zq'Zq\nZq@127.0.0.1:x";
    for (const auto& secret : {std::string("postgresql://me:Zq@127.0.0.1:x/db"), odd,
                               std::string("host=127.0.0.1 password=Zq,Zq")}) {
        for (const auto* option : {"--config", "--protocol", "--protocol-module", "--member",
                                   "--set", "--peer", "--data", "--log-level", "--key"}) {
            const auto outcome = run({option, secret});
            EXPECT_EQ(outcome.status, 2) << option;
            EXPECT_THAT(outcome.output, ::testing::Not(::testing::HasSubstr("Zq"))) << option;
        }
    }
    expectComplaint({"--config", "postgresql://me:Zq@127.0.0.1:x/db"}, "postgresql://me:***@");
    expectComplaint({"init", "--dir", at("new"), "--set", "db://me:Zq@x"}, "db://me:***@x");
    expectComplaint({"--pasword=Zq"}, "unrecognised option '--pasword';");
}

} // namespace
} // namespace lightcone::node_program
